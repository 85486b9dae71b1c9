package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.lessons.worker.Listed;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.GraderFailure;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.grade.Records.Judged;
import dev.rediscover.workshop.grade.Records.Tried;
import dev.rediscover.workshop.judge.Court;
import dev.rediscover.workshop.judge.Limits;
import dev.rediscover.workshop.proof.Workbench;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.Penalties;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.submission.Compiler;
import dev.rediscover.workshop.submission.Intake;
import dev.rediscover.workshop.submission.ProjectIntake;
import dev.rediscover.workshop.submission.ServerSources;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.Submission.Sources;
import dev.rediscover.workshop.submission.Workpiece;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Grades the submissions of one module.
///
/// Thread: the grader's main thread; each worker has one submission at a time.
final class Grading {
  /// From so many submissions on, it pays to prepare their processes.
  private static final int MANY = 12;

  private final CourseModule module;
  private final Assignment assignment;
  private final Settings settings;
  private final Map<String, String> draws;
  private final Path report;
  private final Records records;
  private final Progress progress;
  private final List<Listed> tests;
  private final boolean isWholeModule;
  private final ClassPoints classPoints;
  private final Path testClasses;
  private final Workbench bench;
  private final Map<String, List<Listed>> byExercise = new TreeMap<>(ExerciseId.IN_ORDER);
  private final Map<String, List<Listed>> retiredTests;
  private String held = "";

  /// @param draws the words that tests draw their numbers from: see [dev.rediscover.lessons.Cohort]
  /// @param report the folder of the reports; what was found out is kept there, too
  Grading(
      CourseModule module,
      Workbench bench,
      Settings settings,
      Map<String, String> draws,
      Path report,
      Progress progress,
      Assignment assignment) {
    this.assignment = assignment;
    this.module = module;
    this.bench = bench;
    this.settings = settings;
    this.draws = draws;
    this.report = report;
    this.records = new Records(report.resolve("records").resolve(assignment.recordsFolder(module)));
    this.progress = progress;
    List<Listed> all =
        bench.tests(module).stream().filter(test -> !test.exercise().isEmpty()).toList();
    Predicate<String> isGraded = assignment.isGraded();
    this.tests =
        module.isProject()
            ? StageGrading.select(all, isGraded)
            : all.stream().filter(test -> isGraded.test(test.exercise())).toList();
    isWholeModule = assignment.week() == 0 && tests.size() == all.size();
    classPoints = PointLists.forGrading(module.root());
    if (tests.isEmpty() && assignment.week() > 0) {
      throw new IllegalArgumentException(
          "nothing of " + module.name() + " is selected in week " + assignment.week());
    }
    this.testClasses = bench.testClasses(module);
    tests.forEach(
        test -> byExercise.computeIfAbsent(test.exercise(), unused -> new ArrayList<>()).add(test));
    retiredTests =
        bench.retiredTests(module).stream()
            .filter(_ -> !module.retired().isWithheld())
            .filter(test -> byExercise.containsKey(test.exercise()))
            .collect(Collectors.groupingBy(Listed::exercise));
  }

  /// What submissions are kept from here, in a sentence; empty if nobody had to run.
  String held() {
    return held;
  }

  /// Grades them, as many at once as there are workers.
  List<WeekGrade> grade(List<Submission> submissions, ClassReview review, int workers)
      throws IOException {
    String testsPrint = testsPrint();
    List<Sources> sources = submissions.stream().map(one -> one.sources(module)).toList();
    Map<String, String> faults = records.tried(testsPrint).map(Tried::faults).orElse(Map.of());
    List<String> needed = namesWithout(faults);
    Judged[] judged = new Judged[submissions.size()];
    var left = new ArrayList<Integer>();
    for (int i = 0; i < judged.length; i++) {
      String print = Records.print(testsPrint, sources.get(i).files(), sources.get(i).problem());
      String name = submissions.get(i).name();
      judged[i] =
          records
              .judged(name, print)
              .filter(known -> covers(known, needed))
              .orElse(new Judged(print, null, "", List.of()));
      if (judged[i].results() == null) {
        left.add(i);
      } else {
        progress.done(name, true);
      }
    }
    if (!left.isEmpty()) {
      Files.createDirectories(report);
      List<Path> hidden =
          List.of(report, submissions.getFirst().place().toAbsolutePath().getParent());
      Limits limits = settings.limits();
      var both = new ArrayList<>(tests);
      retiredTests.values().forEach(both::addAll);
      try (var court =
          module.isProject()
              ? StageGrading.court(module, tests, testClasses, limits, draws, hidden)
              : new Court(module, both, testClasses, limits, draws, hidden)) {
        held = court.sandbox().describe();
        faults = tryOut(court, testsPrint);
        if (left.size() >= MANY) {
          court.startFaster(records.classList());
        }
        progress.begins();
        judge(court, submissions, sources, judged, left, workers);
        // One at a time, because the other workers may have caused the failures.
        left.removeIf(i -> judged[i].results() != null);
        left.forEach(i ->
            progress.says(
                submissions.get(i).name()
                    + ": grading again, because "
                    + judged[i].problem().lines().findFirst().orElse("")));
        judge(court, submissions, sources, judged, left, 1);
      } catch (GraderFailure | UncheckedIOException e) {
        left.forEach(i -> judged[i] = Judged.failed("", GraderFailure.describe(e)));
      }
    }
    for (Listed test : tests) {
      if (faults.containsKey(test.test())) {
        progress.says(review.exclude(test, faults.get(test.test())));
      }
    }
    var grades = new ArrayList<WeekGrade>();
    var late = new LateGrading(module, bench.tree(module), review.lateness());
    for (int i = 0; i < judged.length; i++) {
      Submission submission = submissions.get(i);
      Sources own = sources.get(i);
      WeekGrade grade =
          grade(own, explained(judged[i], own, review.otherTrack(submission)), faults);
      try {
        grades.add(GraderFailure.retryOnce(() -> late.apply(grade, submission, own)));
      } catch (GraderFailure e) {
        grades.add(grade(own, Judged.failed("", GraderFailure.describe(e)), faults));
      }
    }
    review.add(module, bench.tree(module), submissions, sources, grades, byExercise.keySet());
    return grades;
  }

