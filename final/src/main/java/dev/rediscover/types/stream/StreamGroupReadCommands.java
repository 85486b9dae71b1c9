package dev.rediscover.types.stream;

import static dev.rediscover.command.CommandFlag.BLOCKING;
import static dev.rediscover.command.CommandFlag.MOVABLEKEYS;
import static dev.rediscover.command.CommandFlag.WRITE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamProgress;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.collection.StreamWalk;
import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.command.traits.ReplyLimit;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// XREADGROUP: entries that nobody else of the group has got; or again those that the consumer has got and not
/// acknowledged.
///
/// Thread: engine.
final class StreamGroupReadCommands {
  private StreamGroupReadCommands() {}

  static void addTo(CommandRows rows) {
    // formatter:off
    rows.add("XREADGROUP", -7, StreamReadOptions.keys(4), StreamGroupReadCommands::xReadGroup,
             WRITE, BLOCKING, MOVABLEKEYS)
        .doc("5.0.0", "O(N) for N entries returned",
             "Reads entries as a member of a consumer group, optionally blocking.")
        .syntax("group-block=GROUP {group consumer} [COUNT integer] [milliseconds=BLOCK integer]"
            + " [NOACK] STREAMS {key ... id ...}")
        .emitsBy(EventRule.NEW_CONSUMER).costs(CostModel.XREADGROUP);
    // formatter:on
  }

  private static void xReadGroup(Call call, RespWriter reply) {
    StreamReadOptions options = new StreamReadOptions(call, true);
    List<Integer> served = new ArrayList<>();
    long replyBytes = 0;
    for (int i = options.firstKey(); i < options.keysEnd(); i++) {
      StreamValue stream = stream(call, i, options);
      int idAt = options.idOf(i);
      if (call.is(idAt, "$") || call.is(idAt, "+")) {
        throw new RespError(
            String.format(
                Locale.ROOT,
                "ERR The %1$s ID is meaningless in the context of XREADGROUP: you want to read the history of"
                    + " this consumer by specifying a proper ID, or use the > ID to get new messages. The %1$s"
                    + " ID would just return an empty result set.",
                call.word(idAt)));
      }
      StreamId given = stream.groups().get(options.group()).last();
      if (history(call, idAt) != null || stream.lastLive().isAfter(given)) {
        served.add(i);
        replyBytes += history(call, idAt) == null ? newEntryBytes(stream, given, options) : 0;
      }
    }
    ReplyLimit.require(call, replyBytes);
    for (int i = options.firstKey(); i < options.keysEnd(); i++) {
      if (!served.contains(i)) {
        StreamGroupKey group = groupToWrite(call, i, options);
        group.register();
        group.changed();
      }
    }
    if (served.isEmpty()) {
      // Who waits must hear, too, that his group or its stream is gone.
      if (!options.waits(call.words(), null)) {
        reply.nilArray();
      }
      return;
    }
    StreamReply.streams(served.size(), reply);
    for (int i : served) {
      StreamReply.key(call.word(i), reply);
      serve(call, i, options, reply);
    }
  }

  /// Estimates the size of the entries that a group gets next, from the stream's average.
  private static long newEntryBytes(StreamValue stream, StreamId given, StreamReadOptions options) {
    long each = stream.bytes() / stream.length() + 2 * ReplyLimit.FRAMING_BYTES;
    long most = options.count() == 0 ? stream.length() : Math.min(stream.length(), options.count());
    boolean isSmall = each * most <= ReplyLimit.UNCHECKED_BYTES;
    return each * (isSmall ? most : stream.count(given.next(), StreamId.MAX, most));
  }

  /// The id behind which the consumer wants again what he has, or null if he wants what is new.
  private static StreamId history(Call call, int idAt) {
    if (call.is(idAt, ">")) {
      return null;
    }
    StreamId id = StreamIds.of(call, idAt);
    // Redis takes the largest id for the sign that asks for new ones.
    return id.equals(StreamId.MAX) ? null : id;
  }

  /// The stream that a key holds.
  ///
  /// @throws RespError if it holds none, or one without the group
  private static StreamValue stream(Call call, int keyAt, StreamReadOptions options) {
    Slice key = call.word(keyAt);
    boolean hasWaited = options.readyKey() != null;
    if (hasWaited && !isStream(call.keyspace(), key)) {
      throw new RespError("UNBLOCKED the stream key no longer exists");
    }
    StreamValue stream = StreamKey.toRead(call, key);
    if (stream == null || !stream.groups().containsKey(options.group())) {
      throw new RespError(
          hasWaited
              ? "NOGROUP the consumer group this client was blocked on no longer exists"
              : StreamGroupCommands.noGroup(key, options.group())
                  + " in XREADGROUP with GROUP option");
    }
    return stream;
  }

  private static boolean isStream(Keyspace keyspace, Slice key) {
    int handle = keyspace.peek(key);
    return handle != Keyspace.NONE && keyspace.object(handle) instanceof StreamValue;
  }

  private static StreamGroupKey groupToWrite(Call call, int keyAt, StreamReadOptions options) {
    StreamKey key = StreamKey.toWrite(call, call.word(keyAt));
    return new StreamGroupKey(call, key, options.group(), options.consumer());
  }

  private static void serve(Call call, int keyAt, StreamReadOptions options, RespWriter reply) {
    StreamGroupKey group = groupToWrite(call, keyAt, options);
    StreamId known = history(call, options.idOf(keyAt));
    group.register();
    if (known == null) {
      giveNew(call, group, options, reply);
    } else {
      giveAgain(call, group, known.next(), options.count(), reply);
    }
    group.delivered();
  }

  private static void giveNew(
      Call call, StreamGroupKey key, StreamReadOptions options, RespWriter reply) {
    StreamGroup group = key.group();
    StreamId from = group.last().next();
    long most = options.count() == 0 ? Integer.MAX_VALUE : options.count();
    long number = key.stream().count(from, StreamId.MAX, most);
    reply.array((int) number);
    StreamWalk walk = key.stream().walk(from, StreamId.MAX);
    for (long left = number; left > 0; left--) {
      walk.next();
      StreamReply.entry(walk, reply);
      StreamProgress.advance(key.stream(), group, walk.id());
      if (!options.acknowledges()) {
        key.give(walk.id(), walk.id().text(), call.nowMillis(), 1);
      }
    }
    // The XCLAIM effects do not carry the group's `entries-read`.
    key.logReached();
  }

  /// Gives the consumer again what he has; of an entry that was deleted meanwhile only the id.
  private static void giveAgain(
      Call call, StreamGroupKey key, StreamId from, long most, RespWriter reply) {
    var pending = key.consumer().pending().tailMap(from);
    long number = most == 0 ? pending.size() : pending.keySet().stream().limit(most).count();
    reply.array((int) number);
    long left = number;
    for (var each : pending.entrySet()) {
      if (left-- == 0) {
        break;
      }
      if (StreamReply.entry(key.stream(), each.getKey(), reply)) {
        each.getValue().again(call.nowMillis(), each.getValue().count() + 1);
      } else {
        reply.array(2);
        reply.bulk(each.getKey().text());
        reply.nilArray();
      }
    }
  }
}
