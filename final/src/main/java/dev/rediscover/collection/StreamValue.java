package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.Value;
import dev.rediscover.store.ValueType;
import java.util.Collections;
import java.util.Map;

/// Entries in the order in which they came, each with an id and some fields: what XADD writes. Entries are only
/// added at the end; some may be deleted.
///
/// Unlike a collection a stream may be empty: it still knows its last id, and its groups.
///
/// Thread: engine.
/// Invariant: no entry has an id after `last`.
public final class StreamValue implements Value {
  /// The most bytes that the fields and values of an entry may have.
  public static final int ENTRY_BYTES_MAX = StreamEntries.ENTRY_BYTES_MAX;

  private static final int OBJECT_BYTES = 72;

  private final StreamEntries entries;

  /// Null as long as there is none.
  private StreamGroups groups;

  private StreamId first = StreamId.MIN;
  private StreamId last = StreamId.MIN;
  private StreamId lastDeleted = StreamId.MIN;
  private long added;

  /// An empty stream.
  public StreamValue() {
    this(new StreamEntries());
  }

  private StreamValue(StreamEntries entries) {
    this.entries = entries;
  }

  @Override
  public ValueType type() {
    return ValueType.STREAM;
  }

  @Override
  public String encoding() {
    return "stream";
  }

  @Override
  public long bytes() {
    return OBJECT_BYTES + entries.blocks().bytes() + (groups == null ? 0 : groups.bytes());
  }

  @Override
  public StreamValue copy() {
    StreamValue copy = new StreamValue(entries.copy());
    copy.note(first, last, lastDeleted, added);
    groups()
        .forEach((name, group) -> group.copyTo(copy.addGroup(name, group.last(), group.read())));
    return copy;
  }

  /// How many entries there are.
  public long length() {
    return entries.length();
  }

  /// The id of the first entry, or [StreamId#MIN] if there is none.
  public StreamId first() {
    return first;
  }

  /// The largest id that any entry ever had, unless XSETID has said something else.
  public StreamId last() {
    return last;
  }

  /// The largest id of an entry that was deleted by its id, or [StreamId#MIN].
  public StreamId lastDeleted() {
    return lastDeleted;
  }

  /// How many entries there ever were.
  public long added() {
    return added;
  }

  /// Says what can't be seen from the entries.
  public void note(StreamId first, StreamId last, StreamId lastDeleted, long added) {
    this.first = first;
    this.last = last;
    this.lastDeleted = lastDeleted;
    this.added = added;
  }

  /// How many blocks there are.
  public int blocks() {
    return entries.blocks().size();
  }

  /// A block, to be read until the next change.
  public StreamBlock block(int index) {
    return entries.blocks().get(index);
  }

  /// The blocks as they are now, for a snapshot that writes them while the stream goes on changing: none of
  /// these will change until it says [#letGo()].
  public StreamBlock[] keep() {
    return entries.blocks().keep();
  }

  /// Somebody reads what [#keep()] gave no longer.
  public void letGo() {
    entries.blocks().letGo();
  }

  @Override
  public boolean release(int steps) {
    entries.blocks().abandon();
    return false;
  }

  /// Returns the bytes that only the snapshot holds, because blocks were changed or removed since
  /// [#keep()].
  public long copiedBytes() {
    return entries.blocks().copiedBytes();
  }

  /// Adds entries from elsewhere behind the last.
  ///
  /// @param pack what [StreamBlock#pack()] gave; belongs to the stream from now on
  /// @return whether it's such a block, and comes behind the others
  public boolean append(StreamId base, Listpack pack) {
    return entries.append(base, pack);
  }

  /// Adds an entry.
  ///
  /// @param id after [#last()]
  /// @param pairs field, value, field, value …; at least one of each
  public void add(StreamId id, Slice[] pairs, CompactLimits limits) {
    entries.add(id, pairs, limits);
    added++;
    last = id;
    if (length() == 1) {
      first = id;
    }
  }

  /// Goes over the entries between two ids, both included, in their order.
  public StreamWalk walk(StreamId from, StreamId to) {
    return new StreamWalk(entries.blocks(), from, to, false);
  }

  /// Goes over the entries between two ids, both included, from the last to the first.
  public StreamWalk walkBackwards(StreamId from, StreamId to) {
    return new StreamWalk(entries.blocks(), from, to, true);
  }

  /// How many entries there are between two ids, both included.
  ///
  /// @param most what to count up to
  public long count(StreamId from, StreamId to, long most) {
    return entries.count(from, to, most);
  }

  public boolean has(StreamId id) {
    return walk(id, id).next();
  }

  /// The id of the first entry that is there, or [StreamId#MIN].
  public StreamId firstLive() {
    return entries.firstId();
  }

  /// The id of the last entry that is there, or [StreamId#MIN].
  public StreamId lastLive() {
    return entries.lastId();
  }

  /// The id of the first entry, be it deleted, as long as it still takes room; [StreamId#MAX] if there is none.
  public StreamId firstKept() {
    return blocks() == 0 ? StreamId.MAX : StreamCursor.first(block(0));
  }

  /// Deletes an entry.
  ///
  /// @return whether there was one
  public boolean delete(StreamId id) {
    boolean deleted = entries.delete(id);
    if (deleted) {
      lastDeleted = id.isAfter(lastDeleted) ? id : lastDeleted;
      first = id.equals(first) || length() == 0 ? firstLive() : first;
    }
    return deleted;
  }

  /// Deletes old entries.
  ///
  /// @return how many
  public long trim(StreamTrim trim) {
    long deleted = entries.trim(trim);
    first = deleted > 0 || length() == 0 ? firstLive() : first;
    return deleted;
  }

  /// The groups by name.
  public Map<Slice, StreamGroup> groups() {
    return groups == null ? Collections.emptyMap() : groups.byName();
  }

  /// Adds a group that begins behind an entry.
  ///
  /// @param read how many entries there were up to that one, or [StreamGroup#UNKNOWN]
  /// @return null if there is one of this name
  public StreamGroup addGroup(Slice name, StreamId last, long read) {
    if (groups == null) {
      groups = new StreamGroups();
    }
    return groups.add(name, last, read);
  }

  /// Takes a group out.
  ///
  /// @return whether there was one
  public boolean removeGroup(Slice name) {
    return groups != null && groups.remove(name);
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  public void checkInvariants() {
    entries.checkInvariants();
    if (groups != null) {
      groups.checkInvariants();
    }
    if (last.isBefore(lastLive())) {
      throw new AssertionError(
          "stream: the last ID " + last + " is smaller than the ID of an entry");
    }
  }
}
