package dev.rediscover.grader.grade;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.grade.GradescopeMetadata.ExtraData;
import dev.rediscover.grader.grade.GradescopeMetadata.Version;
import dev.rediscover.grader.judge.Sandbox;
import dev.rediscover.grader.roster.Extensions;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.SubmissionTime;
import dev.rediscover.grader.submission.Upload;
import dev.rediscover.grader.submission.Upload.Platform;
import dev.rediscover.grader.submission.Upload.Sender;
import dev.rediscover.lessons.io.TemporaryFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
  private static final String NOT_GRADED =
      "This upload was not graded, because the autograder failed or was stopped. "
          + "Ask your instructor to rerun it, so that it counts with its original time.";

  /// An upload that is ready to be graded.
  ///
  /// @param share what the late penalty leaves of an upload at some time
  private record Job(
      Grade.Run run, Submission submission, ClassReview review, ToDoubleFunction<Instant> share) {}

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
    Job job = job(home, home.resolve(SUBMISSION), metadata);
    carryEarlierPoints(home, job, metadata);
    Grades grades = grade(job);
    Optional<String> failure = grades.failure();
    if (failure.isPresent()) {
      System.out.println("not graded: " + failure.get());
      System.exit(1);
    }
    Path report = home.resolve("source/report/learners/" + SUBMISSION + "/gradescope/results.json");
    JsonObject results = JsonParser.parseString(Texts.read(report)).getAsJsonObject();
    keepBetter(results, grades, job, metadata);
    write(home, results);
  }

  /// Writes the results that remain if grading fails or is killed. With nothing to carry there are
  /// none, so that Gradescope reports an autograder error instead of a score of 0.
  private static void carryEarlierPoints(Path home, Job job, GradescopeMetadata metadata)
      throws IOException {
    UploadHistory.Score score = UploadHistory.withoutGrading(metadata.attempts(), job.share);
    if (score.total() > 0 || !score.versions().isEmpty()) {
      var results = new JsonObject();
      results.addProperty("output", NOT_GRADED);
      results.addProperty("output_format", "text");
      results.addProperty("visibility", "visible");
      results.addProperty("stdout_visibility", "hidden");
      setScore(results, score);
      write(home, results);
    }
  }

  /// Gradescope counts the latest upload, so its total must include each exercise's best version.
  private static void keepBetter(
      JsonObject results, Grades grades, Job job, GradescopeMetadata metadata) {
    String time = metadata.createdAt();
    if (time == null) {
      return;
    }
    var maxima = new LinkedHashMap<String, Double>();
    var current = new ArrayList<Version>();
    for (WeekGrade week : grades.weeks()) {
      for (ExerciseGrade exercise : week.exercises()) {
        maxima.put(exercise.exercise(), week.weight() * exercise.pointsMax());
        current.add(new Version(exercise.exercise(), time, week.weight() * exercise.points()));
      }
    }
    var history =
        new UploadHistory(metadata.attempts(), current, Instant.parse(time), maxima, job.share);
    setScore(results, history.score());
  }

  private static void setScore(JsonObject results, UploadHistory.Score score) {
    results.addProperty("score", Double.valueOf(Grades.number(score.total())));
    results.addProperty("output", score.notes() + results.get("output").getAsString());
    results.add("extra_data", GradescopeMetadata.GSON.toJsonTree(new ExtraData(score.versions())));
  }

  /// Replaces the results atomically, so that a kill leaves a complete file.
  private static void write(Path home, JsonObject results) throws IOException {
    Path draft = home.resolve("results/results.json.new");
    Texts.write(draft, results.toString());
    Files.move(draft, draft.resolveSibling("results.json"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static void prepare(Path home) throws IOException {
    Path empty = Files.createTempDirectory(home.resolve("source"), "empty");
    Grades grades = grade(job(home, empty, GradescopeMetadata.NONE));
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

  private static Job job(Path home, Path folder, GradescopeMetadata metadata) throws IOException {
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
    Submission submission = submissions.getFirst();
    return new Job(
        run,
        submission,
        review,
        time ->
            review
                .lateness()
                .of(submission, modules.getFirst(), SubmissionTime.at(time, "upload"))
                .share());
  }

  private static Grades grade(Job job) throws IOException {
    Sandbox.ofThisMachine().prepareOwnContainer();
    ClassReview review = job.review;
    List<Grades> grades = job.run.grade(List.of(job.submission), review, 1, System.out, false);
    job.run.write(grades);

    // Gradescope shows the standard output to the instructor only.
    for (var match : review.findings().copies().getOrDefault(SUBMISSION, List.of())) {
      long percent = Math.round(100 * match.share());
      System.out.println("similar to the reference: " + match.exercise() + " (" + percent + "%)");
    }
    review.findings().leftOut().forEach(file -> System.out.println("left out: " + file));
    return grades.getFirst();
  }
}
