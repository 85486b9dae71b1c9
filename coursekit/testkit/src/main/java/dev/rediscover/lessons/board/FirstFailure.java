package dev.rediscover.lessons.board;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// A failure that was printed while the tests were still running. It counts the lines that follow,
/// so that the board repeats the failure only if other output has pushed it out of view.
@NullMarked
public final class FirstFailure {
  private static final int LINES_BELOW_MAX = 10;

  private final CheckResult check;
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final AtomicInteger linesBelow = new AtomicInteger();

  /// Prints the screen of a check, and starts to count.
  public FirstFailure(CheckResult check, String screen) {
    this.check = check;
    out.print(screen);
    out.flush();
    System.setOut(counting(out));
    System.setErr(counting(err));
  }

  /// Stops counting, and returns the check if its screen is still in view.
  public Optional<CheckResult> finish() {
    System.setOut(out);
    System.setErr(err);
    return linesBelow.get() <= LINES_BELOW_MAX ? Optional.of(check) : Optional.empty();
  }

  private PrintStream counting(PrintStream target) {
    var counter =
        new OutputStream() {
          @Override
          public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            for (int at = offset; at < offset + length; at++) {
              if (bytes[at] == '\n') {
                linesBelow.incrementAndGet();
              }
            }
            target.write(bytes, offset, length);
          }

          @Override
          public void flush() {
            target.flush();
          }
        };
    return new PrintStream(counter, true, target.charset());
  }
}
