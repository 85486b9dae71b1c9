package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.blame.Blame;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "blame", description = "Find which of your methods makes a check fail.")
@NullMarked
final class BlameCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      arity = "0..2",
      paramLabel = "WHAT",
      description =
          "The exercise (7.1), step or week (week02) that fails, or final, and optionally its"
              + " tests (ExactLruTest). The default is the week that you worked on last.")
  private List<String> words = new ArrayList<>();

  @Mixin private CommonOptions common = new CommonOptions();

  BlameCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Catalog catalog = context.catalog();
    Map<String, String> options = common.over(context);
    Path module = NextExercise.lastWorkedOn(catalog.weekModules(), Map.of());
    String exercise = "";
    for (String word : words) {
      if (Target.isTestPattern(word)) {
        options.put("test", word);
      } else if (word.equals("final")) {
        if (HandoutLayout.lacksServer(catalog.root())) {
          throw new UsageError(HandoutLayout.NO_SERVER);
        }
        module = catalog.root().resolve(word);
      } else {
        Target target = Target.of(catalog, word);
        module = target.module();
        exercise = target.exercise();
      }
    }
    if (module.equals(catalog.project())) {
      throw new UsageError(
          "The project does not build on the guided weeks. To find the earliest stage that fails:",
          CourseCommand.of("test", "project"));
    }
    if (module.equals(catalog.drills()) || ExerciseId.isQuestion(exercise)) {
      throw new UsageError("Blame does not apply to drills, predictions or bug hunts.");
    }
    if (catalog.weekModules().contains(module) && ExerciseSources.of(module).isStarter()) {
      System.out.println(
          "You have not started " + catalog.name(module) + ", so there is no failure to trace.");
      return 0;
    }
    var withOwnWeeks = new TreeMap<>(options);
    if (!common.hasLayers() && !options.containsKey("layers")) {
      useStartedWeeks(module, withOwnWeeks);
    }
    try {
      if (Blame.appliesTo(exercise)) {
        traceExercise(module, exercise, options, withOwnWeeks);
      } else {
        traceModule(module, new Build(catalog, withOwnWeeks));
      }
      return 0;
    } catch (DeskError e) {
      System.out.println(e.getMessage());
      return 1;
    }
  }

  /// The layers of `./course test` come first, because they probably showed the failure.
  private void traceExercise(
      Path module, String id, Map<String, String> asTested, Map<String, String> withOwnWeeks) {
    Catalog catalog = context.catalog();
    boolean isTraced = Blame.compileAndTrace(new Build(catalog, asTested).workspace(module), id);
    boolean isFirst = module.equals(catalog.weekModules().getFirst());
    if (!isTraced && !isFirst && !withOwnWeeks.equals(asTested)) {
      System.out.println("Trying again on your own earlier weeks.");
      Blame.compileAndTrace(new Build(catalog, withOwnWeeks).workspace(module), id);
    }
  }

  private static void traceModule(Path module, Build build) {
    Workspace workspace = build.workspace(module);
    for (Path week : Blame.weeksToTestFirst(workspace)) {
      if (Blame.compileAndTrace(build.workspace(week), "")) {
        return;
      }
    }
    Blame.compileAndTrace(workspace, "");
  }

  /// A week that the learner has skipped cannot be the cause, so it stays the reference.
  private void useStartedWeeks(Path module, Map<String, String> options) {
    Catalog catalog = context.catalog();
    List<Path> earlier =
        catalog.weekModules().stream().takeWhile(week -> !week.equals(module)).toList();
    List<Path> started =
        earlier.stream().filter(week -> !ExerciseSources.of(week).isStarter()).toList();
    if (started.equals(earlier)) {
      options.put("layers", "mine");
    } else {
      started.forEach(
          week -> options.putIfAbsent(LayerOptions.parse(catalog.name(week)).getKey(), "mine"));
    }
  }
}
