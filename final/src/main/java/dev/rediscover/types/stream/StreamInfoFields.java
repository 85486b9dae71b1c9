package dev.rediscover.types.stream;

import static dev.rediscover.types.MapReply.field;

import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamProgress;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.resp.RespWriter;
import java.util.OptionalLong;

/// Fields that several answers of XINFO have.
///
/// Thread: engine.
final class StreamInfoFields {
  private StreamInfoFields() {}

  /// Three fields: how far a group has come.
  static void progress(StreamValue stream, StreamGroup group, RespWriter reply) {
    field(reply, "last-delivered-id", group.last().text());
    boolean isKnown = group.read() != StreamGroup.UNKNOWN;
    ifKnown("entries-read", isKnown ? OptionalLong.of(group.read()) : OptionalLong.empty(), reply);
    ifKnown("lag", StreamProgress.lag(stream, group), reply);
  }

  private static void ifKnown(String name, OptionalLong number, RespWriter reply) {
    reply.bulk(name);
    if (number.isPresent()) {
      reply.integer(number.getAsLong());
    } else {
      reply.nil();
    }
  }
}
