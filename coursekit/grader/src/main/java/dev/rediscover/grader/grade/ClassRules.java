package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.PointLists;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Release;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The release and the points by which a class is graded. A report folder keeps those of its first
/// run.
@NullMarked
record ClassRules(Release release, ClassPoints points) {
  static final String FILE = "records/rules.txt";

  /// Every release reads this line of every other, so its form must not change.
  private static final Pattern RELEASE = Pattern.compile("(?m)^# Release (\\d[\\w.-]*)$");

  /// The rules of this copy of the course.
  static ClassRules of(Course course) {
    return new ClassRules(Release.at(course.root()), PointLists.forGrading(course.root()));
  }

  /// The rules that [#keepIn] has stored.
  static ClassRules keptIn(Path report) {
    ClassPoints points = ClassPoints.read(report.resolve(FILE));
    if (points.entries().isEmpty()) {
      throw Refusal.of("%s is damaged; restore it, or use a new folder", report.resolve(FILE));
    }
    return new ClassRules(releaseOf(report).orElseThrow(), points);
  }

  /// The release that began a report folder, or nothing if no grader has used the folder.
  static Optional<Release> releaseOf(Path report) {
    Path file = report.resolve(FILE);
    if (Files.exists(file)) {
      Matcher line = RELEASE.matcher(TextDecoder.read(file));
      return Optional.of(line.find() ? new Release(line.group(1)) : Release.UNRECORDED);
    }
    return hasResults(report) ? Optional.of(Release.UNRECORDED) : Optional.empty();
  }

  /// Up to 1.5.0, a folder has no rules. If its run was interrupted, it has no pages either.
  private static boolean hasResults(Path report) {
    Path records = report.resolve("records");
    List<Path> modules = Files.isDirectory(records) ? FileBytes.list(records) : List.of();
    return modules.stream().anyMatch(module -> Files.exists(module.resolve(Records.TRIED)))
        || (Files.isDirectory(report.resolve("learners"))
            && Files.exists(report.resolve("grades.csv")));
  }

  /// Whether the folder was begun by another minor release, which alone may grade into it.
  boolean conflictsWith(Path report) {
    return releaseOf(report).filter(theirs -> !theirs.hasSameMinor(release)).isPresent();
  }

  /// The rules of a report folder, which are these rules if the folder is new.
  ///
  /// @throws IllegalArgumentException if this release must not grade into the folder
  ClassRules orThoseOf(Path report) {
    Optional<Release> theirs = releaseOf(report);
    if (conflictsWith(report)) {
      throw Refusal.of(
          """
          Nothing was graded or changed, because a class stays on one minor release.
          This clone is release %s, but the report folder belongs to %s.
          To regrade, check out %s, or your class's own commit on top of it.
          To grade with this release, use a new report folder.\
          """,
          release.version(),
          theirs.get().equals(Release.UNRECORDED) ? "1.8.0 or earlier" : theirs.get().version(),
          theirs.get().revision());
    }
    if (theirs.isPresent()) {
      return keptIn(report);
    }
    List<String> inTheWay = StoredGrades.classFilesIn(report);
    if (!inTheWay.isEmpty()) {
      throw Refusal.of(
          "%s is not a report folder, and grading would overwrite its %s. Use a new folder.",
          report, String.join(", ", inTheWay));
    }
    return this;
  }

  String text() {
    return "# Release " + release.version() + "\n" + PointLists.text(points);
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
