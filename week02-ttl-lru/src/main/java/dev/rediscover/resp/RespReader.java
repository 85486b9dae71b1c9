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
    throw new UnsupportedOperationException("exercise 2.8: search the input for the byte");
  }

  /// Exercise 2.8: parses a line such as `*2\r\n` into `wordsLeft`, and moves `at` past it.
  private boolean readCount() {
    throw new UnsupportedOperationException("exercise 2.8: parse the argument count");
  }

  /// Exercise 2.8: parses a line such as `$3\r\n` into `wordLength`, and moves `at` past it.
  private boolean readLength() {
    throw new UnsupportedOperationException("exercise 2.8: parse an argument's length");
  }

  /// Exercise 2.8: parses a command such as `*2\r\n$3\r\nGET\r\n$1\r\nk\r\n`, resuming where the
  /// previous call stopped. Calls `words.add` for each argument and `words.locate` at the end.
  private boolean readArray(Words words) {
    throw new UnsupportedOperationException("exercise 2.8: parse or resume an array");
  }

  /// Exercise 2.8, step 2: parses a line such as `GET k\n` with `InlineCommand.split`.
  private boolean readInline(Words words) {
    throw new UnsupportedOperationException("exercise 2.8: parse an inline command line");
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
