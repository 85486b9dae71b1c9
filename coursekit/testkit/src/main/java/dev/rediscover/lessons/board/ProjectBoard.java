package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.board.ExerciseResult.State;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.lessons.project.ProjectServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The board of the project track: every stage under its week, and the stage to work on next.
///
/// A stage that did not run shows its recorded result. After a failure, the other weeks shrink
/// to a line each, so that the failure stays in view.
@NullMarked
final class ProjectBoard {
  private static final int TITLE_WIDTH = 45;

  private final RunResult run;
  private final Lesson lesson;
  private final Surroundings around;
  private final String serverFlags;
  private final List<String> stages;

  /// The stages that had their turn in this run.
  private final TreeMap<String, ExerciseResult> tested = new TreeMap<>();

  /// Creates the board of one run.
  ///
  /// @param serverFlags the Maven options that select another executable, or an empty string
  ProjectBoard(RunResult run, Lesson lesson, Surroundings around, String serverFlags) {
    this.run = run;
    this.lesson = lesson;
    this.around = around;
    this.serverFlags = serverFlags;
    stages = ProjectTrack.stages(run.folder());
    run.numbered().stream()
        .filter(result -> stages.contains(result.id()) && result.state() != State.NOT_RUN)
        .forEach(result -> tested.put(result.id(), result));
  }

  /// The score, and the stages by week.
  List<String> rows() {
    var lines = new ArrayList<String>();
    ProjectServer server = ProjectServer.ofThisJvm(run.folder());
    String name = server.isConfigured() ? " (" + server.name() + ")" : "";
    lines.add(Layout.ends(run.module() + name, score(required())));
    boolean hasFailure = stages.stream().anyMatch(this::isFailing);
    Map<Integer, List<String>> weeks =
        stages.stream()
            .collect(Collectors.groupingBy(ProjectTrack::week, TreeMap::new, Collectors.toList()));
    LessonPage overview = LessonPage.read(run.folder().resolve("README.md"));
    boolean wasExpanded = true;
    for (Map.Entry<Integer, List<String>> week : weeks.entrySet()) {
      boolean isExpanded = !hasFailure || week.getValue().stream().anyMatch(this::isFailing);
      if (isExpanded || wasExpanded) {
        lines.add("");
      }
      lines.add(Layout.ends(title(overview, week.getKey()), score(week.getValue())));
      if (isExpanded) {
        week.getValue().forEach(stage -> lines.add(row(stage)));
      }
      wasExpanded = isExpanded;
    }
    return lines;
  }

  private List<String> required() {
    return stages.stream().filter(stage -> !OptionalStages.contains(stage)).toList();
  }

  private String score(List<String> some) {
    return some.stream().filter(this::isDone).count() + " of " + some.size() + " stages";
  }

  private static String title(LessonPage overview, int week) {
    if (week == OptionalStages.NUMBER) {
      return "Optional stages";
    }
    return overview.sections(3).stream()
        .map(LessonPage::title)
        .filter(title -> title.startsWith("Week " + week + ": "))
        .findFirst()
        .orElse("Week " + week);
  }

  private boolean isDone(String stage) {
    return around.progress().isDone(stage);
  }

  private boolean isFailing(String stage) {
    ExerciseResult result = tested.get(stage);
    return result != null && result.state().isFailure();
  }

  private boolean isSkipped(String stage) {
    ExerciseResult result = tested.get(stage);
    return result != null && result.state() == State.SKIPPED;
  }

  private String row(String stage) {
    ExerciseResult result = tested.get(stage);
    if (result == null) {
      State state = isDone(stage) ? State.DONE : State.NOT_STARTED;
      boolean isOpen = !isDone(stage) && around.progress().results().containsKey(stage);
      String open = around.progress().isStale(stage) ? "stale" : "not done";
      return row(state, stage, isOpen ? open : state.word, "");
    }
    State state = result.state();
    String word = state.word;
    if (state == State.WAITS) {
      word += " " + result.waitsFor();
    } else if (state == State.DONE && !around.module().isWhole(result)) {
      word = "passes";
    }
    return row(state, stage, word, result.passed() + "/" + result.counted());
  }

  private String row(State state, String stage, String word, String checks) {
    String title = lesson.of(stage).title();
    if (title.length() > TITLE_WIDTH) {
      title = title.substring(0, TITLE_WIDTH - 1) + "…";
    }
    String left = Layout.padded(state.mark + " " + stage + " " + title, 55);
    return (left + Layout.padded(word, 16) + checks).stripTrailing();
  }

  /// The stage to work on, with its page and its command.
  List<String> next() {
    var lines = new ArrayList<>(NotJudgedNotes.of(run));
    lines.addAll(ProgressNotes.stale(around.progress()));
    int stale = around.earlier().size();
    if (stale > 0 && serverFlags.isEmpty()) {
      String subject = stale == 1 ? " finished stage was" : " finished stages were";
      lines.add(stale + subject + " not retested since your last edit.");
    }
    Optional<String> next = unfinishedInRun().or(this::unfinishedAhead);
    if (next.isPresent()) {
      Lesson.Section page = lesson.of(next.get());
      lines.add("next: " + next.get() + " " + page.title());
      lines.add(Layout.row("read", run.module() + "/" + page.place()));
      String command = CourseCommand.of("test", next.get()) + CourseCommand.options(serverFlags);
      lines.add(Layout.row("test", command));
    } else if (!run.isGreen()) {
      lines.add("next: fix the failures above, then run the tests again");
    } else {
      lines.add("all green");
      lines.add(Layout.row("read", CoursePath.FINAL_PROJECTS));
    }
    return lines;
  }

  private Optional<String> unfinishedInRun() {
    return tested.values().stream()
        .filter(result -> result.passed() < result.counted())
        .map(result -> result.state() == State.WAITS ? result.waitsFor() : result.id())
        .findFirst();
  }

  /// Earlier stages come last, because the learner may have left them out on purpose. A stage
  /// that this run skipped, such as week 7 with Redis, is not suggested.
  private Optional<String> unfinishedAhead() {
    String position = tested.isEmpty() ? "" : tested.lastKey();
    List<String> open =
        required().stream().filter(stage -> !isDone(stage) && !isSkipped(stage)).toList();
    return new CoursePath(run.folder(), position, open).next().map(CoursePath.Stop::exercise);
  }
}
