package dev.rediscover.workshop.pit;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.AuthorOptions;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.LincheckUse;
import dev.rediscover.tools.worker.WorkerPool;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.config.Services;
import org.pitest.mutationtest.config.ServicesFromClassLoader;
import org.pitest.mutationtest.tooling.EntryPoint;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.util.Verbosity;

/// Lets PIT change what learners write, in the reference of one week, and prints what no test noticed.
///
/// Left out are the tests that PIT's own changes of the byte code would disturb (Lincheck's), and those
/// that need a real Redis: a process that PIT ends would leave it running.
public final class ChangeAll {
  /// Beside the time that a test takes without a change, in milliseconds; then it counts as endless.
  private static final long PATIENCE_MILLIS = 15_000;

  private static final float PATIENCE_FACTOR = 3;

  /// PIT notes each line that runs, so a test of millions of calls takes minutes. It's left out then.
  private static final int TEST_SECONDS = 60;

  /// What people answer to questions is not code that anything is built on.
  private static final List<String> QUESTIONS =
      List.of("dev.rediscover.prediction.*", "dev.rediscover.hunt.*");

  private ChangeAll() {}

  /// Takes the [AuthorOptions.Pit].
  public static void main(String[] args) {
    try {
      run(Arguments.parse(new AuthorOptions.Pit(), args));
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
    }
  }

  private static void run(AuthorOptions.Pit asked) {
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Course course = Course.at(Arguments.root());
    CourseModule module = course.only(asked.module).modules().getFirst();
    var lines = new ExerciseLines(module);
    var tally = new Tally(lines, course.root().resolve("coursekit/workshop/survivors.md"), out);
    Services services = with(List.of(lines, tally));
    Map<String, String> withoutRedis = Map.of("PATH", "", "CI", "");
    try (var bench = new Workbench(course, 1, 1)) {
      ReportOptions options = options(course, module, bench.job(module), asked);
      new EntryPoint()
          .execute(
              module.solutionHome().toFile(), options, new PluginServices(services), withoutRedis)
          .getError()
          .ifPresent(error -> {
            throw new IllegalStateException(error);
          });
    }
    tally.print(module.key());
    // PIT leaves threads behind.
    System.exit(0);
  }

  private static ReportOptions options(
      Course course, CourseModule module, Job job, AuthorOptions.Pit asked) {
    var classpath = new ArrayList<String>();
    job.classpath().forEach(path -> classpath.add(path.toString()));
    classpath.addAll(WorkerPool.libraries(course.root()));
    List<String> classes = asked.classes;
    var options = new ReportOptions();
    options.setClassPathElements(classpath);
    options.setCodePaths(List.of(module.classes().toString()));
    options.setTargetClasses(classes);
    options.setExcludedClasses(QUESTIONS);
    options.setTargetTests(
        List.of(name -> isBeside(name, classes) && !LincheckUse.by(name, job.testClasses())));
    options.setExcludedTestClasses(List.of(name -> isBeside(name, QUESTIONS)));
    options.setSkipFailingTests(true);
    options.setSourceDirs(List.of(module.solutionMain().resolve("java")));
    options.setReportDir(course.root().resolve("coursekit/workshop/target/course/pit").toString());
    options.addOutputFormats(List.of(Tally.NAME));
    options.setGroupConfig(new TestGroupConfig());
    options.setNumberOfThreads(asked.workers.count());
    options.setTimeoutConstant(PATIENCE_MILLIS);
    options.setTimeoutFactor(PATIENCE_FACTOR);
    options.setVerbosity(Verbosity.QUIET);
    options.addChildJVMArgs(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx1g",
            "--enable-native-access=ALL-UNNAMED",
            "-Dbasedir=" + module.solutionHome(),
            "-Drediscover.board=off",
            "-Drediscover.waitLimit=3",
            "-Djqwik.database=",
            "-Djunit.jupiter.execution.timeout.default=" + TEST_SECONDS + "s",
            "-Dseeds=" + asked.seeds));
    return options;
  }

  /// True if a test is in the package of a class that is changed, or below it.
  private static boolean isBeside(String test, List<String> classes) {
    return classes.stream()
        .anyMatch(name -> test.startsWith(name.substring(0, name.lastIndexOf('.') + 1)));
  }

  /// PIT's own parts, and ours.
  private static Services with(List<Object> ours) {
    var found = new ServicesFromClassLoader(ChangeAll.class.getClassLoader());
    return new Services() {
      @Override
      public <S> Collection<S> load(Class<S> type) {
        var all = new ArrayList<S>(found.load(type));
        ours.stream().filter(type::isInstance).map(type::cast).forEach(all::add);
        return all;
      }
    };
  }
}
