package dev.rediscover.grader.report;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.lessons.io.Unchecked;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Writes all reports: the class's in the folder itself, and a folder for each submission.
public final class Reports {
  private static final String LEARNERS = "learners";

  private Reports() {}

  /// The way from the class's page to a learner's.
  static String link(String submission) {
    String name = URLEncoder.encode(submission, StandardCharsets.UTF_8).replace("+", "%20");
    return LEARNERS + "/" + name + "/index.html";
  }

  /// Writes them.
  ///
  /// @return the console's summary of what the instructor should know before an import
  public static List<String> write(
      Path folder, List<Grades> grades, Settings settings, ClassFindings findings, TestCode code) {

    Mistakes mistakes = findings.mistakes();
    var exported = new ExportedGrades(folder, findings.roster());
    var gradebooks = new Gradebooks(findings, grades, settings.assignment(), exported);
    exported.record(gradebooks.rows().stream().filter(GradebookRow::isExported).toList());
    var names = new StudentNames(findings.roster());
    Texts.write(folder.resolve("index.html"), ClassPage.of(grades, findings, gradebooks));
    gradebooks.files().forEach((name, text) -> writeCsv(folder.resolve(name), text));
    // Classroom 50's variables describe one submission.
    Map<String, String> environment = grades.size() == 1 ? System.getenv() : Map.of();
    writeCsv(folder.resolve("grades.csv"), Csv.of(grades, mistakes));
    List<Grades> held =
        gradebooks.rows().stream().filter(GradebookRow::isHeld).map(GradebookRow::grades).toList();
    for (Grades one : grades) {
      Path own = folder.resolve(LEARNERS).resolve(one.submission());
      Texts.write(
          own.resolve("index.html"),
          LearnerPage.of(one, names.text(one.submission()), held.contains(one), mistakes));
      Texts.write(own.resolve("junit.xml"), JUnitXml.of(one));
      Path gradescope = own.resolve("gradescope/results.json");
      Path classroom = own.resolve("classroom50/result.json");
      if (one.failure().isPresent()) {
        // Both formats require a score, and an earlier run may have written one.
        delete(gradescope);
        delete(classroom);
      } else {
        Texts.write(gradescope, Json.text(Gradescope.of(one, code.titles())));
        Texts.write(classroom, Json.text(Classroom50.of(one, settings, environment)));
      }
      Texts.write(own.resolve("exercism/results.json"), Json.text(Exercism.of(one, code)));
    }
    return gradebooks.summary();
  }

  /// A file that a full disk has cut short would still import, with 1 in place of 15.
  private static void writeCsv(Path file, String text) {
    try {
      Texts.write(file, text);
    } catch (UncheckedIOException e) {
      delete(file);
      throw e;
    }
  }

  private static void delete(Path file) {
    Unchecked.run(() -> Files.deleteIfExists(file));
  }
}
