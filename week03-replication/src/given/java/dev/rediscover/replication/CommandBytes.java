package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The bytes of a command: an array of its words.
///
/// Thread: engine.
public final class CommandBytes {
  private final RespWriter writer = new RespWriter();

  /// The bytes, valid until the next call.
  public Slice of(Words command) {
    if (command.wordBytes() > RespWriter.KEPT_BYTES_MAX) {
      return ofLarge(command);
    }
    writer.clear();
    writer.array(command.count());
    for (int i = 0; i < command.count(); i++) {
      writer.bulk(command.word(i));
    }
    return Slice.of(writer.array(), 0, writer.size());
  }

  /// The writer would grow to twice the command's size, and keep that until the next call.
  private static Slice ofLarge(Words command) {
    byte[] count = header('*', command.count());
    long size = count.length + command.wordBytes();
    for (int i = 0; i < command.count(); i++) {
      size += header('$', command.word(i).length()).length + 2;
    }
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(size)).put(count);
    for (int i = 0; i < command.count(); i++) {
      Slice word = command.word(i);
      bytes.put(header('$', word.length())).put(word.array(), word.offset(), word.length());
      bytes.put((byte) '\r').put((byte) '\n');
    }
    return Slice.of(bytes.array());
  }

  private static byte[] header(char type, int number) {
    return (type + Integer.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII);
  }
}
