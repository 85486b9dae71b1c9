package dev.rediscover.grader.grade;

import java.io.PrintStream;
import java.util.Locale;

/// Shows how far the grader is: a bar that moves on a terminal, a line for each submission elsewhere.
///
/// Thread: any.
final class Progress {
  private static final int WIDTH = 30;

  private final PrintStream out;
  private final boolean isTerminal;
  private final int all;
  private long start = System.nanoTime();
  private int done;
  private int known;

  /// @param all how many submissions there are
  Progress(PrintStream out, boolean isTerminal, int all) {
    this.out = out;
    this.isTerminal = isTerminal;
    this.all = all;
  }

  /// A step of a module begins.
  synchronized void says(String what) {
    out.println(isTerminal ? "\r" + " ".repeat(78) + "\r" + what : what);
  }

  /// The first submission that isn't known yet begins: from here on time tells how much is left.
  synchronized void begins() {
    start = System.nanoTime();
  }

  /// A submission is done.
  ///
  /// @param wasKnown true if an earlier run had judged it
  synchronized void done(String name, boolean wasKnown) {
    done++;
    known += wasKnown ? 1 : 0;
    int full = WIDTH * done / all;
    String bar = "#".repeat(full) + "-".repeat(WIDTH - full);
    step(String.format(Locale.ROOT, "[%s] %d of %d  %s%s", bar, done, all, left(), shown(name)));
  }

  /// Shows a line that the next one replaces on a terminal.
  synchronized void step(String line) {
    if (isTerminal && done < all) {
      out.printf(Locale.ROOT, "\r%-78.78s", line).flush();
    } else {
      says(line);
    }
  }

  private static String shown(String name) {
    return name.length() > 20 ? name.substring(0, 19) + "…" : name;
  }

  private String left() {
    int judged = done - known;
    if (judged == 0 || done == all) {
      return "";
    }
    double seconds = (System.nanoTime() - start) / 1e9 / judged * (all - done);
    return seconds < 90
        ? String.format(Locale.ROOT, "%.0f s left  ", seconds)
        : String.format(Locale.ROOT, "%.0f min left  ", seconds / 60);
  }
}
