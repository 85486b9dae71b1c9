package dev.rediscover.tools.cli;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.board.ProgressNotes;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.project.OptionalStages;
import dev.rediscover.lessons.project.ProjectServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "board", description = "Show your progress.")
@NullMarked
final class BoardCommand implements Callable<Integer> {
  private final Context context;
  private final Catalog catalog;

  @Parameters(
      arity = "0..1",
      paramLabel = "WHAT",
      completionCandidates = Completions.Targets.class,
      description = "A week or module. The default is the whole course.")
  private String word = "";

  @Mixin private ServerOptions server = new ServerOptions();

  BoardCommand(Context context) {
    this.context = context;
    catalog = context.catalog();
  }

  @Override
  public Integer call() {
    Map<String, String> options = server.over(context.options());
    MissingResults.rebuild(catalog, word, options);
    Target next = NextExercise.of(catalog, word, options);
    Target scope = Target.of(catalog, word.isEmpty() ? next.exercise() : word);
    int week = scope.exercise().isEmpty() ? scope.week() : Catalog.weekIn(scope.exercise());
    var expanded = new Target(scope.module(), week, "");
    var notes = new ArrayList<String>();
    for (Path module : word.isEmpty() ? catalog.modules() : List.of(scope.module())) {
      Progress progress = Progress.read(module, options);
      // The book reads the stale marks from the file.
      progress.write(module, options);
      notes.addAll(ProgressNotes.retired(progress));
      notes.addAll(ProgressNotes.stale(progress));
      catalog.ids(module).stream()
          .collect(Collectors.groupingBy(Catalog::weekIn, TreeMap::new, Collectors.toList()))
          .values()
          .forEach(ids ->
              printWeek(
                  module,
                  progress,
                  ids,
                  module.equals(scope.module()) && expanded.includes(ids.getFirst()),
                  options));
    }
    printParagraph(notes);
    if (word.isEmpty() || (scope.exercise().isEmpty() && !scope.isProject())) {
      printParagraph(
          NextExercise.path(catalog, word, options)
              .lines(stop -> describe(NextExercise.firstOpenStep(catalog, stop), options)));
    } else if (!Progress.read(next.module(), options).isDone(next.exercise())) {
      printParagraph(describe(next, options));
    }
    return 0;
  }

  private static void printParagraph(List<String> lines) {
    if (!lines.isEmpty()) {
      System.out.println("\n" + String.join("\n", lines));
    }
  }

  private List<String> describe(Target next, Map<String, String> options) {
    Lesson.Section section = catalog.lesson(next.module()).of(next.exercise());
    String flags = next.isProject() ? ProjectServer.of(next.module(), options).flags() : "";
    return List.of(
        "next: " + next.exercise() + " " + section.title(),
        Layout.row("read", catalog.name(next.module()) + "/" + section.place()),
        Catalog.testRow(next.exercise()) + CourseCommand.options(flags));
  }

  private void printWeek(
      Path module,
      Progress progress,
      List<String> ids,
      boolean isExpanded,
      Map<String, String> options) {
    var syllabus = new Syllabus(module);
    int week = Catalog.weekIn(ids.getFirst());
    String title =
        module.equals(catalog.project())
            ? projectTitle(week, ProjectServer.of(module, options))
            : week == 0 ? unnumberedTitle(module) : syllabus.title(week);
    List<String> optional = ids.stream().filter(syllabus::isOptional).toList();
    List<String> core = ids.stream().filter(id -> !optional.contains(id)).toList();
    long stale = ids.stream().filter(progress::isStale).count();
    System.out.println(
        String.format(
                Locale.ROOT, "%-46s %2d of %2d done", title, done(core, progress), core.size())
            + (optional.isEmpty()
                ? ""
                : ", optional " + done(optional, progress) + " of " + optional.size())
            + (stale == 0 ? "" : ", " + stale + " stale"));
    if (isExpanded) {
      for (String id : ids) {
        String name = id + " " + catalog.lesson(module).of(id).title();
        String mark = optional.contains(id) ? " (optional)" : "";
        System.out.println(
            (progress.isDone(id) ? "  [x] " : "  [ ] ") + name + mark + progress.note(id));
        for (String step : catalog.lesson(module).stepsOf(id)) {
          String box = progress.isDone(step) ? "      [x] " : "      [ ] ";
          System.out.println(
              box + step + " " + catalog.lesson(module).of(step).title() + progress.note(step));
        }
      }
    }
  }

  private static long done(List<String> ids, Progress progress) {
    return ids.stream().filter(progress::isDone).count();
  }

  private String unnumberedTitle(Path module) {
    return module.equals(catalog.designs()) ? "System design labs" : "Interview drills";
  }

  private static String projectTitle(int week, ProjectServer server) {
    return "Project"
        + (server.isConfigured() ? " (" + server.name() + ")" : "")
        + (week == OptionalStages.NUMBER ? ", optional stages" : ", week " + week);
  }
}
