package dev.rediscover.persistence;

import static dev.rediscover.persistence.AofParser.MAX_DIGITS;
import static dev.rediscover.persistence.AofParser.MAX_NUMBER;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Finds the end of a RESP command in an AOF, without copying its arguments.
///
/// Thread: any one at a time.
@NullMarked
final class CommandFraming {
  private final AofInput input;

  /// The index of the next unread byte, counted from the start of the command.
  private int position;

  CommandFraming(AofInput input) {
    this.input = input;
  }

  /// See [AofInput#commandLength()].
  int length() throws IOException {
    position = 0;
    return skipCommand() ? position : 0;
  }

  private boolean skipCommand() throws IOException {
    int count = readHeader('*', 1);
    for (int i = 0; i < count; i++) {
      int length = readHeader('$', 0);
      if (length == AofInput.EOF || length + 2 > input.available() - position) {
        return false;
      }
      position += length;
      if (!skipCrlf()) {
        return false;
      }
    }
    return count != AofInput.EOF;
  }

  /// Reads a line such as `$12\r\n`, and returns its number, or EOF if the file ends first.
  private int readHeader(char type, int minimum) throws IOException {
    if (!input.expect(position++, type)) {
      return AofInput.EOF;
    }
    int first = position;
    long number = 0;
    int next = input.byteAt(position);
    while (next >= '0' && next <= '9' && position - first < MAX_DIGITS) {
      number = 10 * number + next - '0';
      next = input.byteAt(++position);
    }
    if (next != AofInput.EOF && (position == first || number < minimum || number > MAX_NUMBER)) {
      throw input.malformed("invalid number after '" + type + "'");
    }
    return skipCrlf() ? (int) number : AofInput.EOF;
  }

  private boolean skipCrlf() throws IOException {
    return input.expect(position++, '\r') && input.expect(position++, '\n');
  }
}
