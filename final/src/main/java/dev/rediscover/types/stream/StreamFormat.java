package dev.rediscover.types.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamBlock;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.types.encoding.Packs;
import dev.rediscover.types.encoding.UnsignedLength;

/// Streams in a snapshot.
///
/// ```
///   how many blocks | id, listpack | id, listpack | … | what is known beside the entries | groups
/// ```
///
/// Thread: any one at a time.
final class StreamFormat {
  /// As Redis 7.0 writes it.
  static final int BLOCKS = 19;

  /// As Redis 5 and 6 did: nothing is told of the first entry, of deleted ones and of how many there ever were.
  static final int OLD_BLOCKS = 15;

  /// As Redis 7.2 and Valkey do: it's also told when a consumer was last given something.
  static final int ACTIVE_BLOCKS = 21;

  /// As Redis 8.6 does, which adds idempotent producers.
  static final int IDEMPOTENT_BLOCKS = 26;

  /// As Redis 8.8 does, which also knows producers, and entries that consumers gave back.
  static final int PRODUCED_BLOCKS = 27;

  private StreamFormat() {}

  static void write(StreamValue stream, RdbWriter out) {
    out.length(stream.blocks());
    for (int i = 0; i < stream.blocks(); i++) {
      writeBlock(stream.block(i), out);
    }
    writeRest(stream, stream, out);
  }

  static void writeBlock(StreamBlock block, RdbWriter out) {
    out.string(StreamIdFormat.bytes(block.base()));
    out.string(block.pack().whole(new Slice()));
  }

  /// Writes what stands behind the blocks, with the consumer groups of `groupsOf`.
  static void writeRest(StreamValue stream, StreamValue groupsOf, RdbWriter out) {
    out.length(stream.length());
    StreamIdFormat.write(stream.last(), out);
    StreamIdFormat.write(stream.first(), out);
    StreamIdFormat.write(stream.lastDeleted(), out);
    UnsignedLength.write(stream.added(), out);
    StreamGroupsFormat.write(groupsOf, out);
  }

  static StreamValue read(int type, RdbReader in) {
    StreamValue stream = new StreamValue();
    for (long left = in.length(); left > 0; left--) {
      readBlock(in, stream);
    }
    StreamId lastEntry = stream.lastLive();
    if (readRest(type, in, stream) != stream.length()) {
      throw in.damaged("a stream whose length does not match its entries");
    }
    if (stream.last().isBefore(lastEntry)) {
      throw in.damaged("a stream with an entry after its last ID");
    }
    return stream;
  }

  /// Reads a block, and puts it behind the others of a stream.
  static void readBlock(RdbReader in, StreamValue into) {
    StreamId base = StreamIdFormat.readString(in);
    if (!into.append(base, Packs.listpack(in))) {
      throw in.damaged("a corrupt stream node");
    }
  }

  /// Reads what stands behind the blocks.
  ///
  /// @return how many entries the stream should have
  static long readRest(int type, RdbReader in, StreamValue into) {
    long length = in.length();
    StreamId last = StreamIdFormat.read(in);
    if (type == OLD_BLOCKS) {
      into.note(into.firstLive(), last, StreamId.MIN, length);
    } else {
      StreamId first = StreamIdFormat.read(in);
      StreamId lastDeleted = StreamIdFormat.read(in);
      into.note(first, last, lastDeleted, UnsignedLength.read(in));
    }
    StreamGroupsFormat.read(type, in, into);
    if (type >= IDEMPOTENT_BLOCKS) {
      skipProducers(in);
    }
    return length;
  }

  /// How long and how many of their entries are remembered, who they are, and two counts.
  private static void skipProducers(RdbReader in) {
    in.length();
    in.length();
    if (in.length() != 0) {
      throw in.damaged("a stream with idempotent producers, which are not supported");
    }
    in.length();
    in.length();
  }
}
