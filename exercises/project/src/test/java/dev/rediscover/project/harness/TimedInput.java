package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/// A socket's input with one deadline for a whole reply, however it is split. It counts the bytes
/// that were consumed and keeps the first ones of the current reply for the failure screen.
final class TimedInput extends InputStream {
  private final Socket socket;
  private final byte[] buffer = new byte[8192];
  private final StringBuilder seen = new StringBuilder();
  private int position;
  private int end;
  private WaitLimit wait = WaitLimit.of(Duration.ZERO);
  private long consumed;

  TimedInput(Socket socket) {
    this.socket = socket;
  }

  void begin(Duration limit) {
    wait = WaitLimit.of(limit);
    seen.setLength(0);
  }

  long consumed() {
    return consumed;
  }

  /// The start of the current reply, including bytes that have arrived but were not parsed.
  String seen() {
    return seen + new String(buffer, position, Math.min(end - position, 60), ISO_8859_1);
  }

  /// The next byte without consuming it, or -1 at the end of the stream.
  int peek() throws IOException {
    if (position == end) {
      if (wait.isOver()) {
        throw new SocketTimeoutException();
      }
      int count =
          wait.retry(millis -> {
            socket.setSoTimeout(millis);
            return socket.getInputStream().read(buffer);
          });
      position = 0;
      end = Math.max(0, count);
    }
    return position == end ? -1 : buffer[position] & 0xFF;
  }

  void skipNewlines() throws IOException {
    while (peek() == '\n') {
      advance(1);
      seen.setLength(0);
    }
  }

  @Override
  public int read() throws IOException {
    int next = peek();
    if (next >= 0) {
      advance(1);
    }
    return next;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0 || peek() < 0) {
      return length == 0 ? 0 : -1;
    }
    int count = Math.min(length, end - position);
    System.arraycopy(buffer, position, into, offset, count);
    advance(count);
    return count;
  }

  private void advance(int count) {
    for (int i = 0; i < count && seen.length() < 40; i++) {
      seen.append((char) (buffer[position + i] & 0xFF));
    }
    position += count;
    consumed += count;
  }
}
