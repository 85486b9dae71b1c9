package dev.rediscover.resp;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given part of [RespReader]: the ownership of its buffer, the loop over its commands, and the
/// memory statistics of CLIENT LIST.
///
/// ```java
/// reader.feed(buffer, 0, read);          // lends the bytes of one read
/// while (reader.next(words)) {           // the next whole command, if there is one
///   run(words);
/// }
/// reader.release();                      // keeps a copy of the rest: the buffer is yours again
/// ```
///
/// Several [Words] may be filled before the first is run: all hold until [#release()]. (Not before
/// a client has authenticated: AUTH changes the limits for the command behind it.)
///
/// ```
/// array   … used … * 3 ␍␊ $ 3 ␍␊ S E T ␍␊ $ 3 ␍␊ k e      wordsLeft 2, wordLength 3
///                  ^ start                       ^ at ^ end
/// ```
///
/// A command that is not whole yet is never read again from its start: `at`, `wordsLeft`,
/// `wordLength` and `looked` say where to resume. Whole commands are cut from the lent bytes
/// without a copy; only a rest is copied, and the copy grows with the bytes that come, never with
/// what a count or a length promises. A connection with nothing on the way keeps no bytes.
///
/// What it takes and what it refuses is what Redis does (`processInputBuffer` in `networking.c`),
/// down to the CRLFs: behind a `\r` it wants one byte and behind a word two, and looks at neither.
/// It differs in one thing: a NUL is a byte like any other, where Redis stops looking for the end
/// of the line.
///
/// Thread: any one at a time.
/// Invariant: `start <= at <= end`; `wordsLeft > 0` only inside a command; no bytes lent between
/// `release()` and `feed()`.
@NullMarked
public abstract class RespReaderBase {
  static final byte[] NO_BYTES = new byte[0];
  static final int KEPT_BYTES_MIN = 64;

  /// The end of the line has not come yet.
  static final int NOT_YET = -1;

  /// The length of the word to come has not been read yet.
  static final int UNKNOWN = -1;

  /// More than any limit: a malformed number fails the limit check, with the same error.
  static final long NO_NUMBER = Long.MAX_VALUE;

  RespLimits limits;

  /// The input.
  byte[] array = NO_BYTES;

  /// Whether `array` is the caller's buffer.
  boolean lent;

  /// The index at which the current command begins.
  int start;

  /// The index of the first byte that has not been parsed.
  int at;

  /// The index after the last byte of input.
  int end;

  /// The arguments of a partial command, or null if there are none.
  @Nullable Words unfinished;

  /// Whether a protocol error has disabled the reader.
  boolean dead;

  /// A reader that keeps to `limits` until told otherwise.
  RespReaderBase(RespLimits limits) {
    this.limits = limits;
  }

  /// Parses or resumes the command at `start`, and returns false if it needs more bytes.
  abstract boolean readArrayOrInline(Words words);

  /// The limits in force.
  public RespLimits limits() {
    return limits;
  }

  /// Changes the limits, for all that is read from now on.
  public void limits(RespLimits newLimits) {
    limits = newLimits;
  }

  /// Lends the bytes `from .. to`. Until [#release()] they must not change.
  ///
  /// @throws IllegalStateException if bytes are lent already
  public void feed(byte[] bytes, int from, int to) {
    Objects.checkFromToIndex(from, to, bytes.length);
    if (dead) {
      return;
    }
    if (lent) {
      throw new IllegalStateException("release() what was lent before");
    }
    if (start == end) {
      array = bytes;
      start = from;
      at = from;
      end = to;
      lent = true;
    } else {
      append(bytes, from, to);
    }
  }

  /// Reads the next whole command. Empty ones are passed over, as in Redis.
  ///
  /// @param words where its words go; what they held is forgotten
  /// @return false if there is none before more bytes come
  /// @throws ProtocolException if it is malformed or too large; nothing is read after that,
  ///     whatever is fed
  public boolean next(Words words) {
    words.clear();
    if (unfinished != null) {
      words.swap(unfinished);
    }
    while (start < end) {
      boolean whole = readArrayOrInline(words);
      if (!whole) {
        pause(words);
        return false;
      }
      assert at > start : "a read method returned true without moving at past the command";
      start = at;
      if (words.count() > 0) {
        unfinished = null;
        return true;
      }
    }
    return false;
  }

