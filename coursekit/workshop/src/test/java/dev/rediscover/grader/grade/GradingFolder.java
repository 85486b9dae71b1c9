package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.workshop.handout.TestShell;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// An instructor's folder with a toy course, submissions and a report folder. The grader also reads
/// `grading.yaml`, `roster.csv` and `extensions.csv` if they exist.
record GradingFolder(Path root, Path report) {
  /// Long enough for the first test of a process on a busy machine. A test with a hang keeps the
  /// default limits, because the next JVM gets only a third, which must cover its warm-up.
  static final String SHORT_LIMITS =
      """
      limits: {test-seconds: 10, total-seconds: 120, memory-mb: 256, threads: 200, output-mb: 4,
               disk-mb: 16, runs: 2}
      """;

  /// @param progress what the grader printed while it graded
  /// @param summary what it says about the gradebooks at the end
  record Result(List<Grades> grades, String progress, List<String> summary) {}

  GradingFolder(Path root) {
    this(root, root.resolve("report"));
  }

  Path course() {
    return root.resolve("course");
  }

  Path submissions() {
    return root.resolve("submissions");
  }

  String readReport(String path) {
    return Texts.read(report.resolve(path));
  }

  /// Writes one of the instructor's files.
  void write(String name, String text) {
    Texts.write(root.resolve(name), text);
  }

  Path submit(String path, String text) {
    return Texts.write(submissions().resolve(path), text);
  }

  /// Submits a class of the reference solution, with one text in it replaced.
  void submit(String student, String type, String from, String to) {
    String path = ToyCourse.COUNTER.replace("Counter", type);
    String text = Texts.read(course().resolve(path));
    submit(path.replace("solutions/", student + "/"), text.replace(from, to));
  }

  /// Grades all submissions and writes the reports.
  ///
  /// @param week `week01` for the module, or `1` for the week
  Result grade(String week) throws IOException {
    return grade(week, "");
  }

  private Result grade(String week, String cohort) throws IOException {
    Course course = Course.at(course());
    Settings settings = existing("grading.yaml").map(Settings::read).orElse(Settings.USUAL);
    ClassRules rules = ClassRules.of(course).orThoseOf(report);
    var run =
        Assignment.of(course, settings, rules, option -> option.equals("week") ? week : "")
            .run(course, settings, cohort, report);
    run.setClassLists(existing("roster.csv"), existing("extensions.csv"));
    var out = new ByteArrayOutputStream();
    List<Grades> grades = run.grade(submissions(), 2, new PrintStream(out, true, UTF_8), false);
    return new Result(grades, out.toString(UTF_8), run.write(grades));
  }

  private Optional<Path> existing(String name) {
    return Optional.of(root.resolve(name)).filter(Files::exists);
  }

  /// Grades a cohort, which makes the grader keep a secret in the report folder.
  ///
  /// @return every grade and test result; each line starts with the name of its submission
  List<String> gradeCohort(String week) throws IOException {
    var lines = new ArrayList<String>();
    for (Grades grades : grade(week, "autumn-27").grades()) {
      for (String line : describe(grades.weeks().getFirst())) {
        lines.add(grades.submission() + " " + line.replaceAll("\\R", "\\\\n"));
      }
    }
    return lines;
  }

  private static List<String> describe(WeekGrade week) {
    var lines = new ArrayList<>(List.of("problem: " + week.problem(), "notes: " + week.notes()));
    for (ExerciseGrade grade : week.exercises()) {
      String points = grade.points() + "/" + grade.pointsMax();
      lines.add(String.join(" ", grade.exercise(), grade.state().name(), points));
      for (TestResult test : grade.results()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%s %s, runs: %s, unfinished: %s, message: %s",
                test.test(),
                test.verdict(),
                test.runs(),
                test.exercise(),
                test.message()));
      }
    }
    return lines;
  }

  /// Makes the course a clone of this release.
  void checkOut(String version) {
    write("course/pom.xml", "<version>" + version + "</version>");
  }

  /// Runs [Grade#main] on week 1, as `./course grade` starts it.
  TestShell.Result gradeCommand() throws IOException {
    return command("1", "--submissions=" + submissions());
  }

  /// Runs the command with these options and `--report`.
  TestShell.Result command(String... options) throws IOException {
    ProcessBuilder grade = TestShell.java("-Dcourse.root=" + course(), Grade.class.getName());
    grade.command().addAll(List.of(options));
    grade.command().add("--report=" + report);
    return TestShell.Result.of(grade);
  }

  /// The lines of the command's output, without the padding of their columns.
  static List<String> unpadded(String output) {
    return output.lines().map(line -> line.replaceAll(" +", " ").strip()).toList();
  }
}
