package dev.rediscover.types.stream;

import static dev.rediscover.types.MapReply.field;

import dev.rediscover.collection.StreamConsumer;
import dev.rediscover.collection.StreamConsumer.Delivery;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import java.util.Map;
import java.util.NavigableMap;

/// What XINFO STREAM … FULL tells beyond the figures: entries, groups, and what is pending.
///
/// Thread: engine.
final class StreamFullInfo {
  private static final long USUAL_COUNT = 10;

  private StreamFullInfo() {}

  /// How many entries of each kind are asked for: `FULL [COUNT n]`; 0 means all.
  static long count(Call call) {
    boolean hasCount = call.count() == 6;
    if (!call.is(3, "FULL") || call.count() != 4 && !hasCount || hasCount && !call.is(4, "COUNT")) {
      throw RespError.wrongSubcommand("XINFO", call.word(1));
    }
    long count = hasCount ? call.integer(5) : USUAL_COUNT;
    return count < 0 ? USUAL_COUNT : count;
  }

  /// Writes two fields: the entries and the groups.
  ///
  /// @param most how many entries of each kind; 0 for all
  static void write(StreamValue stream, long most, RespWriter reply) {
    reply.bulk("entries");
    StreamReply.entries(stream, StreamId.MIN, StreamId.MAX, most, reply);
    reply.bulk("groups");
    reply.array(stream.groups().size());
    stream
        .groups()
        .forEach((name, group) -> {
          reply.map(7);
          field(reply, "name", name);
          StreamInfoFields.progress(stream, group, reply);
          field(reply, "pel-count", group.pending().size());
          pending(group.pending(), true, most, reply);
          consumers(group, most, reply);
        });
  }

  private static void consumers(StreamGroup group, long most, RespWriter reply) {
    reply.bulk("consumers");
    reply.array(group.consumers().size());
    for (StreamConsumer consumer : group.consumers()) {
      reply.map(5);
      field(reply, "name", consumer.name());
      field(reply, "seen-time", consumer.seenMillis());
      field(reply, "active-time", consumer.activeMillis());
      field(reply, "pel-count", consumer.pending().size());
      pending(consumer.pending(), false, most, reply);
    }
  }

  private static void pending(
      NavigableMap<StreamId, Delivery> all, boolean withOwner, long most, RespWriter reply) {
    reply.bulk("pending");
    long left = most == 0 ? all.size() : Math.min(most, all.size());
    reply.array((int) left);
    for (Map.Entry<StreamId, Delivery> each : all.entrySet()) {
      if (left-- == 0) {
        break;
      }
      reply.array(withOwner ? 4 : 3);
      reply.bulk(each.getKey().text());
      if (withOwner) {
        reply.bulk(each.getValue().owner().name());
      }
      reply.integer(each.getValue().millis());
      reply.integer(each.getValue().count());
    }
  }
}
