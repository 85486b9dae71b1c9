package dev.rediscover.types;

import dev.rediscover.collection.ShortestDouble;
import dev.rediscover.resp.RespWriter;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/// Replies with a double in its shortest form. Week 2's [RespWriter#real] writes 17 digits, like
/// Redis 7.0.
@NullMarked
public final class DoubleReply {
  private DoubleReply() {}

  /// Writes a RESP3 double, or a bulk string in RESP2.
  public static void write(double number, RespWriter reply) {
    write(ShortestDouble.of(number), reply);
  }

  /// Writes a number that is already formatted.
  public static void write(String text, RespWriter reply) {
    if (reply.protocol() == 2) {
      reply.bulk(text.getBytes(StandardCharsets.ISO_8859_1));
    } else {
      byte[] line = ("," + text + "\r\n").getBytes(StandardCharsets.US_ASCII);
      reply.raw(line, 0, line.length);
    }
  }
}
