package dev.rediscover.scripting;

import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.Overflow;
import dev.rediscover.resp.RespWriter;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/// Holds the reply of one `redis.call`. A lack of memory never interrupts the command, which may be
/// in the middle of a write. Instead the reply is replaced by an error when the command has ended.
///
/// Thread: engine.
@NullMarked
final class CallReply implements Overflow {
  private static final int WRITER_BYTES = 1 << 17;
  private static final long BYTES_MAX = Integer.MAX_VALUE - 8;
  private static final byte[] NO_BYTES = new byte[0];

  private final LongPredicate admission;
  private final RespWriter writer = new RespWriter(WRITER_BYTES, this);
  private byte[] array = NO_BYTES;
  private long size;
  private boolean isLost;

  /// @param admission is asked before an array of that size is allocated
  CallReply(LongPredicate admission) {
    this.admission = admission;
  }

  /// Discards the previous reply and returns the writer for the next one.
  RespWriter begin(int protocol) {
    writer.clear();
    writer.protocol(protocol);
    return writer;
  }

  boolean isLost() {
    return isLost;
  }

  /// Allocates room for this much more, and returns whether there was memory for it.
  boolean reserve(long bytes) {
    long end = writer.mark() + bytes;
    return !isLost && (end <= array.length || grow(end));
  }

  /// Returns an array that starts with the reply, valid until the next one begins.
  byte[] end() {
    if (size == 0) {
      array = NO_BYTES;
      return writer.array();
    }
    take(writer.array(), 0, writer.size());
    byte[] whole = array;
    boolean wasLost = isLost;
    writer.clear();
    if (!wasLost) {
      return whole;
    }
    writer.error(RequestAdmission.REPLY_LOST);
    return writer.array();
  }

  @Override
  public void take(byte[] bytes, int from, int to) {
    long end = size + to - from;
    if (!isLost && end > array.length && !grow(end)) {
      isLost = true;
      array = NO_BYTES;
    }
    if (!isLost) {
      System.arraycopy(bytes, from, array, (int) size, to - from);
    }
    size = end;
  }

  /// Leaves room for the rest in the writer, so that one large value is not followed by a doubling.
  private boolean grow(long needed) {
    long length = Math.min(Math.max(needed + WRITER_BYTES, 2L * array.length), BYTES_MAX);
    if (length < needed || !admission.test(length)) {
      return false;
    }
    try {
      array = Arrays.copyOf(array, (int) length);
      return true;
    } catch (OutOfMemoryError full) {
      return false;
    }
  }

  @Override
  public void truncate(long length) {
    size = length;
    if (length == 0) {
      isLost = false;
      array = NO_BYTES;
    }
  }
}
