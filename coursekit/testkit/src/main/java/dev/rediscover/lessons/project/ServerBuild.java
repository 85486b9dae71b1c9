package dev.rediscover.lessons.project;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Builds a server in another language. The build precedes the first check, so it does not count
/// against the time that a server has to start.
@NullMarked
public final class ServerBuild {
  /// The system property that tells the tests that the server has been built.
  public static final String DONE = "rediscover.server.built";

  /// The exit status of [#main] if a program is not installed.
  public static final int MISSING_PROGRAM = 3;

  /// The exit status of [#main] if the build fails. A JVM that cannot start exits with 1.
  public static final int FAILED = 4;

  private static final int BYTES_KEPT = 1 << 16;
  private static final int LINES_SHOWN = 40;

  private ServerBuild() {}

  /// Builds the server in the folder that `args` names. The grader runs this in its sandbox.
  public static void main(String[] args) {
    try {
      run(ServerConfig.read(Path.of(args[0])));
    } catch (ServerError e) {
      System.out.println(e.getMessage());
      System.exit(e instanceof ServerError.MissingProgram ? MISSING_PROGRAM : FAILED);
    }
  }

  /// Runs the build commands until one fails, and throws a [ServerError] unless all succeed and the
  /// server can then be started.
  public static void run(ServerConfig config) {
    for (String command : config.build()) {
      compile(command, config.directory());
    }
    config.argv();
  }

  private static void compile(String command, Path directory) {
    List<String> argv = Executables.ofThisMachine().resolve(command, directory);
    var builder = new ProcessBuilder(argv).directory(directory.toAbsolutePath().toFile());
    try {
      Process process = builder.redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output;
      try (InputStream in = process.getInputStream()) {
        output = new String(in.readNBytes(BYTES_KEPT), StandardCharsets.UTF_8);
        in.transferTo(OutputStream.nullOutputStream());
      }
      int status = process.onExit().join().exitValue();
      if (status != 0) {
        throw new ServerError(
            command + " failed with status " + status + ":\n" + beginning(output));
      }
    } catch (IOException e) {
      throw new ServerError("Cannot run " + command + ": " + e.getMessage());
    }
  }

  /// The first error matters most, because it often causes the others.
  private static String beginning(String output) {
    List<String> lines = output.strip().lines().toList();
    String shown = lines.stream().limit(LINES_SHOWN).collect(Collectors.joining("\n"));
    return lines.size() > LINES_SHOWN ? shown + "\n(more output follows)" : shown;
  }
}
