package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.grade.Records.Judged;
import dev.rediscover.grader.grade.Records.Tried;
import dev.rediscover.grader.grade.VersionGrading.Outcome;
import dev.rediscover.grader.grade.VersionGrading.Tester;
import dev.rediscover.grader.judge.Court;
import dev.rediscover.grader.judge.Sandbox;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.similarity.ReferenceSimilarity;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Grades the submissions of one module.
///
/// Thread: the grader's main thread; each worker has one submission at a time.
final class Grading {

  private final CourseModule module;
  private final Assignment assignment;
  private final Settings settings;
  private final Map<String, String> draws;
  private final boolean isCohort;
  private final Path report;
  private final Records records;
  private final Progress progress;
  private final GradedTests tests;
  private final TestGroups groups;
  private final Workbench bench;
  private final String testsPrint;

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
    isCohort = !draws.isEmpty();
    this.report = report;
    this.records = new Records(report.resolve("records").resolve(assignment.recordsFolder(module)));
    this.progress = progress;
    tests = GradedTests.of(module, bench, assignment);
    groups = TestGroups.of(tests, settings.partialPercent());
    testsPrint = testsPrint();
  }

  /// Grades them, as many at once as there are workers.
  List<WeekGrade> grade(List<Submission> submissions, ClassReview review, int workers)
      throws IOException {
    List<Student> students = submissions.stream().map(one -> new Student(one, review)).toList();
    Map<String, String> faults = Map.of();
    Files.createDirectories(report);
    try (var runner =
        new VersionRunner(module, bench.tree(module), tests, () -> open(review), isCohort)) {
      faults = records.tried(testsPrint).orElseGet(() -> tryOut(runner.court())).faults();
      progress.begins();
      gradeAll(students, scoring(faults), runner, workers);
      // One at a time, because the other workers may have caused the failures.
      for (Student one : left(students)) {
        String why = one.failure.lines().findFirst().orElse("");
        progress.says(one.submission.name() + ": grading again, because the grader failed: " + why);
        one.grade(scoring(faults), runner);
      }
    } catch (GraderFailure | UncheckedIOException e) {
      left(students).forEach(one -> one.failure = GraderFailure.describe(e));
    }
    for (Listed test : tests.all()) {
      if (faults.containsKey(test.test())) {
        progress.says(review.exclude(test, faults.get(test.test())));
      }
    }
    for (Student one : left(students)) {
      WeekGrade failed = scoring(faults).failed(one.sources, one.failure);
      one.outcome = new Outcome(failed, Map.of(), List.of());
    }
    var similarity = new ReferenceSimilarity(module, bench.tree(module));
    students.forEach(
        one -> review.add(module, similarity, one.submission.name(), one.sources, one.outcome));
    return students.stream().map(one -> one.outcome.grade()).toList();
  }

  private static List<Student> left(List<Student> students) {
    return students.stream().filter(one -> one.outcome == null).toList();
  }

  private Scoring scoring(Map<String, String> faults) {
    return new Scoring(module, settings, assignment, tests, faults.keySet());
  }

  private Court open(ClassReview review) {
    Path classes = bench.testClasses(module);
    Court court =
        module.isProject()
            ? StageGrading.court(module, tests.all(), classes, settings.limits(), draws)
            : new Court(module, tests.all(), groups.byTest(), classes, settings.limits(), draws);
    review.setSandbox(Sandbox.ofThisMachine().describe());
    records.tried(testsPrint).ifPresent(known -> court.remember(known.open(), known.faults()));
    return court;
  }

  private static void gradeAll(
      List<Student> students, Scoring scoring, VersionRunner runner, int workers) {
    try (var threads = Executors.newFixedThreadPool(workers)) {
      students.stream()
          .map(one -> CompletableFuture.runAsync(() -> one.grade(scoring, runner), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /// The state of one submission. It has no outcome until an attempt to grade it succeeds.
  private final class Student {
    private final Submission submission;
    private final ClassReview review;
    private Sources sources = Submission.nothing("");
    private Outcome outcome;
    private String failure = "";
    private boolean hasRun;

    Student(Submission submission, ClassReview review) {
      this.submission = submission;
      this.review = review;
    }

    void grade(Scoring scoring, VersionRunner runner) {
      boolean isRetry = !failure.isEmpty();
      try {
        sources = review.sources(submission, module);
        var history = new Versions(module, bench.tree(module), sources, scoring.core());
        Tester tester =
            (version, ids, position) -> {
              Judged judged = judged(version, ids, position, scoring, runner);
              return scoring.grade(version, explained(judged, version), ids, history);
            };
        outcome =
            new VersionGrading(history, time -> review.lateness().of(submission, module, time))
                .grade(
                    sources,
                    Set.copyOf(tests.exercises()),
                    tester,
                    settings.limits().totalSeconds());
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        failure = GraderFailure.describe(e);
      }
      if (isRetry || outcome != null) {
        progress.done(submission.name(), !hasRun);
      }
    }

    /// Adds an extension, and that the work is on the other track, which says more than that the
    /// sources are missing.
    private Judged explained(Judged judged, Sources version) {
      Optional<String> track = review.otherTrack(submission);
      if (version.files().isEmpty() && version.problem().isEmpty()) {
        return Judged.notRun(judged.print(), track.orElse(judged.problem()), judged.notes());
      }
      var notes = new ArrayList<>(judged.notes());
      track.ifPresent(notes::add);
      review.lateness().note(submission, module).ifPresent(notes::add);
      return new Judged(judged.print(), judged.results(), judged.problem(), notes, judged.broken());
    }

    private Judged judged(
        Sources version, Set<String> ids, String position, Scoring scoring, VersionRunner runner) {
      String whole = Records.print(testsPrint, version.files(), version.problem());
      String print =
          ids.containsAll(tests.exercises()) ? whole : Records.print(whole, new TreeSet<>(ids));
      List<String> needed = ids.stream().flatMap(id -> scoring.counting(id).stream()).toList();
      return Stream.of(whole, print)
          .flatMap(one -> records.judged(submission.name(), one).stream())
          .filter(known -> covers(known, needed) && groups.allowsSkips(known.results()))
          .findFirst()
          .orElseGet(() -> {
            hasRun = true;
            if (!position.isEmpty()) {
              progress.step(submission.name() + ": testing earlier version " + position);
            }
            Judged judged = runner.run(version, ids, print);
            records.keep(submission.name(), judged);
            return judged;
          });
    }
  }

  /// A record lacks the tests that were excluded at its time, and these may count now.
  private static boolean covers(Judged known, List<String> needed) {
    return !known.problem().isEmpty()
        || known.results().stream().map(TestResult::test).toList().containsAll(needed);
  }

  private String testsPrint() {
    Map<String, String> texts = new TreeMap<>(bench.tree(module).starterTexts());
    module.testSources().forEach((path, file) -> texts.put("test " + path, Texts.read(file)));
    SharedRaft.harnessOf(module.home())
        .forEach(file -> texts.put("harness " + file.getFileName(), Texts.read(file)));
    module.solutionSources().forEach((path, file) -> texts.put("ours " + path, Texts.read(file)));
    if (module.isProject() || !tests.isWholeModule()) {
      texts.put("stages", tests.exercises().toString());
    }
    return Records.print(texts, settings.limits(), draws);
  }

  private Tried tryOut(Court court) {
    progress.says(module.name() + ": running its tests on the reference solution");
    Map<String, String> faults = GraderFailure.retryOnce(court::tryOut);
    var tried = new Tried(testsPrint, court.openTests(), faults);
    records.keep(tried);
    return tried;
  }

  /// Puts the modules of each submission together.
  static List<Grades> together(List<Submission> submissions, List<List<WeekGrade>> weeks) {
    return IntStream.range(0, submissions.size())
        .mapToObj(i ->
            new Grades(submissions.get(i).name(), weeks.stream().map(week -> week.get(i)).toList()))
        .toList();
  }
}
