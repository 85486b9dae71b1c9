package dev.rediscover.lessons.blame;

import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.runner.PomSettings;
import dev.rediscover.lessons.runner.TestPicker;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.lessons.worker.JavaCommand;
import dev.rediscover.lessons.worker.Job;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.worker.WorkerFailed;
import dev.rediscover.lessons.worker.WorkerProcess;
import dev.rediscover.lessons.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The jobs of [Blame]: the tests of a module, with other classes in the place of a layer. Nothing of
/// the module is compiled again, and each job has a worker process of its own.
public final class Trials {
  /// When the worker is killed, if a test's own time limit has not ended it.
  private static final int KILL_SECONDS = 300;

  /// How long a search goes on once it has found something.
  private static final long SEARCH_NANOS = 20_000_000_000L;

  private final Path module;
  private final List<Path> classPath;
  private final PomSettings settings;
  private final Path scratch;
  private final Set<String> searched = new HashSet<>();

  /// What a test may take here, in seconds: it took less when it passed.
  private int testSeconds = 10;

  /// @param module the folder in which the tests run
  /// @param classPath its test classes first, then its classes and what it stands on
  /// @param settings the JVM's; they may set another limit
  /// @param scratch a folder for temporary files
  Trials(Path module, List<Path> classPath, PomSettings settings, Path scratch) {
    this.module = module;
    this.classPath = classPath;
    this.settings = settings;
    this.scratch = scratch;
  }

  /// Runs the tests of an exercise up to the first failure, with a jar before the module's classes.
  public static List<TestResult> untilFailure(
      Workspace workspace, Path jar, String exercise, Path scratch) {
    return untilFailure(workspace, jar, exercise, scratch, _ -> {});
  }

  /// The same, but `onResult` also receives each result as soon as it is known.
  public static List<TestResult> untilFailure(
      Workspace workspace, Path jar, String exercise, Path scratch, Consumer<TestResult> onResult) {
    var path = new ArrayList<>(workspace.classPath());
    path.add(1, jar);
    var trials = new Trials(workspace.module(), path, new PomSettings(workspace), scratch);
    // These tests have not passed before, so they get the board's time limit.
    trials.testSeconds = 30;
    Predicate<TestResult> isEnough =
        result -> {
          onResult.accept(result);
          return result.isRed();
        };
    return trials.run(TestPicker.pick(path.getFirst(), ""), exercise, Map.of(), isEnough);
  }

  /// Whether a test failed for another reason than an exercise that is still to do.
  static boolean isFailure(TestResult result) {
    return result.isRed() && result.verdict() != TestResult.Verdict.NOT_DONE;
  }

  /// Whether any of the tests is a failure with some folders of classes replaced.
  boolean anyFails(List<String> tests, Map<Path, List<Path>> replaced) {
    return run(tests, "", replaced, Trials::isFailure).stream().anyMatch(Trials::isFailure);
  }

  /// Runs the tests that match a pattern.
  List<TestResult> matching(String pattern) {
    return run(TestPicker.pick(classPath.getFirst(), pattern), "", Map.of(), _ -> false);
  }

  /// Runs the tests of an exercise.
  List<TestResult> ofExercise(String id) {
    return run(TestPicker.pick(classPath.getFirst(), ""), id, Map.of(), _ -> false);
  }

  /// Those of the tests that pass.
  ///
  /// @param replaced folders of classes, each in the place of another; or before it, where both are the
  ///     same but for some classes
  List<String> passing(List<String> tests, Map<Path, List<Path>> replaced) {
    List<String> passed =
        run(tests, "", replaced, _ -> false).stream()
            .filter(result -> result.verdict() == TestResult.Verdict.PASSED)
            .map(TestResult::test)
            .toList();
    return tests.stream().filter(passed::contains).toList();
  }

  /// Runs all tests until there are some failures to look at. Called again, it continues after them.
  List<TestResult> search(int enough) {
    var tests = new ArrayList<>(TestPicker.pick(classPath.getFirst(), "*"));
    tests.removeAll(searched);
    var failures = new HashSet<String>();
    long start = System.nanoTime();
    Predicate<TestResult> isEnough =
        result -> {
          if (isFailure(result)) {
            failures.add(result.test());
          }
          boolean isLate = System.nanoTime() - start > SEARCH_NANOS;
          return failures.size() >= (isLate ? 1 : enough);
        };
    List<TestResult> results = run(tests, "", Map.of(), isEnough);
    results.forEach(result -> searched.add(result.test()));
    return results;
  }

  private List<TestResult> run(
      List<String> tests,
      String exercise,
      Map<Path, List<Path>> replaced,
      Predicate<TestResult> isEnough) {
    if (tests.isEmpty()) {
      return List.of();
    }
    var path = new ArrayList<Path>();
    for (Path entry : classPath) {
      path.addAll(replaced.getOrDefault(entry, List.of(entry)));
    }
    Map<String, String> properties = settings.properties();
    properties.putIfAbsent("junit.jupiter.execution.timeout.default", testSeconds + "s");
    properties.putIfAbsent("rediscover.property.seconds", String.valueOf(testSeconds));
    properties.put("exercise", exercise);
    properties.put("week", "");
    properties.put("java.class.path", JavaCommand.join(path));
    Job job =
        Job.on(module, path, classPath.getFirst(), List.of())
            .withTests(tests)
            .withProperties(properties)
            .inOwnProcess();
    try (var worker = WorkerProcess.start(settings.flags(), path, module, scratch, false)) {
      return worker.work(job, KILL_SECONDS, _ -> {}, isEnough).result().tests();
    } catch (WorkerFailed e) {
      // The tests do not link against these classes, so none of them passes.
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Makes an empty folder for the files of one search.
  static Path scratch(Path module) {
    Path folder = module.resolve("target/blame");
    // The folders, too: an empty one would pass for classes that are there.
    TemporaryFiles.delete(folder);
    return Unchecked.get(() -> Files.createDirectories(folder));
  }
}
