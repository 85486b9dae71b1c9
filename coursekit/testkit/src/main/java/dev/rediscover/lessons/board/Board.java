package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Outcome;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.limits.Patience;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What is printed after a run: for a learner's module the board, for every other one line and its
/// failures in full.
public final class Board {

  private static final int ID_WIDTH_MIN = 5;
  private static final int TITLE_AND_ID = 50;
  private static final String OPTIONAL = " *";

  private final RunResult run;
  private final Lesson lesson;
  private final Surroundings around;
  private final Story story;
  private final Syllabus syllabus;
  private final ScreenSize screen = ScreenSize.ofThisRun();

  Board(RunResult run, Lesson lesson) {
    this(run, lesson, Surroundings.NONE);
  }

  public Board(RunResult run, Lesson lesson, Surroundings around) {
    this.run = run;
    this.lesson = lesson;
    this.around = around;
    story = new Story(run, lesson, around.layers());
    syllabus = new Syllabus(run.folder());
  }

  public String text() {
    return text(null);
  }

  /// The board without the screen of `printed`, which is already in view. It may be null.
  public String text(CheckResult printed) {
    return text(printed, 0);
  }

  /// The same, if `rowsBelow` rows of other output already follow the screen of `printed`.
  public String text(CheckResult printed, int rowsBelow) {
    if (!run.learners()) {
      return String.join("\n", reference()) + "\n";
    }
    return "\n" + String.join("\n", lines(printed, rowsBelow)) + "\n";
  }

  private List<String> lines(CheckResult printed, int rowsBelow) {
    var guided = new NextStep(run, lesson, syllabus, around);
    List<String> next = isProject() ? project().next() : guided.lines();
    List<String> brief = new BriefBoard(run, lesson, around).lines(next);
    List<String> warnings = isProject() ? List.of() : around.warnings();
    if (run.checks().noneMatch(check -> check.outcome().isFailure())) {
      return run.isWatched() ? concat(warnings, notRun(), notes(brief)) : board(warnings, next);
    }
    if (run.isFocused()) {
      List<String> causes = concat(around.possibleCauses(), codeWarnings());
      return new FailureScreens(run, story, screen, printed, true, rowsBelow)
          .above(board(warnings, next), causes, brief);
    }
    // The board of a week or module fills the screen by itself, so the reports follow it.
    CheckResult lead = isProject() ? printed : guided.failure().orElse(null);
    var screens = new FailureScreens(run, story, screen, lead, false, 0);
    return concat(
        board(warnings, List.of()), screens.above(next, List.of(), BriefBoard.withoutTest(next)));
  }

  /// The whole board, which ends with `next`.
  private List<String> board(List<String> warnings, List<String> next) {
    List<String> gap = List.of("");
    if (isProject()) {
      // The checks after a stage's first failure never run, so they are not mentioned.
      return concat(project().rows(), notes(concat(gap, next)));
    }
    List<String> retired = run.isFocused() ? List.of() : ProgressNotes.retired(around.progress());
    List<String> end = concat(gap, retired, ProgressNotes.stale(around.progress()), next);
    return concat(warnings, warnings.isEmpty() ? List.of() : gap, learners(), notes(end));
  }

  /// The notes on the run, and then `end`.
  private List<String> notes(List<String> end) {
    return concat(codeWarnings(), skipped(), end);
  }

  private List<String> codeWarnings() {
    return concat(editedTests(), around.graderNotes());
  }

  private boolean isProject() {
    return ProjectTrack.isModule(run.folder());
  }

  private ProjectBoard project() {
    return new ProjectBoard(run, lesson, around, ProjectTrack.serverFlags());
  }

  @SafeVarargs
  private static List<String> concat(List<String>... parts) {
    var lines = new ArrayList<String>();
    for (List<String> part : parts) {
      lines.addAll(part);
    }
    return lines;
  }

  private List<String> learners() {
    var lines = new ArrayList<>(notRun());
    if (!lines.isEmpty()) {
      lines.add("");
    }
    List<String> done =
        run.numbered().stream()
            .filter(each -> each.state() == ExerciseResult.State.DONE)
            .map(ExerciseResult::id)
            .toList();
    Map<String, Integer> points =
        run.numbered().stream()
            .collect(Collectors.toMap(ExerciseResult::id, ExerciseResult::points));
    String score = new Totals(points, done::contains).text(syllabus);
    long notRun =
        run.numbered().stream()
            .filter(exercise -> exercise.state() == ExerciseResult.State.NOT_RUN)
            .count();
    score = notRun == 0 ? score : score + ", " + notRun + " not run";
    boolean areWhole =
        !run.numbered().isEmpty() && run.numbered().stream().allMatch(around.module()::isWhole);
    score = run.namesSteps() && !areWhole ? "selected steps only" : score;
    lines.add(Layout.ends(run.module(), run.namesTests() ? "selected tests only" : score));
    lines.addAll(rows());
    lines.addAll(OtherTests.rows(run));
    if (!around.layers().mine().isEmpty()) {
      lines.add("  built on your own " + around.layers().named() + ", not on the reference");
    }
    return lines;
  }

  /// Many checks with the same reason share one line.
  private List<String> skipped() {
    var byReason =
        run.checks()
            .filter(check -> check.outcome() == Outcome.SKIPPED)
            .collect(
                Collectors.groupingBy(
                    CheckResult::reason, LinkedHashMap::new, Collectors.toList()));
    var lines = new ArrayList<String>();
    byReason.forEach((reason, checks) -> {
      if (checks.size() > 5) {
        lines.add("- skipped " + checks.size() + " checks: " + reason);
      } else {
        checks.forEach(check -> lines.add("- skipped " + check.testName() + ": " + reason));
      }
    });
    return lines;
  }

