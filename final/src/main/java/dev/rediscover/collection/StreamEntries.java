package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;

/// The entries of a stream. They lie in [StreamBlock]s, of at most so many entries and bytes as
/// `stream-node-max-entries` and `stream-node-max-bytes` say.
///
/// Thread: engine.
/// Invariant: `length` is the sum of the blocks' live entries, of which each has one; their ids go up. XSETID may
/// set a stream's last id back to before an entry that is deleted: so the ids of such mean nothing.
final class StreamEntries {
  /// The most bytes that the fields and values of an entry may have.
  static final int ENTRY_BYTES_MAX = 1 << 30;

  private final StreamBlocks blocks;
  private long length;

  StreamEntries() {
    this(new StreamBlocks(), 0);
  }

  private StreamEntries(StreamBlocks blocks, long length) {
    this.blocks = blocks;
    this.length = length;
  }

  StreamEntries copy() {
    return new StreamEntries(blocks.copy(), length);
  }

  StreamBlocks blocks() {
    return blocks;
  }

  long length() {
    return length;
  }

  /// Adds an entry behind the last.
  void add(StreamId id, Slice[] pairs, CompactLimits limits) {
    int last = blocks.size() - 1;
    if (last >= 0 && hasRoom(blocks.get(last), pairs, limits)) {
      blocks.toChange(last).add(id, pairs);
      blocks.changed(last);
    } else {
      if (last >= 0) {
        blocks.toChange(last).pack().trim();
        blocks.changed(last);
      }
      blocks.add(StreamBlock.of(id, pairs));
    }
    length++;
  }

  private static boolean hasRoom(StreamBlock block, Slice[] pairs, CompactLimits limits) {
    long bytes = block.pack().usedBytes();
    for (Slice word : pairs) {
      bytes += word.length();
    }
    long bytesMax = limits.streamNodeBytes();
    long entriesMax = limits.streamNodeEntries();
    return bytes < (bytesMax == 0 ? ENTRY_BYTES_MAX : Math.min(bytesMax, ENTRY_BYTES_MAX))
        && (entriesMax == 0 || block.live() + block.deleted() < entriesMax);
  }

  /// Adds entries from elsewhere behind the last.
  ///
  /// @return whether they are a block, and come behind the others
  boolean append(StreamId base, Listpack pack) {
    if (!StreamBlockCheck.isSound(base, pack) || length > 0 && !base.isAfter(lastId())) {
      return false;
    }
    StreamBlock block = new StreamBlock(base, pack);
    // Redis keeps a block that was trimmed to nothing.
    if (block.live() > 0) {
      blocks.add(block);
      length += block.live();
    }
    return true;
  }

  /// How many entries there are between two ids, both included. Only the blocks at both ends are looked into.
  ///
  /// @param most what to count up to
  long count(StreamId from, StreamId to, long most) {
    int firstBlock = Math.max(0, blocks.find(from));
    int lastBlock = blocks.find(to);
    long count = 0;
    for (int i = firstBlock; i <= lastBlock && count < most; i++) {
      if (i > firstBlock && i < lastBlock) {
        count += blocks.get(i).live();
        continue;
      }
      StreamCursor cursor = new StreamCursor(blocks.get(i));
      while (count < most && cursor.nextLive() && !cursor.id().isAfter(to)) {
        count += cursor.id().isBefore(from) ? 0 : 1;
      }
    }
    return Math.min(count, most);
  }

  /// The id of the first entry, or [StreamId#MIN].
  StreamId firstId() {
    StreamWalk walk = new StreamWalk(blocks, StreamId.MIN, StreamId.MAX, false);
    return walk.next() ? walk.id() : StreamId.MIN;
  }

  /// The id of the last entry, or [StreamId#MIN].
  StreamId lastId() {
    StreamWalk walk = new StreamWalk(blocks, StreamId.MIN, StreamId.MAX, true);
    return walk.next() ? walk.id() : StreamId.MIN;
  }

  /// Deletes an entry.
  ///
  /// @return whether there was one
  boolean delete(StreamId id) {
    int index = blocks.find(id);
    if (index < 0) {
      return false;
    }
    StreamCursor cursor = new StreamCursor(blocks.get(index));
    boolean more = cursor.nextLive();
    while (more && cursor.id().isBefore(id)) {
      more = cursor.nextLive();
    }
    if (!more || !cursor.id().equals(id)) {
      return false;
    }
    if (blocks.get(index).live() == 1) {
      blocks.remove(index);
    } else {
      StreamBlock block = blocks.toChange(index);
      block.mark(cursor.at());
      block.marked(1);
      blocks.changed(index);
    }
    length--;
    return true;
  }

  /// Deletes old entries.
  ///
  /// @return how many
  long trim(StreamTrim trim) {
    long before = length;
    boolean more = true;
    while (more && blocks.size() > 0 && !(trim.from() == null && length <= trim.length())) {
      StreamBlock block = blocks.get(0);
      long live = block.live();
      if (trim.most() != 0 && before - length + live > trim.most()) {
        break;
      }
      if (trim.takesBlock(live, length, block)) {
        blocks.remove(0);
        length -= live;
      } else {
        more = false;
        if (!trim.wholeBlocks()) {
          trimFirstBlock(trim);
        }
      }
    }
    return before - length;
  }

  private void trimFirstBlock(StreamTrim trim) {
    StreamBlock block = blocks.toChange(0);
    StreamCursor cursor = new StreamCursor(block);
    int marked = 0;
    while (cursor.next() && !trim.keeps(cursor.id(), length)) {
      if (!cursor.isDeleted()) {
        block.mark(cursor.at());
        marked++;
        length--;
      }
    }
    block.marked(marked);
    blocks.changed(0);
    if (block.live() == 0) {
      blocks.remove(0);
    }
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  void checkInvariants() {
    blocks.checkInvariants();
    long live = 0;
    for (int i = 0; i < blocks.size(); i++) {
      StreamBlock block = blocks.get(i);
      live += block.live();
      if (block.live() == 0 || !StreamBlockCheck.isSound(block.base(), block.pack())) {
        throw new AssertionError("stream: block " + i + " is damaged");
      }
    }
    if (live != length) {
      throw new AssertionError("stream: the length is " + length + " of " + live + " entries");
    }
  }
}
