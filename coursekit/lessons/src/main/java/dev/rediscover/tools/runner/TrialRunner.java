package dev.rediscover.tools.runner;

import dev.rediscover.lessons.build.TestClasses;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.worker.Job;
import dev.rediscover.tools.worker.LincheckUse;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.WorkerFailed;
import dev.rediscover.tools.worker.WorkerProcess;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs a module's tests on substituted classes. There is no board, so the learner's progress stays
/// as it is. The runs of a week share one warm worker, unless they use Lincheck.
@NullMarked
public final class TrialRunner implements AutoCloseable {
  /// When the worker is killed, if a test's own time limit has not ended it.
  private static final int KILL_SECONDS = 300;

  private final Workspace workspace;
  private final Path scratch;
  private final BooleanSupplier isCancelled;
  private @Nullable WorkerProcess worker;

  /// @param isCancelled once true, a run throws [CancellationException] when its worker ends
  public TrialRunner(Workspace workspace, Path scratch, BooleanSupplier isCancelled) {
    this.workspace = workspace;
    this.scratch = scratch;
    this.isCancelled = isCancelled;
  }

  /// The test methods that the workspace may select, without predictions and bug hunts. JUnit's
  /// filters apply the exact selection.
  public List<String> tests() {
    List<String> picked = TestPicker.pick(workspace.testClasses(), workspace.properties());
    var classes = new TestClasses(workspace.testClasses());
    return classes.names().stream()
        .filter(test -> picked.contains(test) || picked.contains(test.replaceFirst("[$#].*", "")))
        .filter(test -> !ExerciseId.isQuestion(classes.code(test).id()))
        .toList();
  }

  /// @param jar the classes that precede the module's
  /// @param overrides system properties, which a shared worker keeps until it is closed
  /// @param isEnough asked after each result whether to stop, which ends the worker
  /// @return the results, or none if the tests do not link
  public List<TestResult> run(
      List<String> tests, Path jar, Map<String, String> overrides, Predicate<TestResult> isEnough) {
    if (tests.isEmpty()) {
      return List.of();
    }
    Job job = job(tests, jar, overrides);
    if (worker == null || !worker.suits(job)) {
      close();
      worker = start(job);
    }
    try {
      requireWanted();
      List<TestResult> results = worker.work(job, KILL_SECONDS, _ -> {}, isEnough).result().tests();
      requireWanted();
      return results;
    } catch (WorkerFailed e) {
      close();
      return List.of();
    }
  }

  /// Cancelling kills the worker, which must not count as a failure of its test.
  private void requireWanted() {
    if (isCancelled.getAsBoolean()) {
      throw new CancellationException();
    }
  }

  private Job job(List<String> tests, Path jar, Map<String, String> overrides) {
    var path = new ArrayList<>(workspace.classPath());
    path.add(1, jar);
    Map<String, String> properties = workspace.testProperties();
    properties.putAll(overrides);
    // The learner's last failure screen names the saved files.
    properties.put("rediscover.failures.prefix", "trial-");
    properties.put("java.class.path", JavaCommand.join(path));
    Path testClasses = workspace.testClasses();
    Job job =
        Job.on(workspace.module(), path, testClasses, List.of())
            .withTests(tests)
            .withProperties(properties);
    Stream<String> types = tests.stream().map(test -> test.replaceFirst("#.*", "")).distinct();
    boolean canShare =
        workspace.name().startsWith("week")
            && types.noneMatch(type -> LincheckUse.by(type, testClasses));
    return canShare ? job : job.inOwnProcess();
  }

  private WorkerProcess start(Job job) {
    List<String> flags = new ArrayList<>(workspace.testFlags());
    List<Path> path = BoardRun.jarsFirst(workspace);
    List<Path> jars = path.stream().takeWhile(BoardRun::isJar).toList();
    flags.addAll(new ClassArchive(workspace.module(), jars, List.copyOf(flags)).flags(scratch));
    List<Path> used =
        job.ownProcess() ? job.classpath() : path.stream().filter(this::isLoadedOnce).toList();
    return Unchecked.get(() -> WorkerProcess.start(flags, used, job.folder(), scratch, false));
  }

  /// A shared worker loads the classes of the weeks again for each run.
  private boolean isLoadedOnce(Path entry) {
    Path root = workspace.root();
    return BoardRun.isJar(entry)
        || entry.startsWith(root.resolve("coursekit"))
        || !entry.startsWith(root);
  }

  @Override
  public void close() {
    if (worker != null) {
      worker.close();
    }
  }
}
