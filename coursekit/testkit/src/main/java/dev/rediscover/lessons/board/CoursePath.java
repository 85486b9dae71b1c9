package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.project.OptionalStages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Decides what a learner does next, for the boards, watch mode and the commands' defaults.
///
/// A finished exercise leads to its page's session on the learner's code, and then to the next
/// core exercise. Between two weeks come the wrap-up and the introduction, and after the last week
/// the final projects. Optional exercises are only offered. The path never returns to an earlier
/// week, because the learner may have skipped it on purpose.
@NullMarked
public final class CoursePath {
  /// The page that follows the last week, relative to the repository.
  public static final String FINAL_PROJECTS = ProjectTrack.MODULE + "/final-projects.md";

  /// The headings of a page's session. If it has both, the first one applies.
  private static final List<String> SESSIONS = List.of("On your server", "See it run");

  /// An unfinished exercise on the path.
  public record Stop(Path module, String exercise) {}

  private final Path module;
  private final Syllabus syllabus;
  private final String position;
  private final int week;
  private final List<String> open;
  private final Optional<Stop> next;

  /// @param position the exercise that the learner last worked on
  /// @param open the module's unfinished exercises
  public CoursePath(Path module, String position, Collection<String> open) {
    this.module = module;
    this.position = position;
    this.open = open.stream().sorted(ExerciseId.IN_ORDER).toList();
    syllabus = new Syllabus(module);
    week = ExerciseId.week(position);
    next =
        syllabus
            .next(position, open.stream().filter(this::isOnPath).toList())
            .map(id -> new Stop(module, id))
            .or(() -> modules().flatMap(this::openCoreOfLaterModule).findFirst());
  }

  /// An optional exercise is on the path only while the learner is in the middle of it.
  private boolean isOnPath(String id) {
    if (syllabus.isOptional(id) || OptionalStages.contains(id)) {
      return id.equals(position) && (week == 0 || !ExerciseSources.of(module).isUntouched(id));
    }
    return ExerciseId.week(id) >= week;
  }

  /// Drills, design labs and stages have no week, and lead to no other module.
  private Stream<Path> modules() {
    return week == 0 ? Stream.empty() : ExercisePages.modules(root()).stream();
  }

  private Path root() {
    return module.resolve("..").normalize();
  }

  private Stream<Stop> openCoreOfLaterModule(Path other) {
    List<String> ids = List.copyOf(ExercisePages.byId(other).keySet());
    if (ids.isEmpty() || ExerciseId.week(ids.getFirst()) <= week) {
      return Stream.empty();
    }
    var plan = new Syllabus(other);
    Progress progress = Progress.read(other);
    return ids.stream()
        .filter(id -> !plan.isOptional(id) && !progress.isDone(id))
        .map(id -> new Stop(other, id));
  }

  /// The next exercise, or empty at the end of the course or of a handout's weeks.
  public Optional<Stop> next() {
    return next;
  }

  /// Whether a session or a wrap-up comes before the next exercise.
  public boolean hasPagesFirst() {
    return !session().isEmpty() || endsWeek();
  }

  /// The unfinished optional exercises to offer beside the next one.
  public List<String> optional() {
    List<String> ofWeek = open.stream().filter(id -> ExerciseId.week(id) == week).toList();
    return endsWeek()
        ? ofWeek
        : next.map(stop -> syllabus.passedOver(position, stop.exercise(), ofWeek))
            .orElse(List.of());
  }

  /// The lines that name everything up to the next exercise, in the order in which to do it.
  ///
  /// @param describe returns the lines of that exercise
  public List<String> lines(Function<Stop, List<String>> describe) {
    var lines = new ArrayList<>(session());
    if (endsWeek()) {
      lines.add("The core path of week " + week + " is done.");
      syllabus.wrapUp(week).ifPresent(page -> lines.add(row("wrap-up", module, page)));
      next.flatMap(CoursePath::introduction).ifPresent(lines::add);
    }
    lines.addAll(next.map(describe).orElseGet(this::finalProjects));
    if (!optional().isEmpty()) {
      lines.add(Layout.row("optional", String.join(", ", optional())));
    }
    return lines;
  }

  /// Whether the path leaves the learner's week.
  boolean endsWeek() {
    return week > 0 && next.filter(stop -> ExerciseId.week(stop.exercise()) == week).isEmpty();
  }

  private List<String> session() {
    String page = Lesson.read(module).of(position).place();
    LessonPage text = LessonPage.readOrEmpty(module.resolve(page));
    return SESSIONS.stream()
        .map(text::section)
        .filter(section -> !open.contains(position) && !section.isEmpty())
        .findFirst()
        .map(section -> row("try it", module, page + "#" + Lesson.anchor(section.title())))
        .map(row -> List.of(position + " is done.", row))
        .orElse(List.of());
  }

  /// The introduction of a week in which the learner has not finished anything.
  private static Optional<String> introduction(Stop stop) {
    int week = ExerciseId.week(stop.exercise());
    boolean isNew =
        ExercisePages.byId(stop.module()).keySet().stream()
            .filter(id -> ExerciseId.week(id) == week)
            .noneMatch(Progress.read(stop.module())::isDone);
    return Optional.of(row("then", stop.module(), "week" + week + "/README.md")).filter(_ -> isNew);
  }

  /// A handout may lack these projects, or the last week, whose wrap-up links to them.
  private List<String> finalProjects() {
    boolean hasLastWeek =
        modules()
            .flatMap(each -> ExercisePages.weekFolders(each).stream())
            .map(folder -> LessonPage.readOrEmpty(folder.resolve("wrap-up.md")))
            .anyMatch(page -> page.text().contains(FINAL_PROJECTS));
    return hasLastWeek && Files.exists(root().resolve(FINAL_PROJECTS))
        ? List.of("next: a final project", Layout.row("read", FINAL_PROJECTS))
        : List.of();
  }

  private static String row(String label, Path module, String page) {
    return Layout.row(label, module.getFileName() + "/" + page);
  }
}
