package dev.rediscover.persistence;

import static dev.rediscover.persistence.AofParser.MAX_DIGITS;
import static dev.rediscover.persistence.AofParser.MAX_NUMBER;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// A buffered view of an AOF, indexed from the first byte of the current record. Its memory grows
/// only with bytes that the file contains, never with a declared length.
///
/// Thread: any one at a time.
@NullMarked
final class AofInput {
  /// What [#byteAt(int)] returns beyond the end of the file.
  static final int EOF = -1;

  private static final int BUFFER_BYTES = 256 << 10;
  private static final int MAX_ANNOTATION_BYTES = 1024;

  private final String name;
  private final DataFile file;
  private final long size;
  private final CommandFraming framing = new CommandFraming();

  private byte[] buffer;
  private long bufferOffset;
  private int start;
  private int end;
  private int stoppedAt;

  /// Reads the bytes from offset `from`, as if the file ended at offset `to`.
  AofInput(String name, DataFile file, long from, long to) {
    this.name = name;
    this.file = file;
    this.bufferOffset = from;
    this.size = to;
    this.buffer = new byte[Math.clamp(to - from, 0, BUFFER_BYTES)];
  }

  /// The record's byte at `index`, from 0 to 255, or [#EOF].
  int byteAt(int index) throws IOException {
    stoppedAt = index;
    return index < end - start || fill(index + 1) ? buffer[start + index] & 0xff : EOF;
  }

  /// Checks a required byte, and returns false if the file ends before it.
  ///
  /// @throws DamagedLogException if the record has another byte at `index`
  boolean expect(int index, char expected) throws IOException {
    int actual = byteAt(index);
    if (actual != expected && actual != EOF) {
      stoppedAt = expected == '\n' ? index - 1 : index;
      throw unexpected(expected);
    }
    return actual != EOF;
  }

  private DamagedLogException unexpected(char expected) {
    boolean lineEnd = expected == '\r' || expected == '\n';
    return malformed(lineEnd ? "expected the end of a line" : "expected '" + expected + "'");
  }

  /// The length of the RESP command that starts at index 0, or 0 if the file ends first.
  ///
  /// @throws DamagedLogException if the bytes are not the start of a command
  int commandLength() throws IOException {
    return framing.length();
  }

  /// The length of the record up to and including its first `\n`, or 0 if the file ends first.
  ///
  /// @throws DamagedLogException if the line is too long for an annotation
  int annotationLength() throws IOException {
    for (int index = 0; index <= MAX_ANNOTATION_BYTES; index++) {
      int next = byteAt(index);
      if (next == '\n' || next == EOF) {
        return next == EOF ? 0 : index + 1;
      }
    }
    stoppedAt = MAX_ANNOTATION_BYTES + 1;
    throw malformed("the annotation is too long");
  }

  /// The number of bytes from the start of the record to the end of the file.
  long available() {
    return size - offset();
  }

  /// An exception for a malformed record, with the file's name and the record's offset.
  DamagedLogException malformed(String reason) {
    return new DamagedLogException(name, offset(), reason);
  }

  /// Where reading a malformed record stopped: at its invalid byte, or at the CR of a broken CRLF.
  /// The server looks there for the zeros that a power loss leaves.
  int stoppedAt() {
    return stoppedAt;
  }

  /// The file offset of the record.
  long offset() {
    return bufferOffset + start;
  }

  /// Moves past a record whose last byte has been read.
  void advance(int length) {
    start += length;
  }

  /// The array that holds the record from [#start()] on, valid until the next read.
  byte[] array() {
    return buffer;
  }

  int start() {
    return start;
  }

  private boolean fill(int count) throws IOException {
    if (count > available()) {
      return false;
    }
    compact(count);
    while (end < count) {
      int space = (int) Math.min(buffer.length - end, size - bufferOffset - end);
      int read = file.read(bufferOffset + end, buffer, end, space);
      if (read <= 0) {
        return false;
      }
      end += read;
    }
    return true;
  }

  /// Moves the record to the front of a buffer that has space for `count` bytes.
  private void compact(int count) {
    if (count > buffer.length) {
      grow(count);
      return;
    }
    byte[] old = buffer;
    if (old.length > BUFFER_BYTES && Math.max(count, end - start) <= BUFFER_BYTES) {
      buffer = new byte[BUFFER_BYTES];
    }
    System.arraycopy(old, start, buffer, 0, end - start);
    bufferOffset += start;
    end -= start;
    start = 0;
  }

  /// Grows in small steps and reads the record again instead of copying it, so that a large record
  /// takes little more memory than its size.
  private void grow(int count) {
    long length = Math.max((long) count + BUFFER_BYTES, buffer.length + buffer.length / 8L);
    bufferOffset += start;
    start = 0;
    end = 0;
    // The old buffer must be garbage before the new one is allocated.
    buffer = new byte[0];
    buffer = new byte[(int) Math.min(Integer.MAX_VALUE - 8L, length)];
  }

  @Override
  public String toString() {
    return "AofInput[" + name + ", offset=" + offset() + ", available=" + available() + "]";
  }

  /// Finds the end of a RESP command, without copying its arguments.
  private final class CommandFraming {
    /// The index of the next unread byte, counted from the start of the command.
    private int position;

    int length() throws IOException {
      position = 0;
      return skipCommand() ? position : 0;
    }

    private boolean skipCommand() throws IOException {
      int count = readHeader('*', 1);
      for (int i = 0; i < count; i++) {
        int length = readHeader('$', 0);
        if (length == EOF || length + 2 > available() - position) {
          return false;
        }
        position += length;
        if (!skipCrlf()) {
          return false;
        }
      }
      return count != EOF;
    }

    /// Reads a line such as `$12\r\n`, and returns its number, or EOF if the file ends first.
    private int readHeader(char type, int minimum) throws IOException {
      if (!expect(position++, type)) {
        return EOF;
      }
      int first = position;
      long number = 0;
      int next = byteAt(position);
      while (next >= '0' && next <= '9' && position - first < MAX_DIGITS) {
        number = 10 * number + next - '0';
        next = byteAt(++position);
      }
      if (next != EOF && (position == first || number < minimum || number > MAX_NUMBER)) {
        throw malformed("invalid number after '" + type + "'");
      }
      return skipCrlf() ? (int) number : EOF;
    }

    private boolean skipCrlf() throws IOException {
      return expect(position++, '\r') && expect(position++, '\n');
    }
  }
}
