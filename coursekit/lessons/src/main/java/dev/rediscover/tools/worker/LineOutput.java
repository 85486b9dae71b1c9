package dev.rediscover.tools.worker;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Splits UTF-8 output into lines.
@NullMarked
final class LineOutput extends OutputStream {
  /// Longer lines are split, so that printing in an endless loop does not fill the heap.
  private static final int LINE_MAX = 1 << 16;

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> lines;

  LineOutput(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public synchronized void write(int b) {
    boolean continuesCharacter = (b & 0xC0) == 0x80;
    if (b == '\n' || (line.size() >= LINE_MAX && !continuesCharacter)) {
      endLine();
    }
    if (b != '\n' && b != '\r') {
      line.write(b);
    }
  }

  /// Passes on an unfinished last line.
  @Override
  public synchronized void close() {
    if (line.size() > 0) {
      endLine();
    }
  }

  private void endLine() {
    lines.accept(line.toString(StandardCharsets.UTF_8));
    line.reset();
  }
}
