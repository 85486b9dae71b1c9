package dev.rediscover.resp;

/// Exercise 2.8: parses the commands of one connection, however its bytes are split across reads.
/// Each `read` method returns false if it needs more bytes, and is called again when they arrive.
///
/// Your code can use these inherited members:
///
/// - `array`, the input, and `end`, the index after its last byte
/// - `start`, where the current command begins, and `at`, the first byte that is not parsed yet
/// - `numberInInput(from, to)`, which parses the digits from index `from` up to `to`, exclusive
/// - the constants `NOT_YET` and `UNKNOWN`, and for step 2, `limits`
public final class RespReader extends RespReaderBase {
  private int wordsLeft;
  private int wordLength = UNKNOWN;
  private int looked;

  /// Exercise 2.8: returns the index of the first `wanted` from `at` on, or `NOT_YET`. Step 2 adds
  /// `looked`, and the error `tooBig` for a line that is too long.
  private int find(char wanted, String tooBig) {
    // exercise 2.8 begin: search the input for the byte
    int max = limits.inlineMaxBytes();
    int to = at + Math.min(end - at, max + 1);
    for (int i = at + looked; i < to; i++) {
      if (array[i] == wanted) {
        looked = i - at;
        return i;
      }
    }
    if (end - at > max) {
      throw die(tooBig);
    }
    looked = end - at;
    return NOT_YET;
    // exercise 2.8 end
  }

  /// Exercise 2.8: parses a line such as `*2\r\n` into `wordsLeft`, and moves `at` past it.
  private boolean readCount() {
    // exercise 2.8 begin: parse the argument count
    int lineEnd = endOfLine("too big mbulk count string");
    if (lineEnd == NOT_YET) {
      return false;
    }
    long count = numberInInput(at + 1, lineEnd);
    if (count > limits.countMax()) {
      throw die("invalid multibulk length");
    }
    if (limits.stranger() && count > RespLimits.STRANGER_COUNT_MAX) {
      throw die("unauthenticated multibulk length");
    }
    wordsLeft = (int) Math.max(count, 0);
    at = lineEnd + 2;
    return true;
    // exercise 2.8 end
  }

  /// Exercise 2.8: parses a line such as `$3\r\n` into `wordLength`, and moves `at` past it.
  private boolean readLength() {
    // exercise 2.8 begin: parse an argument's length
    int lineEnd = endOfLine("too big bulk count string");
    if (lineEnd == NOT_YET) {
      return false;
    }
    if (array[at] != '$') {
      throw die("expected '$', got '" + (char) (array[at] & 0xff) + "'");
    }
    long length = numberInInput(at + 1, lineEnd);
    if (length < 0 || length > limits.bulkMaxBytes()) {
      throw die("invalid bulk length");
    }
    if (limits.stranger() && length > RespLimits.STRANGER_BULK_MAX_BYTES) {
      throw die("unauthenticated bulk length");
    }
    wordLength = (int) length;
    at = lineEnd + 2;
    return true;
    // exercise 2.8 end
  }

  /// Exercise 2.8: parses a command such as `*2\r\n$3\r\nGET\r\n$1\r\nk\r\n`, resuming where the
  /// previous call stopped. Calls `words.add` for each argument and `words.locate` at the end.
  private boolean readArray(Words words) {
    // exercise 2.8 begin: parse or resume an array
    if (wordsLeft == 0 && !readCount()) {
      return false;
    }
    while (wordsLeft > 0) {
      if (wordLength == UNKNOWN && !readLength()) {
        return false;
      }
      int next = wordLength + 2;
      if (end - at < next) {
        return false;
      }
      words.add(at - start, wordLength);
      at += next;
      wordLength = UNKNOWN;
      wordsLeft--;
    }
    words.locate(array, start);
    return true;
    // exercise 2.8 end
  }

  /// Exercise 2.8, step 2: parses a line such as `GET k\n` with `InlineCommand.split`.
  private boolean readInline(Words words) {
    // exercise 2.8 begin: parse an inline command line
    int newline = find('\n', "too big inline request");
    if (newline == NOT_YET) {
      return false;
    }
    looked = 0;
    if (!InlineCommand.split(array, at, newline, words)) {
      throw die("unbalanced quotes in request");
    }
    at = newline + 1;
    return true;
    // exercise 2.8 end
  }

  // The rest is given.

  /// Returns the index of the line's `\r` once the byte after it has arrived, or else `NOT_YET`.
  private int endOfLine(String tooBig) {
    int found = find('\r', tooBig);
    if (found == NOT_YET || found + 1 == end) {
      return NOT_YET;
    }
    looked = 0;
    return found;
  }

  /// Use it as `throw die(message)`, which raises a protocol error and disables the reader.
  private ProtocolException die(String what) {
    return die(ProtocolException.of(what));
  }

  private ProtocolException die(ProtocolException reason) {
    return disableAfterError(reason);
  }

  @Override
  boolean readArrayOrInline(Words words) {
    return array[start] == '*' ? readArray(words) : readInline(words);
  }

  public RespReader(RespLimits limits) {
    super(limits);
  }
}
