package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.NotJudged;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageFailure;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/// Runs the checks of the stages against any server, outside JUnit's engine and several at a time.
final class Checks {
  static final Duration LIMIT = Duration.ofSeconds(30);

  /// The limit that the pages state. A slow server proves nothing under a longer one.
  static final Duration LEARNER_LIMIT = Duration.ofSeconds(10);

  /// Whether to run the proofs that take too long for every change, as `.ci/run --all` does.
  static final boolean LONG_PROOFS = "true".equals(System.getenv("LONG_PROOFS"));

  private static final MemoryCompiler COMPILER = new MemoryCompiler();

  /// One test method of a stage.
  record Check(String stage, Method method) {
    int week() {
      return stage.charAt(1) - '0';
    }

    /// Returns the failure, or nothing if the check passes.
    ///
    /// @throws TestAbortedException if the check is [NotJudged], or skipped outside CI
    Optional<StageFailure> run(StageRun run) throws ReflectiveOperationException {
      Constructor<?> constructor = method.getDeclaringClass().getDeclaredConstructor();
      constructor.setAccessible(true);
      method.setAccessible(true);
      Stage instance = (Stage) constructor.newInstance();
      instance.begin(run, method.getName());
      try {
        try {
          method.invoke(instance);
        } finally {
          instance.end();
        }
      } catch (StageFailure failure) {
        return Optional.of(failure);
      } catch (InvocationTargetException e) {
        return switch (e.getCause()) {
          case StageFailure failure -> Optional.of(failure);
          case NotJudged busy -> throw busy;
          case TestAbortedException skip -> {
            String message = this + " was skipped: " + skip.getMessage();
            assumeTrue("true".equals(System.getenv("CI")), message);
            throw new AssertionError(message, e);
          }
          default -> throw e;
        };
      }
      return Optional.empty();
    }

    @Override
    public String toString() {
      return stage + " " + method.getName();
    }
  }

  private Checks() {}

  /// All checks of the black-box stages, in the order in which a learner meets them.
  static List<Check> all() throws IOException, ClassNotFoundException {
    Path directory =
        ServerCommand.repository()
            .resolve("exercises/project/src/test/java/dev/rediscover/project/stages");
    var checks = new ArrayList<Check>();
    for (Path file : FileBytes.list(directory)) {
      String source = Files.readString(file);
      String name = file.getFileName().toString().replace(".java", "");
      Class<?> type = Class.forName("dev.rediscover.project.stages." + name);
      Stream.of(type.getDeclaredMethods())
          .filter(method ->
              Stage.class.isAssignableFrom(type) && method.isAnnotationPresent(Test.class))
          .sorted(Comparator.comparingInt(method -> source.indexOf(method.getName())))
          .forEach(
              method -> checks.add(new Check(type.getAnnotation(Exercise.class).value(), method)));
    }
    checks.sort(Comparator.comparing(Check::stage));
    return checks;
  }

  static StageRun newRun(ServerCommand command, Duration limit) {
    return new StageRun(command, Long.getLong("seed", 1), limit, Duration.ofMinutes(2));
  }

  /// Runs all of the checks. If one is skipped and none fails, the calling test is skipped too.
  static void expectPass(ServerCommand command, List<Check> checks)
      throws ReflectiveOperationException {
    expectPass(LIMIT, command, checks);
  }

  static void expectPass(Duration limit, ServerCommand command, List<Check> checks)
      throws ReflectiveOperationException {
    assertThat(checks).isNotEmpty();
    var failures = new ArrayList<String>();
    var skips = new ArrayList<String>();
    try (StageRun run = newRun(command, limit)) {
      for (Check check : checks) {
        try {
          check.run(run).ifPresent(failure -> failures.add(check + failure.getMessage()));
        } catch (TestAbortedException skip) {
          skips.add(skip.getMessage());
        }
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(String.join("\n\n", failures));
    } else if (!skips.isEmpty()) {
      throw new TestAbortedException(String.join("\n", skips));
    }
  }

  /// One test for the optional stages, as "week 9", and one for each week that applies to a
  /// complete Redis server. Week 5 does not because Redis has no proxy mode, and week 8 does not
  /// because the Raft mode of Rediscover has other flags.
  static Stream<DynamicTest> expectPassOfRedisWeeks(ServerCommand server)
      throws IOException, ClassNotFoundException {
    var jobs = new TreeMap<String, Callable<?>>();
    all().stream()
        .filter(check -> check.week() != 5 && check.week() != 8)
        .collect(Collectors.groupingBy(Check::week))
        .forEach((week, checks) ->
            jobs.put(
                "week " + week,
                () -> {
                  expectPass(server, checks);
                  return null;
                }));
    return inParallel(3, jobs);
  }

  /// Compiles the sources into a directory, and returns the command that runs them. They replace
  /// classes of the reference if `overReference` is set, and stand alone otherwise.
  static synchronized ServerCommand build(SourceTree tree, boolean overReference, Path directory)
      throws IOException {
    var classPath = new ArrayList<>(MemoryCompiler.ownClasspath());
    classPath.removeIf(entry -> !overReference && entry.isDirectory());
    MemoryCompiler.Compiled compiled = COMPILER.compile(tree.byPath(), List.copyOf(classPath));
    assertThat(compiled.error()).as("compiler errors").isEmpty();
    MemoryCompiler.write(compiled.classes(), directory);
    classPath.addFirst(directory.toFile());
    String joined =
        classPath.stream().map(File::toString).collect(Collectors.joining(File.pathSeparator));
    return ServerCommand.java(ServerCommand.QUICK_JVM, joined);
  }

  /// Starts the jobs, several at a time because they mostly wait, and returns a test for each.
  static Stream<DynamicTest> inParallel(int threads, Map<String, Callable<?>> jobs) {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    var tests = new ArrayList<DynamicTest>();
    jobs.forEach((name, job) -> {
      if (name.matches(System.getProperty("only", "") + ".*")) {
        Future<?> result = pool.submit(job);
        tests.add(dynamicTest(name, () -> await(result)));
      }
    });
    pool.shutdown();
    return tests.stream();
  }

  private static void await(Future<?> result) throws Throwable {
    try {
      result.get();
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }
}
