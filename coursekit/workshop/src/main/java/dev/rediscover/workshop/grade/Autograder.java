package dev.rediscover.workshop.grade;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.grade.GradescopeMetadata.ExtraData;
import dev.rediscover.workshop.grade.GradescopeMetadata.Version;
import dev.rediscover.workshop.roster.Extensions;
import dev.rediscover.workshop.roster.Roster;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.SubmissionTime;
import dev.rediscover.workshop.submission.Upload;
import dev.rediscover.workshop.submission.Upload.Platform;
import dev.rediscover.workshop.submission.Upload.Sender;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/// Grades one submission inside Gradescope's container. [AutograderPackage] builds what it needs.
@NullMarked
public final class Autograder {
  private static final String SUBMISSION = "submission";

  /// @param share what the late penalty leaves of an upload at some time
  private record Graded(Grades grades, ToDoubleFunction<Instant> share) {}

  private Autograder() {}

  /// Takes the `autograder` folder. With `--prepare` after it, grades an empty submission instead,
  /// which runs the tests on the reference solution and records the outcome for all later runs.
  public static void main(String[] args) throws IOException {
    Path home = Path.of(args[0]).toAbsolutePath();
    if (args.length > 1 && args[1].equals("--prepare")) {
      prepare(home);
      return;
    }
    var metadata = GradescopeMetadata.read(home.resolve("submission_metadata.json"));
    Graded graded = grade(home, home.resolve(SUBMISSION), metadata);
    Optional<String> failure = graded.grades.failure();
    if (failure.isPresent()) {
      System.out.println("not graded: " + failure.get());
      System.exit(1);
    }
    Path report = home.resolve("source/report/learners/" + SUBMISSION + "/gradescope/results.json");
    JsonObject results = JsonParser.parseString(Texts.read(report)).getAsJsonObject();
    keepBetter(results, graded, metadata);
    Texts.write(home.resolve("results/results.json"), results.toString());
  }

  /// Gradescope counts the latest upload, so its total must include each exercise's best version.
  private static void keepBetter(JsonObject results, Graded graded, GradescopeMetadata metadata) {
    String time = metadata.createdAt();
    if (time == null) {
      return;
    }
    var maxima = new LinkedHashMap<String, Double>();
    var current = new ArrayList<Version>();
    for (WeekGrade week : graded.grades.weeks()) {
      for (ExerciseGrade exercise : week.exercises()) {
        maxima.put(exercise.exercise(), week.weight() * exercise.pointsMax());
        current.add(new Version(exercise.exercise(), time, week.weight() * exercise.points()));
      }
    }
    var history =
        new UploadHistory(metadata.attempts(), current, Instant.parse(time), maxima, graded.share);
    UploadHistory.Score score = history.score();
    results.addProperty("score", Double.valueOf(Grades.number(score.total())));
    results.addProperty("output", score.notes() + results.get("output").getAsString());
    results.add(
        "extra_data", GradescopeMetadata.GSON.toJsonTree(new ExtraData(history.versions())));
  }

  private static void prepare(Path home) throws IOException {
    Path empty = Files.createTempDirectory(home.resolve("source"), "empty");
    Grades grades = grade(home, empty, GradescopeMetadata.NONE).grades;
    TemporaryFiles.delete(empty);
    for (ExerciseGrade exercise : grades.exercises()) {
      if (exercise.state() == State.OUR_FAULT) {
        System.out.println("excluded: " + exercise.exercise() + ": " + exercise.message());
      }
    }
    System.out.println("Autograder points: " + Grades.number(grades.pointsMax()));
    if (grades.pointsMax() == 0 || grades.failure().isPresent()) {
      throw new IllegalStateException("the assignment cannot be graded on this machine");
    }
  }

  private static Graded grade(Path home, Path folder, GradescopeMetadata metadata)
      throws IOException {
    Path source = home.resolve("source");
    var options = new Properties();
    options.load(new StringReader(Texts.read(source.resolve(AutograderPackage.OPTIONS))));
    Settings written = Settings.read(source.resolve(AutograderPackage.SETTINGS));
    Settings settings = metadata.due().map(written::withDue).orElse(written);
    Course course = Course.at(source.resolve(AutograderPackage.COURSE));
    Path report = source.resolve(AutograderPackage.REPORT);
    ClassRules rules = ClassRules.keptIn(report);
    Assignment assignment =
        Assignment.of(course, settings, rules, name -> options.getProperty(name, ""));
    List<CourseModule> modules = assignment.modules();

    var sender = new Sender(Platform.GRADESCOPE, "", metadata.email(), false);
    var upload = new Upload(sender, folder, "", 0, metadata.submitted());
    var submissions = List.of(new Submission(SUBMISSION, folder, List.of(upload), settings.zone()));
    var review =
        new ClassReview(modules, settings, Roster.of(submissions), Extensions.NONE, List.of());
    String cohort = options.getProperty("cohort", "");
    var run = assignment.run(course, settings, cohort, report);
    List<Grades> grades = run.grade(submissions, review, 1, System.out, false);
    run.write(grades);

    // Gradescope shows the standard output to the instructor only.
    for (var match : review.findings().copies().getOrDefault(SUBMISSION, List.of())) {
      long percent = Math.round(100 * match.share());
      System.out.println("similar to the reference: " + match.exercise() + " (" + percent + "%)");
    }
    review.findings().leftOut().forEach(file -> System.out.println("left out: " + file));
    return new Graded(
        grades.getFirst(),
        time ->
            review
                .lateness()
                .of(submissions.getFirst(), modules.getFirst(), SubmissionTime.at(time, "upload"))
                .share());
  }
}
