package dev.rediscover.storage;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import org.jspecify.annotations.NullMarked;

/// Finds where the commands of a stream end. Unlike a [RespReader], it keeps no more than the
/// first bytes of a command.
///
/// Thread: engine.
@NullMarked
public final class CommandScanner {
  /// The command that has just ended.
  public enum Found {
    /// The input ends before the next command does.
    NOTHING,
    MULTI,
    EXEC,
    COMMAND
  }

  private static final int SHORT_BYTES = 32;

  private final RespReader reader = new RespReader(ReplayLimits.RESP);
  private final Words words = new Words();
  private final byte[] head = new byte[SHORT_BYTES];
  private final byte[] line = new byte[SHORT_BYTES];
  private long length;
  private int lineLength;
  private long argumentsLeft;

  /// The bytes that are left of an argument and its CRLF.
  private long skipped;

  private boolean hasText;

  CommandScanner() {}

  /// Advances `input` to the end of the next command, or to its own end.
  ///
  /// @throws IllegalArgumentException if a count or a length is malformed
  Found scan(Slice input) {
    byte[] bytes = input.array();
    int at = input.offset();
    int end = at + input.length();
    Found found = Found.NOTHING;
    while (at < end && found == Found.NOTHING) {
      int step = Math.clamp(skipped, 1, end - at);
      for (int i = 0; i < step && length + i < SHORT_BYTES; i++) {
        head[(int) length + i] = bytes[at + i];
      }
      length += step;
      if (skipped > 0 ? endsWithArgument(step) : endsWithLine(bytes[at])) {
        found = finish();
      }
      at += step;
    }
    input.set(bytes, at, end - at);
    return found;
  }

  private boolean endsWithArgument(int step) {
    skipped -= step;
    return skipped == 0 && --argumentsLeft == 0;
  }

  private boolean endsWithLine(byte next) {
    if (head[0] != '*') {
      hasText |= !Character.isWhitespace(next);
      return next == '\n';
    }
    if (next != '\n') {
      require(lineLength < line.length);
      line[lineLength++] = next;
      return false;
    }
    require(lineLength > 2 && line[lineLength - 1] == '\r');
    long number = Numbers.parseLong(Slice.of(line, 1, lineLength - 2)).orElse(Long.MAX_VALUE);
    lineLength = 0;
    if (argumentsLeft > 0) {
      require(line[0] == '$' && number >= 0 && number <= ReplayLimits.RESP.bulkMaxBytes());
      skipped = number + 2;
      return false;
    }
    require(number <= ReplayLimits.RESP.countMax());
    hasText = number > 0;
    argumentsLeft = Math.max(number, 0);
    return !hasText;
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException("invalid multibulk or bulk length");
    }
  }

  private Found finish() {
    Found found = hasText ? Found.COMMAND : Found.NOTHING;
    if (length <= SHORT_BYTES) {
      reader.feed(head, 0, (int) length);
      if (reader.next(words) && words.word(0).equalsIgnoreCase("MULTI")) {
        found = Found.MULTI;
      } else if (words.count() > 0 && words.word(0).equalsIgnoreCase("EXEC")) {
        found = Found.EXEC;
      }
      reader.release();
    }
    length = 0;
    hasText = false;
    return found;
  }
}
