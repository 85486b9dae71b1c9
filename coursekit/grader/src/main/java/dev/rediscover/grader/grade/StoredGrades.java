package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.lessons.io.TextDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.NullMarked;

/// Shows the grades in a report folder of any release. It only reads the exported files, so it
/// computes no grade by this release's rules.
@NullMarked
final class StoredGrades {
  private static final String GRADEBOOK = "gradebook.csv";
  private static final String EXERCISES = "grades.csv";
  private static final List<String> CLASS_FILES =
      List.of(
          "index.html",
          GRADEBOOK,
          "gradebook-canvas.csv",
          "gradebook-moodle.csv",
          "gradebook-blackboard.csv",
          EXERCISES);
  private static final CSVFormat FORMAT = CSVFormat.DEFAULT.builder().setHeader().get();

  private StoredGrades() {}

  /// The names of the class page and of the exports that a folder has.
  static List<String> classFilesIn(Path folder) {
    return CLASS_FILES.stream().filter(name -> Files.exists(folder.resolve(name))).toList();
  }

  /// One line for each grade, and then where the pages and exports are.
  ///
  /// @throws IllegalArgumentException if it is not a report folder
  static List<String> describe(Path report) {
    if (ClassRules.releaseOf(report).isEmpty()) {
      throw Refusal.of("%s is not a report folder. To grade into it, add --submissions.", report);
    }
    List<String> files = classFilesIn(report);
    if (!files.contains(GRADEBOOK) && !files.contains(EXERCISES)) {
      return List.of(report + " has no exported grades, as after an interrupted run.");
    }
    var lines = new ArrayList<>(grades(report, files.contains(GRADEBOOK) ? GRADEBOOK : EXERCISES));
    lines.addAll(List.of("", "Pages and exports in " + report + ":"));
    Stream.concat(files.stream(), Stream.of("learners/NAME/, with each student's page and exports"))
        .forEach(name -> lines.add("  " + name));
    return List.copyOf(lines);
  }

  private static List<String> grades(Path report, String name) {
    Path file = report.resolve(name);
    try (CSVParser rows = CSVParser.parse(TextDecoder.read(file), FORMAT)) {
      return name.equals(GRADEBOOK) ? totals(rows) : sumsByWeek(rows);
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      return List.of(name + " is damaged or was edited, so read the grades in index.html.");
    }
  }

  private static List<String> totals(CSVParser rows) {
    return rows.stream()
        .map(row ->
            line(row.get("student"), row.get("total"), row.get("points max"), row.get("status")))
        .toList();
  }

  /// Release 1 wrote no gradebook, and this file lacks the weights that a total needs.
  private static List<String> sumsByWeek(CSVParser rows) {
    var weeks = new LinkedHashMap<List<String>, List<CSVRecord>>();
    for (CSVRecord row : rows) {
      List<String> key = List.of(row.get("submission"), row.get("week"));
      weeks.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
    }
    var lines = new ArrayList<String>();
    weeks.forEach((key, own) ->
        lines.add(line(key.getFirst(), sum(own, "points"), sum(own, "points max"), key.getLast())));
    return List.copyOf(lines);
  }

  /// A submission that was not graded has only blank cells, and so has no sum.
  private static String sum(List<CSVRecord> rows, String column) {
    return rows.stream()
        .map(row -> row.get(column))
        .filter(cell -> !cell.isEmpty())
        .map(Double::valueOf)
        .reduce(Double::sum)
        .map(Grades::number)
        .orElse("");
  }

  /// Students choose their names, so a control character must not reach the terminal.
  private static String line(String student, String points, String maximum, String remark) {
    String grade = points.isEmpty() ? "no grade" : points + " of " + maximum;
    return String.format(Locale.ROOT, "%-30s %14s  %s", student, grade, remark)
        .replaceAll("\\p{Cc}", " ");
  }
}
