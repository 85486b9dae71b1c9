package dev.rediscover.tools.cli;

import dev.rediscover.lessons.project.Executables;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/// The options that replace the project's selected server with another program.
@NullMarked
final class ServerOptions {
  @Option(
      names = "--server",
      paramLabel = "COMMAND",
      description = "Use this program as the project's server, such as redis-server.")
  private String command = "";

  @Option(
      names = "--server-dir",
      paramLabel = "DIR",
      description = "Its working directory, relative to the repository.")
  private String directory = "";

  boolean hasAny() {
    return !command.isEmpty() || !directory.isEmpty();
  }

  /// Adds these options to the given ones, and returns them.
  Map<String, String> over(Map<String, String> options) {
    Context.putIfGiven(options, "server", command);
    Context.putIfGiven(options, "server.dir", directory);
    if (!command.isBlank()) {
      // Refuse an invalid command once, instead of in every stage.
      Executables.split(command);
    }
    if (!directory.isEmpty() && !options.containsKey("server")) {
      throw RunOptions.noEffect("--server-dir", "--server is missing");
    }
    return options;
  }
}
