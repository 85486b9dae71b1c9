package dev.rediscover.types;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespWriter;
import org.jspecify.annotations.NullMarked;

/// Writes the named fields of a map reply, after the caller has written its header.
@NullMarked
public final class MapReply {
  private MapReply() {}

  public static void field(RespWriter reply, String name, long value) {
    reply.bulk(name);
    reply.integer(value);
  }

  public static void field(RespWriter reply, String name, String value) {
    field(reply, name, Slice.of(value));
  }

  public static void field(RespWriter reply, String name, Slice value) {
    reply.bulk(name);
    reply.bulk(value);
  }
}
