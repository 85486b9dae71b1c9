package dev.rediscover.lessons.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Redirects `System.out` and `System.err` to an [OutputExcerpt] while a learner's tests run.
@NullMarked
public final class TestOutput {
  private static final AtomicReference<@Nullable TestOutput> FINISHED = new AtomicReference<>();

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final OutputExcerpt excerpt;
  private final PrintStream redirected;

  /// Starts to redirect.
  ///
  /// @param name the module's path in the repository
  /// @param screen receives the lines to show
  public TestOutput(Path module, String name, Consumer<String> screen) {
    String file = "target/" + System.getProperty("rediscover.failures.prefix", "") + "output.txt";
    excerpt = new OutputExcerpt(new OutputFile(module.resolve(file), name + "/" + file), screen);
    redirected = new PrintStream(excerpt, false, UTF_8);
    System.setOut(redirected);
    System.setErr(redirected);
  }

  /// Attributes further output to a test.
  public void began(String test) {
    excerpt.began(test);
  }

  /// Shows the pending output, because a failure report follows.
  public void beforeReport() {
    excerpt.beforeReport();
  }

  /// Shows the pending output. After a flood the streams stay muted, because the thread that caused
  /// it may still be printing.
  public void finish() {
    FINISHED.set(this);
    if (excerpt.finish()) {
      restoreStreams();
    }
  }

  /// Restores the streams that an earlier run in this JVM has left muted.
  public static void restoreStreams() {
    TestOutput last = FINISHED.getAndSet(null);
    if (last != null && System.out.equals(last.redirected)) {
      System.setOut(last.out);
      System.setErr(last.err);
    }
  }
}
