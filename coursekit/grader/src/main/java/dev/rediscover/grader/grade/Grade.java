package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.judge.SandboxCheck;
import dev.rediscover.grader.report.Reports;
import dev.rediscover.grader.report.TestCode;
import dev.rediscover.grader.roster.Extensions;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.GradeOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The instructor's command: `./course grade 1 --submissions DIR --report DIR`.
public final class Grade {
  /// How long the tests of our own solution may take.
  static final double LIST_SECONDS = 120;

  private Grade() {}

  /// Grades what the [GradeOptions] name, and writes the reports. Without submissions, it
  /// shows the grades that the report folder has.
  public static void main(String[] args) throws IOException {
    GradeOptions options = Arguments.parse(new GradeOptions(), args);
    try {
      Course course = Course.at(Arguments.root());
      Path report = RealPaths.ofOption(options.report);
      if (options.submissions.isEmpty()) {
        StoredGrades.describe(report).forEach(System.out::println);
        return;
      }
      String cohort = cohort(options);
      Path submissions = RealPaths.ofOption(options.submissions);
      ClassRules own = ClassRules.of(course);
      if (own.conflictsWith(report)) {
        System.out.println(String.join("\n", StoredGrades.describe(report)) + "\n");
      }
      ClassRules rules = own.orThoseOf(report);
      Settings settings = settings(course, optionalFile(options.grading));
      Assignment assignment =
          Assignment.of(course, settings, rules, selection(options)::getProperty);
      List<CourseModule> modules = assignment.modules();
      if (modules.stream().noneMatch(CourseModule::isProject)) {
        warnIfGiven("--from", options.from, "only the project track has stages");
        warnIfGiven("--stage", options.stage, "only the project track has stages");
      }
      if (!rules.points().equals(own.points())) {
        System.out.println(
            "This report folder keeps the points with which it was first graded.\n"
                + "To apply those of this clone, use a new folder.");
      }
      SandboxCheck.require(course.root(), options);
      boolean isTerminal = System.console() != null && System.console().isTerminal();
      var run = assignment.run(course, settings, cohort, report);
      run.setClassLists(optionalFile(options.roster), optionalFile(options.extensions));
      List<Grades> grades = run.grade(submissions, options.workers.count(), System.out, isTerminal);
      run.write(grades).forEach(System.out::println);
      if (options.checksSimilarity) {
        // It may fail, without a network for example: the grades are there already.
        System.out.println("checking submissions for similarity");
        run.review.findSimilar().forEach(System.out::println);
        run.write(grades);
      }
      long failed = grades.stream().filter(one -> one.failure().isPresent()).count();
      int graded = grades.size() - (int) failed;
      System.out.println(
          Texts.count(graded, "submission") + " graded: " + report.resolve("index.html"));
      if (failed > 0) {
        Refusal.end(failed + " not graded. Fix the cause, and run the same command again.");
      }
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
    } catch (UncheckedIOException e) {
      Refusal.end("Grading stopped, so import nothing: " + GraderFailure.describe(e));
    }
  }

  /// The clone's cohort. Another one is refused, because the clone has only its own answers.
  static String cohort(GradeOptions options) {
    String own = System.getProperty(Arguments.COHORT, "");
    if (!options.cohort().equals(own)) {
      throw Refusal.of(
          """
          This copy of the course does not have the answers of cohort %s.
          Grade with the clone that built the handout. If this is the grading image,
          build it again in that clone.\
          """,
          options.cohort());
    }
    return own;
  }

  /// The file that an option names, if it was given.
  static Optional<Path> optionalFile(String value) {
    return value.isEmpty() ? Optional.empty() : Optional.of(RealPaths.ofOption(value));
  }

  /// The options that [Assignment#of] reads, under the names that an autograder stores.
  static Properties selection(GradeOptions options) {
    var selection = new Properties();
    selection.setProperty("week", options.module);
    selection.setProperty("track", options.track);
    selection.setProperty("from", options.from);
    selection.setProperty("stage", options.stage);
    return selection;
  }

  static void warnIfGiven(String option, String value, String why) {
    if (!value.isEmpty()) {
      System.out.println("warning: " + option + " is ignored, because " + why);
    }
  }

  /// Reads the grading file, and checks that the course has what it names.
  static Settings settings(Course course, Optional<Path> file) {
    Settings settings = file.map(Settings::read).orElse(Settings.USUAL);
    Set<String> keys = course.graded().stream().map(CourseModule::key).collect(Collectors.toSet());
    settings.check(exercises(course, settings), keys);
    return settings;
  }

  /// The project track counts only on request, so that it changes no existing total.
  static List<CourseModule> modules(Course course, String week, Settings settings) {
    CourseModule project = CourseModule.project(course.root());
    if (week.equals(project.key()) || week.equals(project.name())) {
      return List.of(project);
    }
    if (!week.isEmpty()) {
      return course.only(week).modules();
    }
    return settings.weights().containsKey(project.key()) ? course.graded() : course.taught();
  }

  static List<String> stages(Course course) {
    return ProjectTrack.stages(CourseModule.project(course.root()).home());
  }

  /// The exercises of the course, if somebody has to know.
  private static Set<String> exercises(Course course, Settings settings) {
    return settings.points().isEmpty()
        ? Set.of()
        : Stream.concat(
                course.taught().stream()
                    .flatMap(module -> StarterTree.of(module).exercises().keySet().stream()),
                stages(course).stream())
            .collect(Collectors.toCollection(() -> new TreeSet<>(ExerciseId.IN_ORDER)));
  }

