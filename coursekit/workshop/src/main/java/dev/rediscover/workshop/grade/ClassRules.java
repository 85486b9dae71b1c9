package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.TextDecoder;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Refusal;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.score.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The points, checks and retired exercises by which a class is graded. A report folder keeps those
/// of its first run.
///
/// @param withheld the modules whose retired exercises earn no points
@NullMarked
record ClassRules(ClassPoints points, ClassReleases releases, List<String> withheld) {
  static final String FILE = "records/rules.txt";
  private static final String WITHHELD = "# No retired exercises: ";

  /// An exercise and its maximum in a row of `grades.csv`.
  private static final Pattern ROW =
      Pattern.compile(",exercise ([\\w.-]+),[a-z ]+,[\\d.]+,(\\d+),");

  /// The rules of this copy of the course.
  static ClassRules of(Course course) {
    return new ClassRules(
        PointLists.forGrading(course.root()),
        ClassChoice.of(course.root()).releases(),
        course.taught().stream()
            .filter(one -> one.retired().isWithheld())
            .map(CourseModule::name)
            .toList());
  }

  /// The rules that [#keepIn] has stored.
  static ClassRules keptIn(Path report) {
    String text = TextDecoder.read(report.resolve(FILE));
    if (!ClassReleases.isRecordedIn(text)) {
      throw Refusal.of("%s is damaged; restore it, or use a new folder", report.resolve(FILE));
    }
    return new ClassRules(
        ClassPoints.parse(text),
        ClassReleases.parse(text),
        text.lines()
            .filter(line -> line.startsWith(WITHHELD))
            .map(line -> line.substring(WITHHELD.length()))
            .toList());
  }

  /// The rules of a report folder, which are these rules of the course if the folder is new.
  ClassRules orThoseOf(Path report, Course course, Settings settings) {
    if (Files.exists(report.resolve(FILE))) {
      return keptIn(report);
    }
    Optional<String> checks = Records.checksOfEarlierGrader(report.resolve("records"));
    if (checks.isEmpty()) {
      return this;
    }
    // Releases up to 1.5.0 did not store their rules, and had no `release` line.
    ClassChoice choice = ClassChoice.of(course.root());
    String list = choice.text();
    return new ClassRules(
        earlierPoints(choice, points, settings, report.resolve("grades.csv")),
        ClassReleases.parse(
            ClassReleases.isRecordedIn(list) ? list : list + "\nchecks " + checks.get()),
        withheld.stream()
            .filter(name -> course.find(name).orElseThrow().retired().isUnlisted())
            .toList());
  }

  /// The first list that best explains the maximums in an earlier release's report.
  private static ClassPoints earlierPoints(
      ClassChoice choice, ClassPoints own, Settings settings, Path csv) {
    List<MatchResult> rows =
        ROW.matcher(Files.exists(csv) ? TextDecoder.read(csv) : "")
            .results()
            .filter(row -> !settings.points().containsKey(row.group(1)))
            .toList();
    return Stream.concat(
            Stream.of(choice.asksForCurrent() ? own : choice.listed()),
            Stream.of("1.3.0", "1.4.0", "1.5.0")
                .map(one -> ClassChoice.pointsOf(choice.root(), one)))
        .filter(list -> !list.entries().isEmpty())
        .min(
            Comparator.comparingLong(list ->
                rows.stream()
                    .filter(row -> !row.group(2).equals("" + list.points(row.group(1), 0)))
                    .count()))
        .orElse(own);
  }

  String text() {
    return PointLists.text(points, releases)
        + withheld.stream().map(name -> WITHHELD + name + "\n").collect(Collectors.joining());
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