  private List<String> namesWithout(Map<String, String> faults) {
    return tests.stream().map(Listed::test).filter(test -> !faults.containsKey(test)).toList();
  }

  /// A record lacks the tests that were excluded at its time, and these may count now.
  private static boolean covers(Judged known, List<String> needed) {
    return !known.problem().isEmpty()
        || known.results().stream().map(TestResult::test).toList().containsAll(needed);
  }

  /// Adds that the work is on the other track, which says more than that the sources are missing.
  private static Judged explained(Judged judged, Sources sources, Optional<String> otherTrack) {
    if (otherTrack.isEmpty() || judged.results() == null) {
      return judged;
    }
    if (sources.files().isEmpty() && sources.problem().isEmpty()) {
      return new Judged(judged.print(), judged.results(), otherTrack.get(), judged.notes());
    }
    var notes = new ArrayList<>(judged.notes());
    notes.add(otherTrack.get());
    return new Judged(judged.print(), judged.results(), judged.problem(), notes, judged.broken());
  }

  private String testsPrint() {
    Map<String, String> texts = new TreeMap<>(bench.tree(module).starterTexts());
    module.testSources().forEach((path, file) -> texts.put("test " + path, Texts.read(file)));
    SharedRaft.harnessOf(module.home())
        .forEach(file -> texts.put("harness " + file.getFileName(), Texts.read(file)));
    module.solutionSources().forEach((path, file) -> texts.put("ours " + path, Texts.read(file)));
    if (module.isProject() || !isWholeModule) {
      texts.put("stages", byExercise.keySet().toString());
    }
    if (module.retired().isWithheld()) {
      texts.put("retired", "withheld");
    }
    return Records.print(texts, settings.limits(), draws);
  }

  private Map<String, String> tryOut(Court court, String print) {
    var known = records.tried(print);
    if (known.isPresent()) {
      court.remember(known.get().open(), known.get().faults());
      return known.get().faults();
    }
    progress.says(module.name() + ": running its tests on the reference solution");
    Map<String, String> faults = GraderFailure.retryOnce(() -> court.tryOut(records.classList()));
    records.keep(new Tried(print, court.openTests(), faults));
    return faults;
  }

