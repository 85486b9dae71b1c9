package dev.rediscover.rdb;

import dev.rediscover.persistence.ChunkSink;
import java.io.ByteArrayOutputStream;

/// Collects the output of an RDB writer.
public final class MemorySink extends ByteArrayOutputStream implements ChunkSink {
  @Override
  public byte[] take(byte[] chunk, int length) {
    write(chunk, 0, length);
    return chunk;
  }
}