  /// One run of the grader.
  static final class Run {
    private final Course course;
    private Settings settings;
    private final String cohort;
    private final Path report;
    private final Assignment assignment;
    private final List<CourseModule> modules;

    private Optional<Path> rosterFile = Optional.empty();
    private Optional<Path> extensionsFile = Optional.empty();
    private ClassReview review;

    /// @param cohort whose variants of the exercises these are; may be empty
    /// @param report where the reports go, and what has been found out
    Run(Course course, Settings settings, String cohort, Path report, Assignment assignment) {
      this.assignment = assignment;
      this.modules = assignment.modules();
      this.course = course;
      this.settings = settings;
      this.cohort = cohort;
      this.report = report;
    }

    /// Names the CSV files with the roster and the extensions.
    void setClassLists(Optional<Path> roster, Optional<Path> extensions) {
      rosterFile = roster;
      extensionsFile = extensions;
    }

    /// Grades all submissions in a folder.
    ///
    /// @param workers how many of them run at once
    /// @throws IllegalArgumentException if there is no such folder, or no test to grade by
    List<Grades> grade(Path folder, int workers, PrintStream out, boolean isTerminal)
        throws IOException {
      if (!Files.isDirectory(folder)) {
        throw new IllegalArgumentException(
            "no folder " + folder + (Files.exists(folder) ? ": unpack the download first" : ""));
      }
      List<Submission> submissions = submissions(folder);
      if (submissions.isEmpty()) {
        throw new IllegalArgumentException(
            "no submission in " + folder + ": it must hold a folder or a zip for each learner");
      }
      List<String> leftOut = Submission.strangers(folder);
      if (!leftOut.isEmpty()) {
        out.println("skipped, neither a folder nor an archive: " + String.join(", ", leftOut));
      }
      Roster roster =
          rosterFile.map(file -> Roster.read(file, submissions)).orElse(Roster.of(submissions));

      List<CourseModule> graded = assignment.gradedWeeks();
      Extensions extensions =
          extensionsFile
              .map(file -> Extensions.read(file, roster, settings, course.graded(), graded))
              .orElse(Extensions.NONE);
      var started = new ClassReview(modules, settings, roster, extensions, leftOut);
      started.warnings().forEach(out::println);
      return grade(submissions, started, workers, out, isTerminal);
    }

    /// Grades these submissions, and adds what it finds out about them to `review`.
    List<Grades> grade(
        List<Submission> submissions,
        ClassReview review,
        int workers,
        PrintStream out,
        boolean isTerminal)
        throws IOException {
      this.review = review;
      assignment.rules().keepIn(report);
      int week = assignment.week();
      var other = new OtherTrack(course, modules, review::sources);
      review.findOtherTrack(other, submissions).forEach(out::println);
      var weeks = new ArrayList<List<WeekGrade>>();
      Map<String, String> draws = draws();
      try (var bench = new Workbench(course, workers, LIST_SECONDS)) {
        for (CourseModule module : modules) {
          if (!bench.hasTests(module)) {
            throw new IllegalArgumentException(module.name() + " has no tests to grade by");
          }
          String part = week == 0 ? module.name() : module.name() + ", week " + week;
          out.println(part + ": " + Texts.count(submissions.size(), "submission"));
          var progress = new Progress(out, isTerminal, submissions.size());
          var grading = new Grading(module, bench, settings, draws, report, progress, assignment);
          weeks.add(grading.grade(submissions, review, workers));
        }
      }
      if (assignment.isEitherTrack()) {
        var tracks = new EitherTrack(weeks.getFirst(), weeks.getLast());
        // Classroom 50's unit depends on whether any weight is fractional.
        settings = settings.withWeight(modules.getLast().key(), tracks.projectWeight());
        return Grading.together(submissions, List.of(tracks.choose(submissions, modules, other)));
      }
      return Grading.together(submissions, weeks);
    }

    /// The reports of an earlier run may lie among them.
    private List<Submission> submissions(Path folder) {
      Path own = RealPaths.of(report);
      Set<Path> written = Set.of(own, own.resolve("records"), own.resolve("learners"));
      return Submission.in(folder, settings.zone()).stream()
          .filter(one -> !written.contains(RealPaths.of(one.place())))
          .toList();
    }

    /// What the tests draw their numbers from: the class's word, and one that only this folder of reports has.
    ///
    /// An interrupted run goes on with the same numbers.
    private Map<String, String> draws() {
      if (cohort.isEmpty()) {
        return Map.of();
      }
      Path hidden = report.resolve("records").resolve("hidden-word.txt");
      if (!Files.exists(hidden)) {
        // Not a number: a submission can read those among the settings of its process.
        Texts.write(hidden, "w" + Long.toHexString(new SecureRandom().nextLong()));
      }
      return new TreeMap<>(Map.of(Cohort.PROPERTY, cohort, Cohort.HIDDEN, Texts.read(hidden)));
    }

    /// Writes the reports, and returns what the instructor should know before an import.
    List<String> write(List<Grades> grades) {
      return Reports.write(report, grades, settings, review.findings(), new TestCode(modules));
    }
  }
}
