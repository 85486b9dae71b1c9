package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Refusal;
import dev.rediscover.workshop.course.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The exercises and points by which a class is graded. A report folder keeps those of its first
/// run.
@NullMarked
record ClassRules(ClassPoints points) {
  static final String FILE = "records/rules.txt";

  /// The rules of this copy of the course.
  static ClassRules of(Course course) {
    return new ClassRules(PointLists.forGrading(course.root()));
  }

  /// The rules that [#keepIn] has stored.
  static ClassRules keptIn(Path report) {
    ClassPoints points = ClassPoints.read(report.resolve(FILE));
    if (points.entries().isEmpty()) {
      throw Refusal.of("%s is damaged; restore it, or use a new folder", report.resolve(FILE));
    }
    return new ClassRules(points);
  }

  /// The rules of a report folder, which are these rules if the folder is new.
  ClassRules orThoseOf(Path report) {
    return Files.exists(report.resolve(FILE)) ? keptIn(report) : this;
  }

  String text() {
    return PointLists.text(points);
  }

  /// Stores the rules in a report folder that has none.
  void keepIn(Path report) {
    if (!Files.exists(report.resolve(FILE))) {
      // A list that a full disk has cut short would leave out exercises.
      Path draft = report.resolve(FILE + ".part");
      Texts.write(draft, text());
      Unchecked.run(() -> Files.move(draft, report.resolve(FILE)));
    }
  }
}