  /// Ends the loan of the caller's buffer and keeps only the unconsumed bytes, at the
  /// front of an array that the reader owns. Invalidates all [Words] filled since [#feed(byte[],
  /// int, int)].
  public void release() {
    if (start == end) {
      array = NO_BYTES;
      start = 0;
      at = 0;
      end = 0;
    } else if (lent || start > 0) {
      array = Arrays.copyOfRange(array, start, end);
      at -= start;
      end -= start;
      start = 0;
    }
    lent = false;
  }

  /// How many bytes of an unfinished command there are.
  public int pendingBytes() {
    return end - start;
  }

  /// Whether a [ProtocolException] has ended this reader.
  public boolean isDead() {
    return dead;
  }

  /// The number that these bytes spell, or [#NO_NUMBER]. The loop is for the lengths of every day;
  /// what is odd goes to [Numbers], which is strict.
  final long numberInInput(int from, int to) {
    long sum = 0;
    boolean plain = to - from >= 1 && to - from <= 9 && (array[from] != '0' || to - from == 1);
    for (int i = from; plain && i < to; i++) {
      int digit = array[i] - '0';
      plain = digit >= 0 && digit <= 9;
      sum = sum * 10 + digit;
    }
    return plain ? sum : Numbers.parseLong(Slice.of(array, from, to - from)).orElse(NO_NUMBER);
  }

  /// Keeps the words of a command that is not whole, if there are any, for the next call.
  private void pause(Words words) {
    if (pendingBytes() + words.bytes() > limits.queryBufferMaxBytes()) {
      throw disableAfterError(ProtocolException.queryBufferFull());
    }
    if (words.count() > 0) {
      if (unfinished == null) {
        unfinished = new Words();
      }
      words.swap(unfinished);
    }
  }

  /// Appends to the kept rest. Doubling keeps the copying linear, however small the pieces are.
  private void append(byte[] bytes, int from, int to) {
    int more = to - from;
    int needed = Math.addExact(end, more);
    if (needed > array.length) {
      long doubled = Math.max(KEPT_BYTES_MIN, 2L * array.length);
      long bounded = Math.min(doubled, limits.queryBufferMaxBytes());
      array = Arrays.copyOf(array, (int) Math.max(needed, bounded));
    }
    System.arraycopy(bytes, from, array, end, more);
    end = needed;
  }

  final ProtocolException disableAfterError(ProtocolException reason) {
    dead = true;
    array = NO_BYTES;
    lent = false;
    start = 0;
    at = 0;
    end = 0;
    unfinished = null;
    return reason;
  }

  /// Returns the size of the reader's own array, or 0 while it borrows one.
  final int keptBytes() {
    return lent ? 0 : array.length;
  }

  /// Like [#feed(byte[], int, int)], for a caller that has left room for [#pendingBytes()] before
  /// `from`. A partial command is copied there, so no array has to be allocated.
  ///
  /// @throws IndexOutOfBoundsException if there is less room
  public final void feedBehindRest(byte[] bytes, int from, int to) {
    int rest = pendingBytes();
    if (dead || lent || rest == 0) {
      feed(bytes, from, to);
      return;
    }
    System.arraycopy(array, start, bytes, from - rest, rest);
    array = bytes;
    at += from - rest - start;
    start = from - rest;
    end = to;
    lent = true;
  }

  /// Returns how many pending bytes have not been parsed.
  public final int uncutBytes() {
    return end - at;
  }

  /// Returns the total length of the parsed arguments of a partial command.
  public final long cutBytes() {
    return unfinished == null ? 0 : unfinished.wordBytes();
  }

  /// Estimates the memory that a partial command takes, without borrowed bytes.
  public final long heldBytes() {
    return (lent ? 0 : pendingBytes()) + (unfinished == null ? 0 : unfinished.bytes());
  }

  /// Returns how many more bytes fit in the reader's own array.
  public final int freeBytes() {
    return Math.max(0, keptBytes() - pendingBytes());
  }
}
