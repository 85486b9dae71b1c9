package dev.rediscover.tools.watch;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.board.CoursePath;
import dev.rediscover.lessons.board.Layers;
import dev.rediscover.lessons.board.LearnerPosition;
import dev.rediscover.lessons.board.Retests;
import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.Hints;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.blame.Blame;
import dev.rediscover.tools.runner.EarlierStages;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What happens while a week is watched: which exercise is tested, what a key means, when it goes on.
///
/// Thread: one, that of the watch. It knows no terminal, no file that changes and no process.
final class WatchedWeek {
  /// What it can have done.
  interface Hands {
    /// An empty screen.
    void clear();

    /// A line on the screen.
    void say(String line);

    /// The terminal's current size.
    ScreenSize size();

    /// Compiles, then runs the tests of an exercise; whatever runs still is ended first. Afterwards
    /// [WatchedWeek#ended(boolean)] or [WatchedWeek#notCompiled] is called.
    void test(String exercise);

    /// Runs stages in the background and prints a summary, unless [#test] ends the run first.
    void retest(List<String> stages);

    /// Runs `./course blame` in the background, unless [#test] ends it first. Afterwards
    /// [WatchedWeek#showKeys] is called.
    void blame(String exercises);
  }

  private static final String KEYS =
      "Save a file to test again.  h hint   n next exercise   b board   q quit";

  private static final String KEYS_WITH_BLAME =
      "Save a file to test again.  h hint  w which method  n next  b board  q quit";

  /// The rows below the keys that report on the earlier stages, whose replay command wraps.
  private static final int RETEST_ROWS = 4;

  private static final Pattern HINT_COMMAND =
      Pattern.compile(".*course hint (\\S+)(?: (\\d{1,4}))?");

  private static final Pattern COMMAND = Pattern.compile("\\./course( [^`\n]+)");

  private final Workspace workspace;
  private final Path module;
  private final Lesson lesson;
  private final Syllabus syllabus;
  private final List<String> ids;
  private final Predicate<String> isDone;
  private final Hands hands;
  private String id;
  private final Set<String> hintsShown = new HashSet<>();

  /// The hints that the failures on the screen point to.
  private final List<String> hintsNamed = new ArrayList<>();

  /// It was done when the learner came to it: who works on it once more wants to stay.
  private boolean stays;

  /// The lines above the run that must not scroll off.
  private List<String> inView = List.of();

  /// The exercise or steps of the last run, separated by commas.
  private String tested = "";

  /// The earlier exercises that the last run has added.
  private List<String> retested = List.of();

  private boolean canBlame;
  private boolean over;

  /// @param isDone whether all checks of an exercise passed, the last time that it was tested
  /// @param id the exercise or step to begin with
  WatchedWeek(Workspace workspace, Predicate<String> isDone, Hands hands, String id) {
    this.workspace = workspace;
    module = workspace.module();
    this.isDone = isDone;
    this.hands = hands;
    lesson = Lesson.read(module);
    syllabus = new Syllabus(module);
    ids = ids(lesson);
    go(id);
  }

