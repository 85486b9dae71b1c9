package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.retired.RetiredHandout;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.Options;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Problem;
import dev.rediscover.workshop.course.Refusal;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.variant.ClassCopy;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The instructor's command that builds a handout or releases more weeks in it:
/// `./course handout DIR --week 2`.
@NullMarked
public final class HandoutCommand {
  /// These files stop the compile checks of released updaters, which would report correct code.
  private static final List<String> UPDATER_SHIMS =
      List.of(
          "exercises/project/src/main/update/SkipCompileCheck.java",
          "coursekit/raft/src/main/java/skip-compile-check.txt");

  private final Course course;
  private final Consumer<String> out;

  HandoutCommand(Course course, Consumer<String> out) {
    this.course = course;
    this.out = out;
  }

  /// Takes its options from the system properties.
  public static void main(String[] args) {
    Path root = Path.of(Options.text("course.root", "."));
    try {
      if (Options.text("rediscover.layers", "").contains("=mine")) {
        throw new IllegalArgumentException(
            "a handout needs the reference solutions: build it without -Dlayers=mine");
      }
      new HandoutCommand(Course.at(root), System.out::println)
          .run(
              folder(Options.needed("handout")),
              Options.text("week", ""),
              Options.text("cohort", ""),
              Options.text("handout.url", ""),
              Options.text("handout.references", ""));
    } catch (IllegalArgumentException e) {
      Refusal.end(root, String.valueOf(e.getMessage()));
    } catch (UncheckedIOException e) {
      Refusal.end(root, "could not build the handout: " + e.getMessage());
    }
  }

  /// Maven passes "true" for an option without a value.
  private static Path folder(String option) {
    if (option.equals("true")) {
      throw new IllegalArgumentException("-Dhandout needs a folder, as in -Dhandout=../autumn-27");
    }
    return Options.path(Path.of(""), option);
  }

