package dev.rediscover.tools.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "race", description = "Benchmark your project against Redis and Rediscover.")
@NullMarked
final class RaceCommand implements Callable<Integer> {
  private static final String MAIN = "dev.rediscover.project.harness.ProjectBenchmark";

  private final Context context;

  @Mixin private ServerOptions server = new ServerOptions();

  RaceCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Map<String, String> options = server.over(context.options());
    Path project = context.catalog().project();
    return LabCommand.run(context.catalog(), options, project, List.of(MAIN), project);
  }
}
