package dev.rediscover.lessons.board;

import dev.rediscover.lessons.limits.TestOutput;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints during a test run, and keeps the first failure report in view.
///
/// Thread: any may call [#progress]; the listener guards the other methods.
@NullMarked
public final class RunScreen {
  private final PrintStream out;
  private final ScreenSize size = ScreenSize.ofThisRun();
  private final AtomicInteger rowsBelowReport = new AtomicInteger();
  private final AtomicBoolean hasProgressBelowReport = new AtomicBoolean();
  private @Nullable TestOutput output;
  private volatile @Nullable CheckResult reported;

  /// Tracks the report if the tests' output is not limited.
  private @Nullable FirstFailure unlimited;

  public RunScreen() {
    TestOutput.restoreStreams();
    out = System.out;
  }

  /// Shows only an excerpt of what the tests print from now on.
  public void limitOutput(RunResult run) {
    output = new TestOutput(run.folder(), run.module(), this::println);
  }

  /// Names the test whose output follows.
  public void began(String test) {
    if (output != null) {
      output.began(test);
    }
  }

  /// Says that a check is still running. Only one such row follows a report.
  public void progress(String line) {
    if (!hasReport()) {
      println(line);
    } else if (!hasProgressBelowReport.getAndSet(true)) {
      println(line.substring(0, Math.min(line.length(), size.columns())));
    }
  }

  public boolean hasReport() {
    return reported != null;
  }

  /// Prints the report of the first failure.
  public void report(CheckResult check, String text) {
    if (output == null) {
      unlimited = new FirstFailure(check, text);
    } else {
      output.beforeReport();
      print(text);
    }
    reported = check;
  }

  /// Ends the tests' output, and returns the check whose report is in view.
  public Optional<CheckResult> finish() {
    if (output != null) {
      output.finish();
    }
    return unlimited == null ? Optional.ofNullable(reported) : unlimited.finish();
  }

  public int rowsBelowReport() {
    return rowsBelowReport.get();
  }

  /// Prints text regardless of the limit.
  public void print(String text) {
    out.print(text);
    out.flush();
  }

  private void println(String line) {
    if (hasReport()) {
      rowsBelowReport.addAndGet(size.height(line));
    }
    out.println(line);
  }
}
