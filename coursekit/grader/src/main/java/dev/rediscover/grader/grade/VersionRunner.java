package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.grade.Records.Judged;
import dev.rediscover.grader.judge.Court;
import dev.rediscover.grader.judge.Kit;
import dev.rediscover.grader.submission.Compiler;
import dev.rediscover.grader.submission.Intake;
import dev.rediscover.grader.submission.ProjectIntake;
import dev.rediscover.grader.submission.ServerSources;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.grader.submission.Workpiece;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Compiles one version of a submission and runs its tests.
///
/// Thread: any; each call borrows a compiler of its own.
@NullMarked
final class VersionRunner implements AutoCloseable {
  private final CourseModule module;
  private final StarterTree tree;
  private final GradedTests tests;
  private final Supplier<Court> opener;
  private final boolean isCohort;
  private final Queue<Compiler> compilers = new ConcurrentLinkedQueue<>();
  private @Nullable Court court;

  VersionRunner(
      CourseModule module,
      StarterTree tree,
      GradedTests tests,
      Supplier<Court> opener,
      boolean isCohort) {
    this.module = module;
    this.tree = tree;
    this.tests = tests;
    this.opener = opener;
    this.isCohort = isCohort;
  }

  /// Opens the court on first use, because a run that finds all its [Records] needs none.
  synchronized Court court() {
    court = Objects.requireNonNullElseGet(court, opener);
    return court;
  }

  /// Runs the tests of these exercises.
  ///
  /// @param print identifies the result among the [Records]
  Judged run(Sources sources, Set<String> exercises, String print) {
    if (!sources.problem().isEmpty()) {
      return Judged.notRun(print, sources.problem(), List.of());
    }
    if (sources.files().isEmpty()) {
      String why = "no " + module.name() + "/src/main/java in the submission";
      return Judged.notRun(print, why, List.of());
    }
    Workpiece piece = compile(ServerSources.without(sources.files()));
    if (!piece.error().isEmpty()) {
      return Judged.notRun(print, piece.error(), piece.notes());
    }
    List<String> omitted =
        tests.all().stream()
            .filter(test -> !exercises.contains(test.exercise()))
            .map(Listed::test)
            .toList();
    ServerSources server = ServerSources.in(sources.files());
    if (!server.files().isEmpty()) {
      return StageGrading.judge(court(), piece, server, exercises, omitted, print);
    }
    Map<String, TestResult> results = court().judge(piece.classes(), piece.server(), omitted);
    return new Judged(print, List.copyOf(results.values()), "", piece.notes(), piece.broken());
  }

  private Workpiece compile(Map<String, String> files) {
    Kit kit = court().kit();
    Compiler compiler =
        Objects.requireNonNullElseGet(compilers.poll(), () -> new Compiler(kit.compileClasspath()));
    try {
      if (module.isProject()) {
        return new ProjectIntake(module, kit::isTaken).take(files, compiler);
      }
      return new Intake(module, tree, kit::isTaken, kit::isEarlier, isCohort).take(files, compiler);
    } finally {
      compilers.add(compiler);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    compilers.forEach(Compiler::close);
    if (court != null) {
      court.close();
    }
  }
}
