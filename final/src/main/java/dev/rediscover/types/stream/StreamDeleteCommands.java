package dev.rediscover.types.stream;

import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.DELETE;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.stream.DeleteOptions.Policy;
import org.jspecify.annotations.NullMarked;

/// XDELEX and XACKDEL, which delete entries with regard to the stream's consumer groups.
///
/// Thread: engine.
@NullMarked
final class StreamDeleteCommands {
  private static final int NOT_FOUND = -1;
  private static final int DELETED = 1;
  private static final int STILL_REFERENCED = 2;

  private static final String COMPLEXITY =
      "O(1) for each entry, or O(N) for N consumer groups with DELREF or ACKED";

  private StreamDeleteCommands() {}

  static void addTo(CommandRows rows) {
    // formatter:off
    rows.add("XACKDEL", -6, ONE.with(RW, UPDATE, DELETE), StreamDeleteCommands::xAckDel,
             WRITE, FAST)
        .doc("8.2.0", COMPLEXITY, "Acknowledges pending entries and deletes them from the stream.")
        .syntax("key group " + DeleteOptions.SYNTAX).emitsBy(EventRule.THEN_XDEL);
    rows.add("XDELEX", -5, ONE.with(RW, DELETE), StreamDeleteCommands::xDelEx, WRITE, FAST)
        .doc("8.2.0", COMPLEXITY, "Deletes stream entries, with a policy for consumer groups.")
        .syntax("key " + DeleteOptions.SYNTAX).emitsBy(EventRule.THEN_XDEL);
    // formatter:on
  }

  private static void xDelEx(Call call, RespWriter reply) {
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    DeleteOptions options = DeleteOptions.parse(call, 2);
    if (!key.exists()) {
      replyNotFound(options, reply);
      return;
    }
    StreamId[] ids = ids(call, options);
    var deletion = new StreamDeletion(call, key);
    reply.array(ids.length);
    for (StreamId id : ids) {
      if (options.policy() == Policy.ACKED && deletion.isReferenced(id)) {
        reply.integer(STILL_REFERENCED);
      } else {
        reply.integer(deletion.delete(id, options.policy()) ? DELETED : NOT_FOUND);
      }
    }
    deletion.finish();
  }

  private static void xAckDel(Call call, RespWriter reply) {
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    DeleteOptions options = DeleteOptions.parse(call, 3);
    Slice name = call.word(2);
    StreamGroup group = key.exists() ? key.stream().groups().get(name) : null;
    if (group == null) {
      replyNotFound(options, reply);
      return;
    }
    StreamId[] ids = ids(call, options);
    var deletion = new StreamDeletion(call, key);
    reply.array(ids.length);
    for (StreamId id : ids) {
      if (!deletion.acknowledge(name, group, id)) {
        reply.integer(NOT_FOUND);
      } else if (options.policy() == Policy.ACKED && deletion.isReferenced(id)) {
        reply.integer(STILL_REFERENCED);
      } else {
        // As in Redis, a pending entry counts as deleted even if it had left the stream before.
        deletion.delete(id, options.policy());
        reply.integer(DELETED);
      }
    }
    deletion.finish();
  }

  /// Parses all IDs first, so that an invalid one leaves the stream unchanged.
  private static StreamId[] ids(Call call, DeleteOptions options) {
    StreamId[] ids = new StreamId[options.idCount()];
    for (int i = 0; i < ids.length; i++) {
      ids[i] = StreamIds.of(call, options.firstId() + i);
    }
    return ids;
  }

  private static void replyNotFound(DeleteOptions options, RespWriter reply) {
    reply.array(options.idCount());
    for (int i = 0; i < options.idCount(); i++) {
      reply.integer(NOT_FOUND);
    }
  }
}
