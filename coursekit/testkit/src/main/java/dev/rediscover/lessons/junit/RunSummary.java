package dev.rediscover.lessons.junit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Prints the failures and the totals of a test JVM whose output Maven sends to files, as in `mvn
/// verify`. JUnit loads it as a service.
///
/// Thread: any; the methods that count hold the lock.
@NullMarked
public final class RunSummary implements LauncherSessionListener, TestExecutionListener {
  /// The tests of the course's tools open sessions of their own, which do not count.
  private static final AtomicInteger OPEN_SESSIONS = new AtomicInteger();

  private final List<String> failures = new ArrayList<>();
  private final Map<String, Integer> skippedByReason = new TreeMap<>();
  private int passed;

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (OPEN_SESSIONS.getAndIncrement() == 0 && Boolean.getBoolean("rediscover.summary")) {
      session.getLauncher().registerTestExecutionListeners(this);
    }
  }

  @Override
  public void launcherSessionClosed(LauncherSession session) {
    OPEN_SESSIONS.decrementAndGet();
    // Surefire redirects System.err, but passes on what is written to the stream itself.
    var console =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, System.err.charset());
    lines(System.getProperty("rediscover.module", "")).forEach(console::println);
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    skippedByReason.merge(firstLine(reason), 1, Integer::sum);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
      case ABORTED ->
          executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse(""));
      case FAILED ->
          failures.add(
              name(test) + ": " + firstLine(result.getThrowable().map(String::valueOf).orElse("")));
    }
  }

  /// Empty if this JVM has run no test.
  synchronized List<String> lines(String module) {
    int skipped = skippedByReason.values().stream().reduce(0, Integer::sum);
    if (passed + failures.size() + skipped == 0) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add(
        module
            + ": "
            + passed
            + " passed, "
            + failures.size()
            + " failed, "
            + skipped
            + " skipped");
    skippedByReason.forEach((reason, count) -> lines.add("  skipped " + count + ": " + reason));
    failures.forEach(failure -> lines.add("  failed: " + failure));
    return List.copyOf(lines);
  }

  private static String name(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource source
        ? source.getJavaClass().getSimpleName() + "#" + source.getMethodName()
        : test.getDisplayName();
  }

  private static String firstLine(String text) {
    return text.replaceFirst("^Assumption failed: ", "").strip().lines().findFirst().orElse("");
  }
}
