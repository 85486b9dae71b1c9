package dev.rediscover.types.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamBlock;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbWriter;
import java.io.ByteArrayOutputStream;

/// The blocks of a long stream as they were at one moment. The stream itself sees to it that they stay so: it
/// copies a block before it changes it. What stands behind the blocks, the groups above all, is encoded at once.
///
/// Thread: engine.
final class KeptStream implements KeptValue {
  private final StreamValue stream;
  private final StreamBlock[] blocks;
  private final byte[] rest;
  private int next;

  KeptStream(StreamValue stream, StreamValue groupsOf) {
    this.stream = stream;
    blocks = stream.keep();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out =
        new RdbWriter(
            (chunk, length) -> {
              bytes.write(chunk, 0, length);
              return chunk;
            },
            false,
            false);
    StreamFormat.writeRest(stream, groupsOf, out);
    out.give();
    rest = bytes.toByteArray();
  }

  @Override
  public boolean writeSome(RdbWriter out) {
    if (next == 0) {
      out.length(blocks.length);
    }
    if (next < blocks.length) {
      StreamFormat.writeBlock(blocks[next], out);
      // The stream may be gone by now: then this was the last who needed the block.
      blocks[next] = null;
      next++;
      return true;
    }
    out.bytes(Slice.of(rest));
    return false;
  }

  @Override
  public long bytes() {
    return stream.copiedBytes() + rest.length;
  }

  @Override
  public void close() {
    stream.letGo();
  }
}