  /// The exercises that have tests, in order.
  private static List<String> ids(Lesson lesson) {
    return lesson.sections().keySet().stream()
        .filter(id -> !lesson.of(id).test().isEmpty())
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  /// The next open exercise from where the learner last worked; that exercise if none is left.
  static String firstOpen(Path module, Predicate<String> isDone) {
    List<String> ids = ids(Lesson.read(module));
    String position = LearnerPosition.read(module).filter(ids::contains).orElse(ids.getFirst());
    List<String> open = ids.stream().filter(isDone.negate()).toList();
    return new CoursePath(module, position, open)
        .next()
        .filter(stop -> stop.module().equals(module))
        .map(CoursePath.Stop::exercise)
        .orElse(position);
  }

  /// Tests the exercise: at the beginning, and whenever a file was saved.
  void test() {
    begin(List.of());
  }

  /// Runs the tests on an empty screen. The run names the page and the methods to edit.
  ///
  /// @param news the lines about the step that was just finished, which stay in view
  private void begin(List<String> news) {
    hands.clear();
    var kept = new ArrayList<>(news);
    String title = (news.isEmpty() ? "" : "Next is ") + title(id);
    if (ExerciseId.isLevel(id)) {
      // The requirements fill the screen by themselves, so the news follows them.
      hands.say(title);
      showRequirements();
    } else if (news.isEmpty()) {
      hands.say(title);
    } else {
      kept.add(title);
    }
    kept.forEach(hands::say);
    if (ProjectTrack.isModule(module)) {
      kept.add(
          Layout.row("edit", SourcePaths.pathIn(workspace.root(), workspace.server().directory())));
      hands.say(kept.getLast());
    }
    inView = news.isEmpty() ? List.of() : kept;
    hintsNamed.clear();
    // The finished steps run again, so that a later step cannot break them unnoticed.
    Stream<String> finished =
        steps().stream()
            .filter(isDone.or(workspace.progress()::isStale))
            .filter(step -> !step.equals(id));
    List<String> asked = Stream.concat(finished, Stream.of(id)).toList();
    tested = String.join(",", asked);
    retested = Retests.before(module, asked);
    canBlame = false;
    hands.test(tested);
  }

  /// The part of the terminal that a run may fill.
  ScreenSize screen() {
    ScreenSize size = hands.size();
    // A run begins with a blank row.
    int above = inView.isEmpty() ? 0 : size.height(inView) + 1;
    int below = size.height(KEYS) + (EarlierStages.of(id, ids).isEmpty() ? 0 : RETEST_ROWS);
    return size.minus(above + below);
  }

  /// The page folds a level's requirements, so that the learner does not see them early.
  private void showRequirements() {
    hands.say("");
    page().steps().stream()
        .filter(level -> level.number() == ExerciseId.step(id))
        .forEach(level -> Markdown.plainLines(level.requirements()).forEach(this::sayWrapped));
    hands.say("");
  }

  private void sayWrapped(String line) {
    Layout.paragraph(line).forEach(hands::say);
  }

  private LessonPage page() {
    return LessonPage.readOrEmpty(module.resolve(lesson.of(ExerciseId.exercise(id)).place()));
  }

  /// The steps of the current exercise.
  private List<String> steps() {
    return lesson.stepsOf(ExerciseId.exercise(id));
  }

  /// Shows a line of the tests' output.
  void printed(String line) {
    hands.say(line);
    Matcher command = HINT_COMMAND.matcher(line);
    if (command.matches() && lesson.has(command.group(1))) {
      hintsNamed.addAll(
          command.group(2) == null
              ? Hints.of(module, lesson, command.group(1))
              : Hints.numbered(module, lesson, command.group(1), Integer.parseInt(command.group(2)))
                  .stream()
                  .toList());
    }
  }

  private String moduleName() {
    return workspace.name();
  }

  /// The options that repeat this run's layers and server in a command.
  private String layers() {
    String server = ProjectTrack.isModule(module) ? workspace.server().flags() : "";
    return CourseCommand.options(Layers.of(workspace.properties()::getOrDefault).flags() + server);
  }

  private String title(String exercise) {
    return exercise + " " + lesson.of(exercise).title();
  }

  /// The run is over, and what it had to say is on the screen.
  ///
  /// @param green whether all that it was asked to run passed
  void ended(boolean green) {
    canBlame = !green && Blame.appliesTo(id) && Blame.hasFailed(module);
    if (!green || stays) {
      idle();
      return;
    }
    Optional<String> nextStep =
        steps().stream().filter(isDone.negate()).filter(step -> !step.equals(id)).findFirst();
    if (nextStep.isPresent()) {
      advance(nextStep.get(), "✓ " + title(id) + " is done.", List.of());
      return;
    }
    String done = ExerciseId.exercise(id);
    if (!page().section("Follow-ups").isEmpty()) {
      // A drill ends with its follow-ups, and the next one starts a timer, so the learner moves on.
      hands.say("✓ " + title(done) + " is done. Now answer its follow-ups aloud.");
      hands.say(Layout.row("read", moduleName() + "/" + lesson.of(done).place() + "#follow-ups"));
      hands.say(Layout.row("then", advice(done)));
      idle();
      return;
    }
    CoursePath path = pathAhead();
    Optional<String> next = nextHere(path);
    String message = "✓ " + title(done) + " is done. " + advice(done);
    if (next.equals(Optional.of(done))) {
      hands.say("Your old " + done + " passes, but the later exercises need its new version.");
      idle();
    } else if (next.isEmpty() || path.hasPagesFirst()) {
      // The run's board names those pages, so it stays on the screen.
      hands.say("");
      hands.say(message);
      lab().forEach(hands::say);
      hands.say(
          next.map(exercise -> "Press n to continue with " + exercise + ".")
              .orElseGet(() -> endOfModule(path)));
      idle();
    } else {
      advance(next.get(), message, path.optional());
    }
  }

  /// The path after the current exercise, whether that is finished or skipped.
  private CoursePath pathAhead() {
    String current = ExerciseId.exercise(id);
    List<String> open = ids.stream().filter(isDone.or(current::equals).negate()).toList();
    return new CoursePath(module, current, open);
  }

  private Optional<String> nextHere(CoursePath path) {
    return path.next().filter(stop -> stop.module().equals(module)).map(CoursePath.Stop::exercise);
  }

  private String endOfModule(CoursePath path) {
    return path.next()
        .map(stop -> CourseCommand.of("watch", "week" + ExerciseId.week(stop.exercise())))
        .map(command -> "To continue, press q and run: " + command + layers())
        .orElse("No core exercise is left after this one.");
  }

  private String advice(String done) {
    return ProjectTrack.isStage(done) || HandoutLayout.lacksSource(workspace.root())
        ? "Remember to commit it."
        : "Compare with the reference: " + CourseCommand.of("compare", done);
  }

  /// @param optional the exercises to offer beside the next one
  private void advance(String next, String message, List<String> optional) {
    var news = new ArrayList<>(List.of(message));
    news.addAll(lab());
    if (!optional.isEmpty()) {
      String command = CourseCommand.of("watch", optional.getFirst()) + layers();
      news.add(Layout.row("optional", String.join(", ", optional) + "\n" + command));
    }
    go(next);
    begin(news);
  }

  /// The row for the lab at the end of the current step. Empty if it has none.
  private List<String> lab() {
    String where =
        "under \"See it run\" in step " + ExerciseId.step(id) + " of " + ExerciseId.exercise(id);
    return page().steps().stream()
        .filter(step -> ExerciseId.isStep(id) && step.number() == ExerciseId.step(id))
        .filter(step -> !step.lab().isEmpty())
        .map(step -> Layout.row("lab", labCommand(step.lab()) + where))
        .toList();
  }

  /// A lab of several commands needs its page, so none of them is shown.
  private static String labCommand(String lab) {
    List<String> commands =
        COMMAND.matcher(lab).results().map(each -> each.group(1)).distinct().toList();
    return commands.size() == 1 ? CourseCommand.PROGRAM + commands.getFirst() + "\n" : "";
  }

  /// No test ran. The first error comes first, so the end of a long message gives way.
  void notCompiled(List<String> error) {
    ScreenSize size = hands.size();
    var lines = new ArrayList<>(error.stream().flatMap(String::lines).toList());
    int room = size.room() - size.height(KEYS);
    if (size.height(lines) > room) {
      String note = "… for the rest, run: " + CourseCommand.of("test", id) + layers();
      while (lines.size() > 1 && size.height(lines) + size.height(note) > room) {
        lines.removeLast();
      }
      lines.add(note);
    }
    lines.forEach(hands::say);
    hands.say(KEYS);
  }

  /// The earlier stages run only now, so that they do not delay the result of the current one.
  private void idle() {
    showKeys();
    List<String> earlier = EarlierStages.of(id, ids);
    if (!earlier.isEmpty()) {
      hands.say("Retesting " + EarlierStages.range(earlier) + " until the next save ...");
      hands.retest(earlier);
    }
  }

  private void skip() {
    CoursePath path = pathAhead();
    Optional<String> next = nextHere(path);
    if (next.isPresent()) {
      go(next.get());
      test();
    } else {
      hands.say(endOfModule(path));
    }
  }

  private void go(String exercise) {
    List<String> steps = lesson.stepsOf(exercise);
    id =
        steps.isEmpty()
            ? exercise
            : steps.stream().filter(isDone.negate()).findFirst().orElse(steps.getLast());
    hintsShown.clear();
    stays = isDone.test(id);
  }

  /// A key was pressed; one without a meaning does nothing.
  void key(int key) {
    switch (Character.toLowerCase(key)) {
      case 'h' -> hint();
      case 'n' -> skip();
      case 'w' -> blame();
      case 'b' -> board();
      case 'q', -1 -> over = true;
      default -> {}
    }
  }

  private void blame() {
    if (canBlame) {
      hands.blame(
          Stream.concat(Stream.of(tested), retested.stream()).collect(Collectors.joining(",")));
    }
  }

  private void hint() {
    Optional<String> next =
        Stream.concat(hintsNamed.stream(), Hints.of(module, lesson, id).stream())
            .filter(hint -> !hintsShown.contains(hint))
            .findFirst();
    if (next.isPresent()) {
      hintsShown.add(next.get());
      hands.say("");
      next.get().lines().forEach(this::sayWrapped);
    } else {
      String place = moduleName() + "/" + lesson.of(id).place();
      hands.say("That was the last hint. The lesson has more: " + place);
    }
  }

  private void board() {
    hands.clear();
    hands.say(moduleName());
    for (String each : ids) {
      hands.say(boardRow(each, syllabus.isOptional(each) ? " (optional)" : ""));
      lesson.stepsOf(each).forEach(step -> hands.say("  " + boardRow(step, "")));
    }
    hands.say("");
    String all = ProjectTrack.isModule(module) ? "project" : moduleName();
    hands.say(Layout.row("test all", CourseCommand.of("test", all) + layers()));
    showKeys();
  }

  void showKeys() {
    hands.say(canBlame ? KEYS_WITH_BLAME : KEYS);
  }

  private String boardRow(String each, String note) {
    String mark = isDone.test(each) ? "✓ " : "· ";
    return mark
        + title(each)
        + note
        + workspace.progress().note(each)
        + (each.equals(id) ? "   <- you are here" : "");
  }

  /// Whether the learner has had enough.
  boolean isOver() {
    return over;
  }
}
