package dev.rediscover.lessons.cli;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.blame.Blame;
import dev.rediscover.lessons.progress.ExerciseSources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "blame", description = "Trace a failure to one of your earlier weeks.")
@NullMarked
final class BlameCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      arity = "0..2",
      paramLabel = "WHAT",
      description =
          "The week that fails (week02) or final, and optionally its tests (ExactLruTest)."
              + " The default is the week that you worked on last.")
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
    for (String word : words) {
      if (Target.isTestPattern(word)) {
        options.put("test", word);
      } else if (word.equals("final")) {
        if (HandoutLayout.lacksServer(catalog.root())) {
          throw new UsageError("The finished server is not part of this repository.");
        }
        module = catalog.root().resolve(word);
      } else {
        module = Target.of(catalog, word).module();
      }
    }
    if (module.equals(catalog.project())) {
      throw new UsageError(
          "The project does not build on the guided weeks. To find the earliest stage that fails:",
          CourseCommand.of("test", "project"));
    }
    if (catalog.weekModules().contains(module) && ExerciseSources.of(module).isStarter()) {
      System.out.println(
          "You have not started " + catalog.name(module) + ", so there is no failure to trace.");
      return 0;
    }
    if (!common.hasLayers() && !options.containsKey("layers")) {
      useStartedWeeks(module, options);
    }
    return Blame.run(new Build(catalog, options).workspace(module));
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
