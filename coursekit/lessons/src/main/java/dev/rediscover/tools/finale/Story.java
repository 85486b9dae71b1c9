package dev.rediscover.tools.finale;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Prints one line for each fault: what is done to the group, and later how the group responded.
///
/// Thread: one.
@NullMarked
final class Story {
  private final PrintStream out;
  private long start;
  private int faults;
  private boolean isLineOpen;

  Story(PrintStream out) {
    this.out = out;
  }

  void begin(String page) {
    start = System.nanoTime();
    out.println("Five clients read and write. Watch the group at " + page);
    out.println();
  }

  void fault(String action) {
    Duration time = Duration.ofNanos(System.nanoTime() - start);
    out.printf(Locale.ROOT, "  %d:%02d  %-38s ", time.toMinutes(), time.toSecondsPart(), action);
    out.flush();
    faults++;
    isLineOpen = true;
  }

  void response(String text) {
    out.println(text);
    isLineOpen = false;
  }

  /// Ends the line of a fault that had no effect, and so does not count.
  void missed() {
    faults--;
    response("missed: the leader had changed");
  }

  int faults() {
    return faults;
  }

  void end() {
    if (isLineOpen) {
      response("");
    }
    out.println();
  }
}