  private void judge(
      Court court,
      List<Submission> submissions,
      List<Sources> sources,
      Judged[] judged,
      List<Integer> left,
      int workers) {
    var kit = court.kit();
    var tree = bench.tree(module);
    BiFunction<Map<String, String>, Compiler, Workpiece> intake =
        module.isProject()
            ? new ProjectIntake(module, kit::isTaken)::take
            : (files, compiler) -> {
              var retired = new RetiredGrading(module, files);
              return new Intake(
                      module, retired.addTo(tree), kit::isTaken, kit::isEarlier, !draws.isEmpty())
                  .take(retired.submitted(), compiler);
            };
    var compilers = new ConcurrentLinkedQueue<Compiler>();
    for (int i = 0; i < workers; i++) {
      compilers.add(new Compiler(kit.compileClasspath()));
    }
    try (var threads = Executors.newFixedThreadPool(workers)) {
      var futures = new ArrayList<Future<?>>();
      for (int i : left) {
        futures.add(
            threads.submit(() -> {
              String name = submissions.get(i).name();
              boolean isRetry = !judged[i].problem().isEmpty();
              Compiler compiler = compilers.remove();
              try {
                judged[i] = judge(court, intake, compiler, sources.get(i), judged[i].print());
                records.keep(name, judged[i]);
              } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                // Not kept: the next run tries it again.
                judged[i] = Judged.failed(judged[i].print(), GraderFailure.describe(e));
              } finally {
                compilers.add(compiler);
              }
              if (isRetry || judged[i].results() != null) {
                progress.done(name, false);
              }
            }));
      }
      for (Future<?> future : futures) {
        future.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("the grader failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } finally {
      compilers.forEach(Compiler::close);
    }
  }

  private Judged judge(
      Court court,
      BiFunction<Map<String, String>, Compiler, Workpiece> intake,
      Compiler compiler,
      Sources sources,
      String print) {
    if (sources.isGraderFailure()) {
      throw new GraderFailure(sources.problem());
    }
    if (!sources.problem().isEmpty()) {
      return new Judged(print, List.of(), sources.problem(), List.of());
    }
    if (sources.files().isEmpty()) {
      String why = "no " + module.name() + "/src/main/java in the submission";
      return new Judged(print, List.of(), why, List.of());
    }
    Workpiece piece = intake.apply(ServerSources.without(sources.files()), compiler);
    if (!piece.error().isEmpty()) {
      return new Judged(print, List.of(), piece.error(), piece.notes());
    }
    ServerSources server = ServerSources.in(sources.files());
    if (!server.files().isEmpty()) {
      return StageGrading.judge(court, piece, server, byExercise.keySet(), print);
    }
    List<String> omitted = new RetiredGrading(module, sources.files()).omitted(retiredTests);
    Map<String, TestResult> results = court.judge(piece.classes(), piece.server(), omitted);
    return new Judged(print, List.copyOf(results.values()), "", piece.notes(), piece.broken());
  }

  private WeekGrade grade(Sources sources, Judged judged, Map<String, String> faults) {
    Map<String, TestResult> results =
        judged.results() == null
            ? Map.of()
            : judged.results().stream()
                .collect(Collectors.toMap(TestResult::test, result -> result));
    boolean isThere = !sources.files().isEmpty() || !sources.problem().isEmpty();
    var exercises = new ArrayList<ExerciseGrade>();
    var retired = new RetiredGrading(module, sources.files());
    var counted = new ArrayList<String>();
    byExercise.forEach((id, ofIt) -> {
      List<String> counting =
          ofIt.stream().map(Listed::test).filter(test -> !faults.containsKey(test)).toList();
      double usual = classPoints.points(id, points(ofIt));
      double points = settings.points().getOrDefault(id, usual);
      if (judged.results() == null) {
        exercises.add(ExerciseGrade.ourFault(id, judged.problem()));
      } else if (!judged.problem().isEmpty() && !counting.isEmpty()) {
        exercises.add(ExerciseGrade.notRun(id, points, counting, isThere, judged.problem()));
      } else {
        List<TestResult> own = counting.stream().map(results::get).toList();
        own = module.isProject() ? StageGrading.withUnreached(id, own) : own;
        var grade = ExerciseGrade.of(id, points, own, settings.partialPercent());
        List<Listed> old = retiredTests.getOrDefault(id, List.of());
        var better = retired.better(grade, old, results, settings.partialPercent());
        better.ifPresent(_ -> counted.add(id));
        exercises.add(CompileErrors.explain(better.orElse(grade), judged.broken()));
      }
    });
    var notes = new ArrayList<>(sources.notes());
    notes.addAll(judged.notes());
    notes.addAll(retired.notes(exercises, counted, sources.origin()));
    judged.broken().forEach(file -> notes.add(file.note()));
    return new WeekGrade(
        assignment.title(module),
        settings.weights().getOrDefault(module.key(), 1.0),
        exercises,
        judged.problem(),
        List.copyOf(notes),
        Penalties.NONE);
  }

  private static int points(List<Listed> ofIt) {
    return ofIt.stream().mapToInt(Listed::points).max().orElse(0);
  }

  /// Puts the modules of each submission together.
  static List<Grades> together(List<Submission> submissions, List<List<WeekGrade>> weeks) {
    Map<String, List<WeekGrade>> bySubmission = new LinkedHashMap<>();
    for (int i = 0; i < submissions.size(); i++) {
      var own =
          bySubmission.computeIfAbsent(submissions.get(i).name(), unused -> new ArrayList<>());
      for (List<WeekGrade> week : weeks) {
        own.add(week.get(i));
      }
    }
    return bySubmission.entrySet().stream()
        .map(entry -> new Grades(entry.getKey(), List.copyOf(entry.getValue())))
        .toList();
  }
}
