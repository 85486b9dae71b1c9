package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.tools.watch.Watch;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "watch", description = "Test an exercise on every save (the default command).")
@NullMarked
final class WatchCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      arity = "0..1",
      paramLabel = "WHAT",
      completionCandidates = Completions.Targets.class,
      description = "Where to start: 1.2, 4.2.1, week4, skip-list, p2.3 or project.")
  private String word = "";

  @Mixin private CommonOptions common = new CommonOptions();

  @Mixin private ServerOptions server = new ServerOptions();

  WatchCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Map<String, String> options = server.over(common.over(context));
    MissingResults.beforeNext(context.catalog(), word, options);
    Target start = NextExercise.of(context.catalog(), word, options);
    if (options.containsKey("stage")) {
      throw new UsageError("Name the stage to start at: " + CourseCommand.of("watch", "p1.1"));
    }
    if (!start.isProject() && server.hasAny()) {
      throw new UsageError("--server applies only to project stages.");
    }
    if (start.isProject() && options.containsKey("server") && !options.containsKey("server.dir")) {
      throw new UsageError("Name the folder to watch with --server-dir.");
    }
    return Watch.run(
        new Build(context.catalog(), options).workspace(start.module()), start.exercise());
  }
}
