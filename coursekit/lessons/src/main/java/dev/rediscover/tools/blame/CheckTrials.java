package dev.rediscover.tools.blame;

import dev.rediscover.lessons.board.ProgressNotes;
import dev.rediscover.lessons.board.SavedBoard;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.runner.TrialRunner;
import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.TestProgress;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Finds the failing checks of a workspace, and repeats the latest one on substituted classes.
@NullMarked
final class CheckTrials implements AutoCloseable {
  private final Path scratch;
  private final TrialRunner runner;
  private final List<String> untried;
  private final List<String> failedLast;

  /// The exercises at whose placeholders checks have stopped, which is no mistake.
  private final Set<String> unwritten = new TreeSet<>(ExerciseId.IN_ORDER);

  /// The file in which jqwik keeps the seeds of failed properties, and its contents for each run.
  private final Path database;

  private byte[] seeds;
  private boolean hasRun;
  private String check = "";
  private Duration failureTime = Duration.ZERO;
  private final Map<String, String> limits = new HashMap<>();

  /// How long the latest check took.
  private Duration lastTime = Duration.ZERO;

  private long lastEnd;

  CheckTrials(Workspace workspace, BooleanSupplier isCancelled) {
    // An interrupted search leaves its files behind.
    scratch = workspace.module().resolve("target/blame");
    TemporaryFiles.delete(scratch);
    database = scratch.resolve("jqwik-database");
    Workspace quick =
        workspace
            .with("jqwik.database", database.toString())
            .with("jqwik.shrinking.default", "OFF");
    runner = new TrialRunner(quick, scratch, isCancelled);
    untried = new ArrayList<>(runner.tests());
    failedLast = failedLast(workspace.module());
    seeds = readOrEmpty(workspace.module().resolve("target/jqwik-database-1"));
  }

  /// The checks that failed in a module's last run, in the order of its screens.
  static List<String> failedLast(Path module) {
    return SavedBoard.read(module.resolve("target/board.json")).failedChecks();
  }

  /// Finds the next failing check, beginning with those of the last run.
  Optional<TestResult> nextFailure(Consumer<String> out) {
    // The worker still has the time limits of the previous failure.
    limits.clear();
    runner.close();
    try (var progress = new TestProgress(0, TestProgress.PERIOD, out)) {
      for (String name : failedLast) {
        List<String> tests = untried.stream().filter(test -> test.endsWith("." + name)).toList();
        Optional<TestResult> failure = search(tests, progress);
        if (failure.isPresent()) {
          return failure;
        }
      }
      return search(List.copyOf(untried), progress);
    }
  }

  private Optional<TestResult> search(List<String> tests, TestProgress progress) {
    List<TestResult> results =
        run(
            tests,
            new ClassSet(),
            result -> {
              progress.add(result);
              // Stopping ends the worker, so a single check runs to its end.
              return tests.size() > 1 && isFailure(result);
            });
    for (TestResult result : results) {
      hasRun = true;
      untried.remove(result.test());
      if (result.verdict() == Verdict.NOT_DONE) {
        unwritten.add(result.exercise());
      }
    }
    Optional<TestResult> failure = results.stream().filter(CheckTrials::isFailure).findFirst();
    if (failure.isPresent()) {
      check = failure.get().test();
      failureTime = lastTime;
      seeds = readOrEmpty(database);
    }
    return failure;
  }

  private static boolean isFailure(TestResult result) {
    return result.isRed() && result.verdict() != Verdict.NOT_DONE;
  }

  /// Says why the search has found no failure.
  ///
  /// @throws DeskError if the workspace selects no check that can run
  String nothingFound() {
    if (!hasRun) {
      throw new DeskError("No check of this selection can run.");
    }
    return unwritten.isEmpty()
        ? "No check fails in this run, so there is nothing to trace."
        : "No check found a mistake. Some need code that you have not written yet: "
            + ProgressNotes.list(List.copyOf(unwritten))
            + ".";
  }

  /// Repeats the failing check unchanged. A property then keeps the seed with which it failed.
  boolean failsAgain() {
    boolean fails =
        run(List.of(check), new ClassSet(), _ -> false).stream().anyMatch(CheckTrials::isFailure);
    seeds = readOrEmpty(database);
    return fails;
  }

  /// If the failure was much slower than a pass, it probably hangs, so the later trials get shorter
  /// time limits.
  boolean passes(ClassSet substitutes) {
    boolean passes =
        run(List.of(check), substitutes, _ -> false).stream()
            .anyMatch(result -> result.verdict() == Verdict.PASSED);
    Duration limit = lastTime.multipliedBy(4).plusSeconds(3);
    if (passes && limit.compareTo(failureTime) < 0) {
      limits.putIfAbsent("junit.jupiter.execution.timeout.default", limit.toSeconds() + "s");
      limits.putIfAbsent("rediscover.property.seconds", String.valueOf(limit.toSeconds()));
      limits.putIfAbsent(WaitLimit.PROPERTY, String.valueOf(limit.toSeconds()));
    }
    return passes;
  }

  private List<TestResult> run(
      List<String> tests, ClassSet substitutes, Predicate<TestResult> isEnough) {
    FileBytes.write(database, seeds);
    Path jar = Unchecked.get(() -> Files.createTempFile(scratch, "trial", ".jar"));
    Unchecked.run(() -> substitutes.writeJar(jar));
    lastEnd = System.nanoTime();
    return runner.run(
        tests,
        jar,
        limits,
        result -> {
          lastTime = Duration.ofNanos(System.nanoTime() - lastEnd);
          lastEnd = System.nanoTime();
          return isEnough.test(result);
        });
  }

  private static byte[] readOrEmpty(Path file) {
    return Files.exists(file) ? FileBytes.read(file) : new byte[0];
  }

  @Override
  public void close() {
    runner.close();
    TemporaryFiles.delete(scratch);
  }
}
