package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Release;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.HandoutOptions;
import dev.rediscover.workshop.variant.ClassCopy;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The instructor's command that builds a handout or releases more weeks in it:
/// `./course handout DIR --week 2`.
@NullMarked
public final class HandoutCommand {
  private final Course course;
  private final Consumer<String> out;

  HandoutCommand(Course course, Consumer<String> out) {
    this.course = course;
    this.out = out;
  }

  /// Takes the [HandoutOptions].
  public static void main(String[] args) {
    HandoutOptions options = Arguments.parse(new HandoutOptions(), args);
    try {
      new HandoutCommand(Course.at(Arguments.root()), System.out::println)
          .run(
              folder(options.folder),
              Objects.toString(options.week, ""),
              options.cohort(),
              options.url,
              options.references);
    } catch (IllegalArgumentException e) {
      Refusal.end(String.valueOf(e.getMessage()));
    } catch (UncheckedIOException e) {
      Refusal.end("could not build the handout: " + e.getMessage());
    }
  }

  /// An unset shell variable must not stand for the current directory.
  private static Path folder(String option) {
    if (option.isBlank()) {
      throw new IllegalArgumentException("the handout needs a folder, such as ../autumn-27");
    }
    return RealPaths.ofOption(option);
  }

  /// Builds or updates the handout. An empty option keeps the value that the handout has; a new
  /// handout then gets all weeks, and the references that they need.
  ///
  /// @throws IllegalArgumentException with a message for the instructor
  void run(Path folder, String week, String cohort, String url, String references) {
    Path target = RealPaths.of(folder);
    if (target.startsWith(RealPaths.of(course.root()))) {
      throw new IllegalArgumentException(
          target + " is inside the course: choose a folder outside it, such as ../handout");
    }
    var repository = new HandoutRepository(target);
    Optional<HandoutSettings> previous = repository.settings();
    Release release = Release.at(course.root());
    previous.ifPresent(old -> requireSameMinor(target, old.release(), release));
    previous.ifPresent(_ -> repository.requireCommitted());
    String ownCohort = ReactorPom.read(course.root()).cohort();
    if (!ownCohort.isEmpty() && !cohort.isEmpty() && !cohort.equals(ownCohort)) {
      throw Refusal.of(
          "this copy belongs to cohort %s: use a fresh clone for %s", ownCohort, cohort);
    }
    var settings =
        new HandoutSettings(
            release,
            week.isEmpty()
                ? previous.map(HandoutSettings::week).orElse(course.lastWeek())
                : week(week),
            cohort.isEmpty() ? ownCohort : cohort,
            url.isEmpty() ? previous.map(HandoutSettings::url).orElse("") : url,
            references.isEmpty()
                ? previous.map(HandoutSettings::references).orElse(References.NEEDED)
                : References.parse(references));
    if (settings.hasSource() && settings.week() < course.lastWeek()) {
      throw Refusal.of(
          "--references source is the last release, so it needs --week %d", course.lastWeek());
    }
    previous.ifPresent(old -> requireSuccessor(old, settings));
    var points = HandoutPoints.of(course.root(), repository);
    if (!settings.cohort().equals(ownCohort)) {
      createCohort(settings.cohort());
    }

    Map<String, byte[]> files = HandoutFiles.of(course, settings, points.text());
    List<String> leaks =
        settings.hasSource() ? List.of() : new SolutionSearch(course).inFiles(files);
    if (!leaks.isEmpty()) {
      throw new IllegalArgumentException(
          "the handout was not written, because it would contain solutions:\n"
              + String.join("\n", leaks));
    }
    points.adopt(out);
    String contents = settings.weeks() + (settings.hasSource() ? " with all solutions" : "");
    // This comes first, because a release that ends in a merge conflict exposes the same.
    new Exposure(course, previous, settings).lines().forEach(out);
    out.accept(
        repository.release(files, "Release " + contents)
            ? "Released " + contents + " in " + target + "."
            : target + " already has the current version of " + contents + ".");
  }

  private int week(String option) {
    int week = option.matches("\\d{1,2}") ? Integer.parseInt(option) : 0;
    if (week < 1 || week > course.lastWeek()) {
      throw Refusal.of("week %s: expected a week number from 1 to %d", option, course.lastWeek());
    }
    return week;
  }

  private static void requireSameMinor(Path handout, Release needed, Release own) {
    if (!needed.hasSameMinor(own)) {
      throw Refusal.of(
          """
          %s needs release %s, but this clone is %s.
          A class stays on its minor release, so nothing was changed.
          Use the class's own clone, or run `git checkout %s` in a fresh one.
          For a new class, choose a new folder.\
          """,
          handout, needed.version(), own.version(), needed.revision());
    }
  }

  private static void requireSuccessor(HandoutSettings old, HandoutSettings next) {
    if (next.references().compareTo(old.references()) < 0) {
      throw Refusal.of(
          "the handout already has --references %s, and they would stay in its history:"
              + " use a new folder",
          old.references().word());
    }
    if (!old.cohort().equals(next.cohort())) {
      throw Refusal.of(
          "the handout has cohort \"%s\", not \"%s\": use the copy that built it,"
              + " repeat its --cohort in a fresh copy, or choose a new folder",
          old.cohort(), next.cohort());
    }
    if (next.week() < old.week()) {
      throw Refusal.of(
          "week %d is already released, and withdrawing it would remove the students' work:"
              + " if no student has it yet, use a new folder",
          old.week());
    }
  }

  private void createCohort(String cohort) {
    List<Problem> problems = ClassCopy.write(course, cohort);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }
    out.accept("This copy now belongs to cohort " + cohort + ". Commit it, and grade with it.");
  }
}
