package dev.rediscover.resp;

import dev.rediscover.bytes.Slice;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of [RespWriter] that no exercise teaches: a server can pass full buffers to an
/// [Overflow], so that the array stays small even for replies of hundreds of megabytes.
///
/// It is a superclass and not a delegate, so appending a byte follows no extra pointer.
@NullMarked
public abstract class AbstractRespWriter {
  static final byte[] NO_BYTES = new byte[0];

  /// The largest array that is kept for reuse. With an overflow, the array is emptied at half this.
  final int keptBytesMax;

  /// The buffer, of which the first `size` bytes are in use.
  byte[] array = NO_BYTES;

  int size;

  /// How many bytes are in the overflow. They precede those in the array.
  long overflowed;

  private final @Nullable Overflow overflow;

  AbstractRespWriter(int keptBytesMax, @Nullable Overflow overflow) {
    this.keptBytesMax = keptBytesMax;
    this.overflow = overflow;
  }

  /// Enlarges the array so that `more` bytes fit after the first `size`.
  abstract void growArrayForWrite(long more);

  /// Appends bytes that are already encoded.
  public final void raw(byte[] bytes, int from, int to) {
    int length = to - from;
    if (length > array.length - size && goesToOverflow(bytes, from, to)) {
      return;
    }
    System.arraycopy(bytes, from, array, size, length);
    size += length;
  }

  /// Returns the number of pending bytes, which is a position for [RespWriter#rollback(long)].
  public final long mark() {
    return overflowed + size;
  }

  /// Converts a mark to an array index. If the mark is in the overflow, truncates that to the mark.
  final int inArray(long mark) {
    if (mark < overflowed) {
      long kept = Objects.checkIndex(mark, overflowed);
      Objects.requireNonNull(overflow).truncate(kept);
      overflowed = mark;
      size = 0;
    }
    return Math.toIntExact(mark - overflowed);
  }

  /// Ensures that `more` bytes fit after the first `size`. May change both `array` and `size`.
  ///
  /// @throws RespError if no array can hold them
  final void room(long more) {
    if (more > array.length - size) {
      makeRoom(more);
    }
  }

  final void makeRoom(long more) {
    if (isAboveHalf(size + more)) {
      empty();
    }
    if (more > array.length - size) {
      growArrayForWrite(more);
    }
  }

  /// Makes room for the bytes, or passes them straight to the overflow if they are too many.
  ///
  /// @return whether they were passed on
  private boolean goesToOverflow(byte[] bytes, int from, int to) {
    int length = to - from;
    boolean isLong = isAboveHalf(length);
    if (isLong) {
      empty();
      Objects.requireNonNull(overflow).take(bytes, from, to);
      overflowed += length;
    } else {
      makeRoom(length);
    }
    return isLong;
  }

  /// The threshold is half of `keptBytesMax`, because the array may double while it grows.
  private boolean isAboveHalf(long bytes) {
    return overflow != null && bytes > keptBytesMax / 2;
  }

  private void empty() {
    Objects.requireNonNull(overflow).take(array, 0, size);
    overflowed += size;
    size = 0;
  }

  /// The last 200 bytes in the buffer.
  @Override
  public String toString() {
    int shown = Math.min(size, 200);
    String text = Slice.of(array, size - shown, shown).toString().replace("\r\n", "\\r\\n");
    return "RespWriter[" + (shown < size ? "..." : "") + text + "]";
  }
}
