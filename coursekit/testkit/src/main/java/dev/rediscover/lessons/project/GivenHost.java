package dev.rediscover.lessons.project;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Decides when a server in another language runs inside the given Raft host.
@NullMarked
public final class GivenHost {
  private static final String MAIN = "dev.rediscover.project.raft.program.ProgramHost";

  private GivenHost() {}

  /// Whether a server's command line both asks for the host and turns on Raft mode.
  public static boolean isRequested(List<String> argv) {
    return argv.contains("--raft-host") && argv.contains("--raft-id");
  }

  /// The main class and the arguments that run this command line in the host.
  public static List<String> around(List<String> argv) {
    return Stream.concat(Stream.of(MAIN), argv.stream()).toList();
  }
}
