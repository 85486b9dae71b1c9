package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.lessons.worker.Listed;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.GraderFailure;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.grade.Records.Judged;
import dev.rediscover.workshop.grade.Records.Tried;
import dev.rediscover.workshop.grade.VersionGrading.Outcome;
import dev.rediscover.workshop.judge.Court;
import dev.rediscover.workshop.proof.Workbench;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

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
  private final boolean isCohort;
  private final AdvisoryGrading advisory;
  private final Path report;
  private final Records records;
  private final Progress progress;
  private final GradedTests tests;
  private final Workbench bench;
  private final String testsPrint;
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
    var checks = new AdvisoryChecks(CheckHistory.COURSE, assignment.rules().releases());
    advisory = new AdvisoryGrading(checks, settings.partialPercent());
    this.draws = advisory.properties(module, draws);
    isCohort = !draws.isEmpty();
    this.report = report;
    this.records = new Records(report.resolve("records").resolve(assignment.recordsFolder(module)));
    this.progress = progress;
    tests = GradedTests.of(module, bench, assignment);
    testsPrint = testsPrint();
  }

  /// What submissions are kept from here, in a sentence; empty if nobody had to run.
  String held() {
    return held;
  }

  /// Grades them, as many at once as there are workers.
  List<WeekGrade> grade(List<Submission> submissions, ClassReview review, int workers)
      throws IOException {
    List<Student> students =
        submissions.stream().map(one -> new Student(one, one.sources(module), review)).toList();
    Optional<Tried> tried = records.tried(testsPrint);
    Map<String, String> faults = tried.map(Tried::faults).orElse(Map.of());
    if (tried.isPresent()) {
      gradeAll(students, scoring(faults), Optional.empty(), workers);
    }
    if (!left(students).isEmpty()) {
      Files.createDirectories(report);
      try (var court = court(submissions.getFirst().place().toAbsolutePath().getParent())) {
        held = court.sandbox().describe();
        faults = tryOut(court);
        if (left(students).size() >= MANY) {
          court.startFaster(records.classList());
        }
        progress.begins();
        try (var runner = new VersionRunner(module, bench.tree(module), tests, court, isCohort)) {
          gradeAll(left(students), scoring(faults), Optional.of(runner), workers);
          // One at a time, because the other workers may have caused the failures.
          for (Student one : left(students)) {
            String why = one.failure.lines().findFirst().orElse("");
            progress.says(
                one.submission.name() + ": grading again, because the grader failed: " + why);
          }
          gradeAll(left(students), scoring(faults), Optional.of(runner), 1);
        }
      } catch (GraderFailure | UncheckedIOException e) {
        left(students).forEach(one -> one.failure = GraderFailure.describe(e));
      }
    }
    for (Listed test : tests.current()) {
      if (faults.containsKey(test.test())) {
        progress.says(review.exclude(test, faults.get(test.test())));
      }
    }
    for (Student one : left(students)) {
      WeekGrade failed = scoring(faults).failed(one.sources, one.failure);
      one.outcome = new Outcome(failed, one.sources.files(), Map.of());
    }
    List<Outcome> outcomes = students.stream().map(one -> one.outcome).toList();
    List<Sources> sources = students.stream().map(one -> one.sources).toList();
    review.add(module, bench.tree(module), submissions, sources, outcomes);
    return outcomes.stream().map(Outcome::grade).toList();
  }

  private static List<Student> left(List<Student> students) {
    return students.stream().filter(one -> one.outcome == null).toList();
  }

  private Scoring scoring(Map<String, String> faults) {
    return new Scoring(module, settings, advisory, assignment, tests, faults.keySet());
  }

  private Court court(Path submissions) throws IOException {
    List<Path> hidden = List.of(report, submissions);
    Path classes = bench.testClasses(module);
    return module.isProject()
        ? StageGrading.court(module, tests.current(), classes, settings.limits(), draws, hidden)
        : new Court(
            module,
            advisory.inRunOrder(tests.withRetired()),
            classes,
            settings.limits(),
            draws,
            hidden);
  }

  /// @param runner absent if only the records may be used
  private void gradeAll(
      List<Student> students, Scoring scoring, Optional<VersionRunner> runner, int workers) {
    try (var threads = Executors.newFixedThreadPool(workers)) {
      var futures = new ArrayList<Future<?>>();
      students.forEach(one -> futures.add(threads.submit(() -> one.grade(scoring, runner))));
      for (Future<?> future : futures) {
        future.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("the grader failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /// The state of one submission. It has no outcome until an attempt to grade it succeeds.
  private final class Student {
    private final Submission submission;
    private final Sources sources;
    private final ClassReview review;
    private Outcome outcome;
    private String failure = "";

    Student(Submission submission, Sources sources, ClassReview review) {
      this.submission = submission;
      this.sources = sources;
      this.review = review;
    }

    void grade(Scoring scoring, Optional<VersionRunner> runner) {
      boolean isRetry = !failure.isEmpty();
      try {
        if (sources.isGraderFailure()) {
          throw new GraderFailure(sources.problem());
        }
        outcome =
            new VersionGrading(module, bench.tree(module), review.lateness(), scoring.pointsMax())
                .grade(
                    submission,
                    sources,
                    (version, ids) -> {
                      Judged judged = judged(version, ids, scoring, runner);
                      return scoring.grade(
                          version, explained(judged, version, review.otherTrack(submission)), ids);
                    });
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        // Without a runner, this is usually a missing record. The next attempt has one.
        failure = runner.isPresent() ? GraderFailure.describe(e) : "";
      }
      if (isRetry || outcome != null) {
        progress.done(submission.name(), runner.isEmpty());
      }
    }

    private Judged judged(
        Sources version, Set<String> ids, Scoring scoring, Optional<VersionRunner> runner) {
      String whole = Records.print(testsPrint, version.files(), version.problem());
      String print =
          ids.containsAll(tests.exercises()) ? whole : Records.print(whole, new TreeSet<>(ids));
      List<String> needed = ids.stream().flatMap(id -> scoring.counting(id).stream()).toList();
      return Stream.of(whole, print)
          .flatMap(one -> records.judged(submission.name(), one).stream())
          .filter(known -> covers(known, needed))
          .findFirst()
          .orElseGet(() -> {
            Judged judged = runner.orElseThrow().run(version, ids, print);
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

  /// Adds that the work is on the other track, which says more than that the sources are missing.
  private static Judged explained(Judged judged, Sources sources, Optional<String> otherTrack) {
    if (otherTrack.isEmpty()) {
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
    if (module.isProject() || !tests.isWholeModule()) {
      texts.put("stages", tests.exercises().toString());
    }
    if (assignment.withholds(module)) {
      texts.put("retired", "withheld");
    }
    return Records.print(texts, settings.limits(), draws);
  }

  private Map<String, String> tryOut(Court court) {
    var known = records.tried(testsPrint);
    if (known.isPresent()) {
      court.remember(known.get().open(), known.get().faults());
      return known.get().faults();
    }
    progress.says(module.name() + ": running its tests on the reference solution");
    Map<String, String> faults = GraderFailure.retryOnce(() -> court.tryOut(records.classList()));
    records.keep(new Tried(testsPrint, court.openTests(), faults));
    return faults;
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
