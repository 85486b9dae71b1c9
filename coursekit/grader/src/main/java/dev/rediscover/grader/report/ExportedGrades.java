package dev.rediscover.grader.report;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Every grade that a report folder has written to its import files. The instructor may have
/// imported any of them, and any other grade in the roster was set in the LMS.
///
/// A grade is stored under each of the student's identifiers, because a later roster or download
/// may have only some of them.
@NullMarked
final class ExportedGrades {
  private static final TypeToken<TreeMap<String, TreeSet<Double>>> FORMAT = new TypeToken<>() {};

  private final Path file;
  private final Map<String, Set<Double>> grades = new TreeMap<>();

  /// How many students have each identifier.
  private final Map<String, Integer> owners = new HashMap<>();

  /// Reads the exports of a report folder.
  ///
  /// @throws IllegalArgumentException if their record is damaged
  ExportedGrades(Path report, Roster roster) {
    file = report.resolve("records/exported-grades.json");
    for (Student student : roster.students()) {
      student.identifiers().forEach(key -> owners.merge(key, 1, Integer::sum));
    }
    try {
      var stored = new Gson().fromJson(Files.exists(file) ? Texts.read(file) : "", FORMAT);
      if (stored != null) {
        grades.putAll(stored);
      }
    } catch (JsonParseException | NumberFormatException damaged) {
      throw Refusal.of("%s is damaged; delete it, and the roster's grades are all kept", file);
    }
  }

  List<Double> of(Student student) {
    return keys(student).stream()
        .flatMap(key -> grades.getOrDefault(key, Set.of()).stream())
        .toList();
  }

  /// Adds the rows of an export, before any file has them.
  void record(List<GradebookRow> rows) {
    for (GradebookRow row : rows) {
      for (String key : keys(row.student())) {
        grades.computeIfAbsent(key, _ -> new TreeSet<>()).add(Double.valueOf(row.total()));
      }
    }
    Path draft = file.resolveSibling(file.getFileName() + ".part");
    Texts.write(draft, new Gson().toJson(grades));
    Unchecked.run(() -> Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE));
  }

  /// A namesake's export says nothing about this student.
  private List<String> keys(Student student) {
    return student.identifiers().stream().filter(key -> owners.getOrDefault(key, 0) == 1).toList();
  }
}
