package dev.rediscover.persistence;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads the parts that a snapshot is made of: see [RdbWriter].
///
/// ```
///   buffer   | read already | summed up to here | unread |  room  |
///            0                                  at      end
/// ```
///
/// What it reads may be damaged, or made by an enemy. So it takes no memory because a length says so,
/// but only for bytes that have come: a length of 2^60 at the end of a short file costs nothing.
///
/// A slice that it gives is valid until the next call.
///
/// Thread: one at a time.
///
/// Exercise 3.4.
public final class RdbReader {
  private static final int SPECIAL_BITS = 0x3f;
  private static final int KEPT_BYTES_MAX = 1 << 20;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LENGTH =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONG_LENGTH =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /// What the bytes come from, or null if all are in the buffer already.
  private final ChunkSource source;

  private final Slice packed = new Slice();
  private final byte[] digits = new byte[Numbers.MAX_DIGITS];

  private byte[] buffer;
  private int at;
  private int end;

  /// How many bytes came before the buffer's first.
  private long before;

  private int summed;
  private long crc;
  private boolean sums = true;
  private byte[] unpacked;

  /// Reads what a source gives.
  public RdbReader(ChunkSource source) {
    this.source = source;
    this.buffer = new byte[RdbWriter.CHUNK_BYTES];
    this.unpacked = new byte[RdbWriter.CHUNK_BYTES];
  }

  /// Reads bytes that are all there, and stay as they are meanwhile.
  public RdbReader(Slice bytes) {
    this.source = null;
    this.buffer = bytes.array();
    this.at = bytes.offset();
    this.end = at + bytes.length();
    this.before = -at;
    this.summed = at;
    this.unpacked = new byte[0];
  }

  /// From now on nothing is summed up: [#checksum()] answers 0.
  void withoutChecksum() {
    sums = false;
    crc = 0;
  }

  /// Whether it sums up what it reads.
  boolean sums() {
    return sums;
  }

  /// How many bytes were read.
  public long position() {
    return before + at;
  }

  /// Whether there is nothing more. Asks the source if it must.
  public boolean isAtEnd() {
    return at == end && !fill(1);
  }

  /// The checksum of all that was read.
  public long checksum() {
    sum();
    return crc;
  }

  private void sum() {
    if (sums) {
      crc = Crc64.update(crc, buffer, summed, at - summed);
    }
    summed = at;
  }

  /// Reads a byte: 0 to 255.
  public int octet() {
    need(1);
    return buffer[at++] & 0xff;
  }

  /// Reads a number of 4 bytes.
  public int int32() {
    need(Integer.BYTES);
    at += Integer.BYTES;
    return (int) INT.get(buffer, at - Integer.BYTES);
  }

  /// Reads a number of 8 bytes.
  public long int64() {
    need(Long.BYTES);
    at += Long.BYTES;
    return (long) LONG.get(buffer, at - Long.BYTES);
  }

  /// Reads a real number of 8 bytes.
  public double real() {
    return Double.longBitsToDouble(int64());
  }

  /// Reads a length, or how many there are of something.
  ///
  /// @return at least 0
  /// @throws RdbException if there is none, or one that no long can hold
  public long length() {
    return lengthOf(octet());
  }

  /// Exercise 3.4: decodes a length and consumes its remaining bytes.
  ///
  /// @param first the first byte, which has already been consumed
  /// @throws RdbException if `first` starts no length, or the length is 2^63 or more
  private long lengthOf(int first) {
    throw new UnsupportedOperationException(
        "exercise 3.4: decode the length, or throw if it is invalid");
  }

  /// Reads a string in any of its forms.
  ///
  /// @param into is pointed at its bytes, until the next call
  /// @return `into`
  public Slice string(Slice into) {
    int first = octet();
    return switch (first) {
      case RdbWriter.INT8 -> number((byte) octet(), into);
      case RdbWriter.INT16 -> number((short) (octet() | octet() << 8), into);
      case RdbWriter.INT32 -> number(int32(), into);
      case RdbWriter.LZF -> packed(into);
      default -> {
        if (first >= RdbWriter.SPECIAL) {
          throw damaged("unknown string encoding " + (first & SPECIAL_BITS));
        }
        yield bytes(lengthOf(first), into);
      }
    };
  }

  private Slice number(int value, Slice into) {
    return into.set(digits, 0, Numbers.write(value, digits, 0));
  }

  /// Exercise 3.4: reads an LZF string after its `c3` byte: the compressed length, the original
  /// length and the compressed data. It allocates nothing for an original length that is
  /// impossible.
  ///
  /// @throws RdbException if the data does not decompress to the declared length
  private Slice packed(Slice into) {
    throw new UnsupportedOperationException(
        "exercise 3.4: read and decompress an LZF string, or throw if it is invalid");
  }

  private byte[] roomToUnpack(int length) {
    if (length <= unpacked.length) {
      return unpacked;
    }
    byte[] larger = new byte[length];
    if (length <= KEPT_BYTES_MAX) {
      unpacked = larger;
    }
    return larger;
  }

  /// Exercise 3.4: reads raw bytes. Memory use is proportional to the bytes that have arrived, not
  /// to `length`.
  ///
  /// @param length the declared number of bytes, which may be corrupt
  /// @param into is set to the bytes, which are valid until the next call
  /// @return `into`
  /// @throws RdbException if the input ends first
  public Slice bytes(long length, Slice into) {
    requireString(length);
    int count = (int) length;
    throw new UnsupportedOperationException(
        "exercise 3.4: read count bytes without trusting count for allocation");
  }

  private void requireString(long length) {
    // Not the limit of a string value: an element of a collection may be as long as any argument.
    if (length > RespLimits.ANY_MAX) {
      throw damaged("a string of " + length + " bytes exceeds the maximum length");
    }
  }

  /// Exercise 3.4: ensures that the buffer holds `count` unread bytes.
  ///
  /// @param count at most the length of the buffer, if there is a source
  /// @throws RdbException if the input ends first
  private void need(int count) {
    throw new UnsupportedOperationException(
        "exercise 3.4: ensure that count unread bytes are buffered, or throw");
  }

  /// Brings unread bytes to the buffer's front, and reads until there are `count`.
  ///
  /// @return whether there are
  private boolean fill(int count) {
    if (source == null) {
      return false;
    }
    sum();
    System.arraycopy(buffer, at, buffer, 0, end - at);
    before += at;
    end -= at;
    at = 0;
    summed = 0;
    while (end < count) {
      int more = read();
      if (more < 0) {
        return false;
      }
      end += more;
    }
    return true;
  }

  private int read() {
    try {
      return source.read(buffer, end, buffer.length - end);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /// What to throw when the bytes can't be what they should be.
  ///
  /// @param what was found: "a string of form 7"
  public RdbException damaged(String what) {
    return new RdbException("Cannot read RDB data at byte " + position() + ": " + what + ".");
  }
}