  /// Builds or updates the handout. An empty option keeps the value that the handout has; a new
  /// handout then gets all weeks and all references.
  ///
  /// @throws IllegalArgumentException with a message for the instructor
  void run(Path folder, String week, String cohort, String url, String references) {
    Path target = Options.realPath(folder);
    if (target.startsWith(Options.realPath(course.root()))) {
      throw new IllegalArgumentException(
          target + " is inside the course: choose a folder outside it, such as ../handout");
    }
    var repository = new HandoutRepository(target);
    Optional<HandoutSettings> previous = repository.settings();
    String ownCohort = ReactorPom.read(course.root()).cohort();
    if (!ownCohort.isEmpty() && !cohort.isEmpty() && !cohort.equals(ownCohort)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "this copy belongs to cohort %s: use a fresh clone for %s",
              ownCohort,
              cohort));
    }
    var settings =
        new HandoutSettings(
            week.isEmpty()
                ? previous.map(HandoutSettings::week).orElse(course.lastWeek())
                : week(week),
            cohort.isEmpty() ? ownCohort : cohort,
            url.isEmpty() ? previous.map(HandoutSettings::url).orElse("") : url,
            references.isEmpty()
                ? previous.map(HandoutSettings::hasAllReferences).orElse(true)
                : isAll(references));
    previous.ifPresent(old -> requireSuccessor(old, settings));
    RetiredHandout retired = repository.retired(course);
    ClassChoice choice = ClassChoice.of(course.root());
    ClassPoints points = classPoints(repository, choice, previous.isEmpty());
    ClassReleases releases = classReleases(repository, choice, previous, settings);
    if (!settings.cohort().equals(ownCohort)) {
      createCohort(settings.cohort());
    }
    retired.adopt(out);

    Map<String, byte[]> files = HandoutFiles.of(course, settings, retired, points, releases);
    UPDATER_SHIMS.stream().filter(path -> !repository.needsShim(path)).forEach(files::remove);
    List<String> leaks = new SolutionSearch(course).inFiles(files);
    if (!leaks.isEmpty()) {
      throw new IllegalArgumentException(
          "the handout was not written, because it would contain solutions:\n"
              + String.join("\n", leaks));
    }
    if (!settings.hasAllReferences()) {
      out.accept(
          "With --references needed, the handout lacks ./course serve and the wrap-up sessions"
              + " that use it.");
    }
    adopt(points, releases);
    out.accept(
        repository.release(files, "Release " + settings.weeks())
            ? "Released " + settings.weeks() + " in " + target + ". Push it to your students."
            : target + " already has the current version of " + settings.weeks() + ".");
  }

  /// The list that the class began with, unless the instructor has asked for the current one.
  private ClassPoints classPoints(HandoutRepository repository, ClassChoice choice, boolean isNew) {
    if (isNew || choice.asksForCurrent()) {
      return choice.isRunningClass()
          ? PointLists.forGrading(course.root())
          : PointLists.current(course.root());
    }
    return repository
        .releasedText(ClassPoints.FILE)
        .map(ClassPoints::parse)
        .orElseGet(this::earlyPoints);
  }

  private ClassPoints earlyPoints() {
    return ClassChoice.pointsOf(course.root(), ClassChoice.LAST_WITHOUT_LIST);
  }

  /// The release with which the class first had each week, unless the instructor has asked for a
  /// later one. A week that the class does not have yet gets this release.
  private ClassReleases classReleases(
      HandoutRepository repository,
      ClassChoice choice,
      Optional<HandoutSettings> previous,
      HandoutSettings next) {
    int lastWeek =
        previous.isPresent() || choice.isRunningClass() ? previous.orElse(next).week() : -1;
    ClassReleases had =
        previous.isPresent() ? repository.releases(earlyPoints()) : choice.releases();
    return ClassReleases.of(
            week -> week <= lastWeek ? had.byWeek().get(week) : CheckHistory.COURSE.current())
        .withRequestIn(choice.text());
  }

  /// Records the list in this copy, where the grader reads it.
  private void adopt(ClassPoints points, ClassReleases releases) {
    Path root = course.root();
    if (!points.equals(PointLists.current(root))) {
      out.accept(
          "The class keeps the exercises and points that it began with."
              + " To choose the current ones, read docs/handout.md#exercises-and-points.");
    }
    String oldest = Collections.min(releases.byWeek(), CheckHistory.OLDEST_FIRST);
    String current = CheckHistory.COURSE.current();
    if (!oldest.equals(current)) {
      out.accept(
          "Checks that are newer than the class (release "
              + oldest
              + ") only give advice. To require them, add the line `checks "
              + current
              + "` to "
              + ClassPoints.FILE
              + ".");
    }
    String text = PointLists.text(points, releases);
    if (!ClassChoice.of(root).text().equals(text)) {
      Texts.write(root.resolve(ClassPoints.FILE), text);
      out.accept(ClassPoints.FILE + " has changed. Commit it, and grade with this copy.");
    }
  }

  private int week(String option) {
    int week = option.matches("\\d{1,2}") ? Integer.parseInt(option) : 0;
    if (week < 1 || week > course.lastWeek()) {
      throw Refusal.of("week %s: expected a week number from 1 to %d", option, course.lastWeek());
    }
    return week;
  }

  private static boolean isAll(String references) {
    if (!references.matches("all|needed")) {
      throw new IllegalArgumentException("references " + references + ": expected all or needed");
    }
    return references.equals("all");
  }

  private static void requireSuccessor(HandoutSettings old, HandoutSettings next) {
    if (old.hasAllReferences() && !next.hasAllReferences()) {
      throw new IllegalArgumentException(
          "the handout already has all references, and they would stay in its history:"
              + " use a new folder");
    }
    if (!old.cohort().equals(next.cohort())) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the handout has cohort \"%s\", not \"%s\": use the copy that built it,"
                  + " or a new folder",
              old.cohort(),
              next.cohort()));
    }
    if (next.week() < old.week()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "week %d is already released, and withdrawing it would remove the students' work",
              old.week()));
    }
  }

  private void createCohort(String cohort) {
    List<Problem> problems = ClassCopy.write(course, cohort, _ -> {});
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
    }
    out.accept("This copy now belongs to cohort " + cohort + ". Commit it, and grade with it.");
  }
}
