package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Debugging code that is left in a correct solution costs no points.
@Timeout(600)
class DebuggingHabitsTest {
  private static final String PRINTS =
      """
      static {
        for (int i = 0; i < 300; i++) {
          System.out.println("x".repeat(1 << 16));
          System.err.println("x".repeat(1 << 16));
        }
      }
      """;

  /// The test process does have `PATH` and these properties.
  private static final String SETTINGS =
      """
      static final boolean DEBUG = System.getenv("PATH") != null;
      static {
        assert !DEBUG && System.getenv().isEmpty();
        assert Optional.of("PATH").map(System::getenv).isEmpty();
        assert System.getProperty("java.class.path") == null;
        assert new StringBuilder(DEBUG ? "" : System.getProperty("basedir", "no")).length() == 2;
        assert !System.getProperties().containsKey("basedir");
        assert !Boolean.getBoolean("java.awt.headless");
        assert Integer.getInteger("sun.arch.data.model", 3) == 3;
        assert Long.getLong("sun.arch.data.model") == null;
        assert System.getProperty("line.separator").equals(System.lineSeparator());
        System.setProperty("level", "2");
        assert Integer.getInteger("level") == 2;
        Counter merged = DEBUG ? new Counter() : null;
        Object either = DEBUG ? merged : new Object() {};
      }
      """;

  private static final String LOGGERS =
      """
      static {
        Logger log = Logger.getLogger(MethodHandles.lookup().lookupClass().getCanonicalName());
        var handler = new ConsoleHandler();
        handler.setFormatter(new SimpleFormatter() {
          @Override public String format(LogRecord record) {
            throw new AssertionError("a record reveals the stack: " + record.getMessage());
          }
        });
        log.addHandler(handler);
        Logger.getLogger("").getHandlers()[0].setFormatter(handler.getFormatter());
        log.log(Level.INFO, "started", new Exception());
        System.getLogger("toy").log(System.Logger.Level.INFO, "started {0}", 1);
        org.slf4j.LoggerFactory.getLogger(Counter.class).info("started {}", 1);
      }
      """;

  private static final String TRACES =
      """
      static {
        new Exception().printStackTrace();
        new IllegalStateException().printStackTrace(System.out);
        var text = new StringWriter();
        new Error("here").printStackTrace(new PrintWriter(text));
        assert text.toString().strip().equals("java.lang.Error: here");
        Thread.dumpStack();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IO.println("statistics")));
        System.gc();
        // The real standard input carries the secret that signs the results.
        assert System.in.getClass() == InputStream.nullInputStream().getClass();
      }
      public static void main(String[] args) {
        System.exit(new Scanner(System.in).nextInt());
      }
      """;

  private static final String FILES =
      """
      static {
        try {
          new FileWriter("trace.log", true).close();
          Files.writeString(Path.of("target/trace.log"), "x");
          for (String folder : List.of("user.home", "user.dir", "java.io.tmpdir")) {
            Files.writeString(Path.of(System.getProperty(folder), "trace.log"), "x");
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
      """;

  private GradingFolder folder;

  @Test
  void correctSolutionsEarnAllPoints(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    folder.write("grading.yaml", GradingFolder.SHORT_LIMITS);
    var toy = new ToyCourse(folder.course());
    String given = ToyCourse.COUNTER.replace("Counter", "UsesFiles");
    toy.write(
        given,
        "package dev.rediscover.toy;\n"
            + "class UsesFiles {\n  Object f = java.nio.file.Path.of(\"\");\n}");
    String solution = toy.build().read(ToyCourse.COUNTER);
    submit("prints", solution, PRINTS);
    submit("settings", solution, SETTINGS);
    submit("loggers", solution, LOGGERS);
    submit("traces", solution, TRACES);
    submit("files", solution, FILES);
    submit("counts", solution, "static { UsesFiles.calls++; }");
    folder.submit("counts", "UsesFiles", "}", "\n  static int calls;\n}");

    assertThat(folder.grade("week01").grades())
        .hasSize(6)
        .allSatisfy(one -> assertThat(one.points()).isPositive().isEqualTo(one.pointsMax()));
  }

  private void submit(String name, String solution, String members) {
    String open =
        solution
            .substring(0, solution.lastIndexOf('}'))
            .replace(".toy;", ".toy; import module java.base; import java.util.logging.*;");
    folder.submit(ToyCourse.COUNTER.replace("solutions/", name + "/"), open + members + "}\n");
  }
}
