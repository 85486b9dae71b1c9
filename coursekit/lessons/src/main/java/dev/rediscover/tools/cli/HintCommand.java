package dev.rediscover.tools.cli;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.board.ProgressNotes;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.Hints;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.progress.StateFile;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "hint", description = "Show one more hint for an exercise.")
@NullMarked
final class HintCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "EXERCISE",
      completionCandidates = Completions.Targets.class,
      description = "An exercise (4.2) or step (4.2.1). The default is your next one.")
  private String word = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NUMBER",
      description = "Show only the hint with this number, which a failed check names.")
  private @Nullable Integer number;

  HintCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Catalog catalog = context.catalog();
    MissingResults.beforeNext(catalog, word, context.defaults());
    Target target = NextExercise.of(catalog, word, context.defaults());
    String id = target.exercise();
    Lesson.Section section = catalog.lesson(target.module()).of(id);
    if (number != null) {
      System.out.println(numbered(target, number));
      return 0;
    }
    List<String> hints = Hints.of(target.module(), catalog.lesson(target.module()), id);
    int shown = Math.min(StateFile.HINTS.add(target.module(), id) + 1, hints.size());

    System.out.println(id + " " + section.title() + "\n");
    hints.subList(0, shown).forEach(hint -> System.out.println(hint + "\n"));
    String page = catalog.name(target.module()) + "/" + section.place();
    System.out.println(
        shown < hints.size()
            ? "For the next hint: " + CourseCommand.of("hint", id)
            : (hints.isEmpty() ? "It has no hints" : "That was the last hint") + ". Read " + page);
    ProgressNotes.stale(Progress.read(target.module(), context.defaults()))
        .forEach(System.out::println);
    return 0;
  }

  private String numbered(Target target, int wanted) {
    String id = target.exercise();
    return Hints.numbered(target.module(), context.catalog().lesson(target.module()), id, wanted)
        .orElseThrow(() ->
            new UsageError(
                id + " has no hint " + wanted + ".",
                "For its hints in order: " + CourseCommand.of("hint", id)));
  }
}
