package dev.rediscover.types.encoding;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.BackwardWalk;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.End;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.ListValue;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.KeyspaceSnapshot;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.RecordSink;
import dev.rediscover.store.Keyspace;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.List;

/// The elements of a large hash, set or sorted set as they were at one moment.
///
/// Such a collection is a table like the keyspace itself, so it gets a snapshot of its own: a
/// [KeyspaceSnapshot] over its elements. Whoever is about to change one has it written first.
///
/// ```
///   before its turn in the file     changed elements gather in `before`
///   in its turn                     how many | those in `before` | the walk, and what changes meanwhile
/// ```
///
/// The key may be renamed, overwritten or deleted at any time: the table stays until this is closed.
///
/// Thread: engine.
/// Invariant: `left` elements are neither written nor in `before`.
public final class KeptTable implements KeptValue, RecordSink {
  /// Elements that are looked at between two looks at the clock.
  private static final int ELEMENTS = 16;

  /// Bytes that are written between them, unless one element has more.
  private static final int BYTES = 16 << 10;

  /// How one part of an element is written.
  private enum Part {
    STRING,
    /// 8 bytes, as they are.
    SCORE,
    /// 8 bytes that hold the offset of a hash field's deadline.
    TTL
  }

  private static final CompactLimits NODES = new CompactLimits();

  private static final VarHandle REAL =
      MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.LITTLE_ENDIAN);

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final CollectionValue value;

  /// The parts of each element, in order.
  private final List<Part> layout;

  /// The earliest deadline of a hash's fields at that moment, or [HashValue#NO_DEADLINE].
  private final long earliest;

  private final Keyspace home;
  private final long size;
  private final KeyspaceSnapshot elements;

  /// A sorted set is written in its order, which readers are much faster with; null for others.
  private final BackwardWalk order;

  /// The parts of elements that changed before it was this value's turn.
  private ListValue before = new ListValue();

  private long left;
  private RdbWriter out;
  private long bytesEnd;

  private final Slice part = new Slice();
  private final byte[] number = new byte[Double.BYTES];

  /// @param value has a table
  /// @param home the keyspace that it lives in
  public KeptTable(CollectionValue value, Keyspace home) {
    this.value = value;
    this.home = home;
    size = value.size();
    left = size;
    boolean hasTtls = value instanceof HashValue hash && hash.hasDeadlines();
    earliest = hasTtls ? ((HashValue) value).earliestDeadline() : HashValue.NO_DEADLINE;
    layout =
        switch (value) {
          case HashValue _ when hasTtls -> List.of(Part.TTL, Part.STRING, Part.STRING);
          case HashValue _ -> List.of(Part.STRING, Part.STRING);
          case SortedSetValue _ -> List.of(Part.STRING, Part.SCORE);
          default -> List.of(Part.STRING);
        };
    order = value instanceof SortedSetValue set ? set.walkBackwards() : null;
    elements = new KeyspaceSnapshot(0, new Keyspace(value.table()), this);
  }

  /// Encodes a hash field's deadline for RDB type 24.
  public static long ttlOffset(long deadline, long earliest) {
    return deadline == HashValue.NO_DEADLINE ? 0 : deadline - earliest + 1;
  }

  /// An element is about to change, or the walk has come to it.
  @Override
  public void write(int database, Keyspace table, int handle) {
    left--;
    if (earliest != HashValue.NO_DEADLINE) {
      long deadline = ((HashValue) value).deadlineOfId(handle);
      LONG.set(number, 0, ttlOffset(deadline, earliest));
      add(part.set(number, 0, Long.BYTES), Part.TTL);
    }
    add(table.key(handle, part), Part.STRING);
    switch (value) {
      case HashValue _ -> add(table.string(handle, part), Part.STRING);
      case SortedSetValue set -> {
        REAL.set(number, 0, set.score(handle));
        add(part.set(number, 0, Double.BYTES), Part.SCORE);
      }
      default -> {}
    }
  }

  private void add(Slice bytes, Part kind) {
    if (out == null) {
      before.push(End.RIGHT, bytes, NODES);
    } else if (kind == Part.SCORE) {
      out.bytes(bytes);
    } else if (kind == Part.TTL) {
      out.length((long) LONG.get(bytes.array(), bytes.offset()));
    } else {
      out.string(bytes);
    }
  }

  @Override
  public boolean isFull() {
    return out.written() >= bytesEnd;
  }

  @Override
  public boolean writeSome(RdbWriter to) {
    if (out == null) {
      out = to;
      if (earliest != HashValue.NO_DEADLINE) {
        out.int64(earliest);
      }
      out.length(size);
    }
    bytesEnd = out.written() + BYTES;
    if (before.size() > 0) {
      writeChanged();
      return true;
    }
    boolean more =
        order == null ? elements.step(ELEMENTS) : order.step(ELEMENTS, elements::changing);
    if (!more && left != 0) {
      throw new IllegalStateException("a value of " + size + " elements has lost " + left);
    }
    return more;
  }

  private void writeChanged() {
    long parts = Math.min(before.size(), (long) layout.size() * ELEMENTS);
    int[] index = {0};
    before.forEach(0, parts, bytes -> add(bytes, layout.get(index[0]++ % layout.size())));
    before.remove(0, parts, NODES);
  }

  @Override
  public long bytes() {
    return before.bytes() + (value.table().isHeld() ? value.bytes() : 0);
  }

  @Override
  public void close() {
    elements.close();
    if (value.table().isHeld()) {
      home.drop(value);
    }
  }
}