  /// Names each edited test, and how to restore it. Its results still count on the board, because
  /// the edit may be only a debug print.
  private List<String> editedTests() {
    var lines = new ArrayList<String>();
    for (String path : around.editedTests()) {
      String file = path.substring(path.lastIndexOf('/') + 1);
      lines.add("! " + file + " was modified, so its results are unreliable");
      lines.add(Layout.row("undo", CourseCommand.of("restore", run.module() + "/" + path)));
    }
    return lines;
  }

  /// The exercises under their weeks, with predictions and bug hunts in groups of their own.
  private List<String> rows() {
    var lines = new ArrayList<String>();
    int week = 0;
    String group = "";
    for (ExerciseResult exercise : run.numbered()) {
      String id = exercise.id();
      if (ExerciseId.week(id) != week) {
        week = ExerciseId.week(id);
        group = "";
        lines.addAll(List.of("", syllabus.title(week)));
      }
      String own = ExerciseId.isHunt(id) ? "Bug hunts" : "Predictions";
      if (ExerciseId.isQuestion(id) && !own.equals(group)) {
        group = own;
        lines.add("  " + group + " (optional)");
      }
      lines.add(row(exercise));
      lesson.stepsOf(id).forEach(step -> lines.add(stepRow(exercise, step)));
    }
    if (run.numbered().stream().anyMatch(this::isMarked)) {
      lines.add(" " + OPTIONAL + " optional");
    }
    return lines;
  }

  private boolean isMarked(ExerciseResult exercise) {
    return syllabus.isOptional(exercise.id()) && !ExerciseId.isQuestion(exercise.id());
  }

  private String row(ExerciseResult exercise) {
    var state = exercise.state();
    String word = BoardRow.word(exercise, around);
    String checks = exercise.passed() + "/" + exercise.counted();
    if (run.namesSteps() && !around.module().isWhole(exercise)) {
      List<String> steps = lesson.stepsOf(exercise.id());
      long done = steps.stream().filter(around.progress()::isDone).count();
      if (!state.isFailure() && done > 0) {
        boolean isDone = around.progress().isDone(exercise.id());
        state = isDone ? ExerciseResult.State.DONE : ExerciseResult.State.BEGUN;
      }
      word = done + " of " + steps.size() + " steps";
      checks = "";
    }
    String left =
        state.mark
            + " "
            + Layout.padded(exercise.id(), idWidth())
            + title(exercise)
            + (isMarked(exercise) ? OPTIONAL : "");
    return BoardRow.columns(left, word, checks) + around.module().pointsOf(exercise) + " pt";
  }

  /// A step that was not selected shows its last known result.
  private String stepRow(ExerciseResult exercise, String id) {
    Optional<ExerciseResult> step =
        exercise.steps().stream().filter(each -> each.id().equals(id)).findFirst();
    var known =
        around.progress().isDone(id) ? ExerciseResult.State.DONE : ExerciseResult.State.NOT_RUN;
    String mark = step.map(ExerciseResult::state).orElse(known).mark;
    return BoardRow.columns(
            "  " + mark + " " + id + " " + lesson.of(id).title(),
            step.map(each -> BoardRow.word(each, around))
                .orElse(around.progress().isStale(id) ? "stale" : known.word),
            step.map(each -> each.passed() + "/" + each.counted()).orElse(""))
        .stripTrailing();
  }

  private String title(ExerciseResult exercise) {
    String title = lesson.of(exercise.id()).title();
    int room = TITLE_AND_ID - idWidth();
    return title.length() <= room ? title : title.substring(0, room - 1) + "…";
  }

  /// The column of the ids: a number is short, a drill's name is not.
  private int idWidth() {
    int longest = run.numbered().stream().mapToInt(each -> each.id().length()).max().orElse(0);
    return Math.max(ID_WIDTH_MIN, longest + 1);
  }

  /// How many checks got no turn, a line for each reason.
  private List<String> notRun() {
    Map<String, Long> byReason =
        run.checks()
            .filter(check -> check.outcome() == Outcome.NOT_RUN)
            .filter(check -> check.reason().startsWith(Patience.NOT_RUN))
            .map(check -> check.reason().substring(Patience.NOT_RUN.length()))
            .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting()));
    return byReason.entrySet().stream()
        .map(why ->
            String.format(
                Locale.ROOT,
                "%d %s not run: %s.",
                why.getValue(),
                why.getValue() == 1 ? "check was" : "checks were",
                why.getKey()))
        .toList();
  }

  private List<String> reference() {
    var lines = new ArrayList<>(NotJudgedNotes.of(run));
    for (ExerciseResult exercise : run.exercises()) {
      for (CheckResult check : exercise.checks()) {
        switch (check.outcome()) {
          case PASSED, NOT_JUDGED -> {}
          case SKIPPED, NOT_RUN ->
              lines.add("- skipped " + check.testName() + ": " + check.reason());
          default -> lines.addAll(story.lines(exercise, check));
        }
      }
    }
    lines.add(
        String.format(
            Locale.ROOT,
            "%s: %d tests, %d failed, %d skipped",
            run.module(),
            run.tests(),
            run.failed(),
            run.skipped()));
    return lines;
  }
}
