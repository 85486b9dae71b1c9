package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerBuild;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A submission's server in another language, after its build.
///
/// The build command is the student's code, so it runs in the same sandbox as the tests.
///
/// @param folder the one folder that the build could write to
/// @param error why the build failed, or an empty string
@NullMarked
public record BuiltServer(Path folder, String error) implements AutoCloseable {
  private static final String SOURCES = "server";
  private static final int BUILD_SECONDS = 600;
  private static final int MESSAGE_BYTES = 8192;

  /// Writes the sources to a new folder and builds them.
  ///
  /// @throws GraderFailure if the toolchain is missing or the machine fails
  static BuiltServer of(Map<String, String> files, Launch launch, Path scratch) {
    try {
      Path folder = Files.createTempDirectory(scratch, "server-");
      try {
        return new BuiltServer(folder, build(files, launch, folder));
      } catch (IOException | RuntimeException e) {
        TemporaryFiles.delete(folder);
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot build the server: " + e.getMessage(), e);
    }
  }

  private static String build(Map<String, String> files, Launch launch, Path folder)
      throws IOException {
    Path sources = folder.resolve(SOURCES);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = sources.resolve(file.getKey()).normalize();
      if (!path.startsWith(sources)) {
        return file.getKey() + " is outside the server's folder";
      }
      Texts.write(path, file.getValue());
    }
    try (Stream<Path> all = Files.walk(sources)) {
      all.forEach(Launch::open);
    }
    // Outside the folder, so that the build cannot replace it with a link.
    Path log = folder.resolveSibling(folder.getFileName() + ".log");
    List<String> command = Launch.java(64);
    command.addAll(List.of("-Dstdout.encoding=UTF-8", "-cp", launch.kit().classpath()));
    command.addAll(List.of(ServerBuild.class.getName(), SOURCES));
    Process process =
        launch
            .inSandbox(command, folder, List.of(), Sandbox.Role.BUILD)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try (var watch =
        new Watch(process, folder, launch.limits().diskMb(), Double.POSITIVE_INFINITY)) {
      watch.allow(BUILD_SECONDS);
      int status = process.onExit().join().exitValue();
      watch.requireDiskSpace();
      if (!watch.reason().isEmpty()) {
        return "the build was stopped: " + watch.reason();
      }
      return status == 0 ? "" : explain(status, log);
    }
  }

  private static String explain(int status, Path log) throws IOException {
    String output = Texts.beginning(log, MESSAGE_BYTES);
    boolean lacksProgram = status == ServerBuild.MISSING_PROGRAM || output.contains("status 127");
    if (lacksProgram && RedisPrograms.isNamedIn(output)) {
      return "A submission cannot run the Redis and Valkey programs.\n" + output;
    }
    if (status == ServerBuild.MISSING_PROGRAM) {
      throw new GraderFailure(
          output + " The instructor must install it outside the home folder and grade again.");
    }
    if (FaultSymptoms.isOutdated(output)) {
      throw new GraderFailure("the toolchain is too old, so install a later one.\n" + output);
    }
    if (status != ServerBuild.FAILED || output.isEmpty() || FaultSymptoms.inBuild(output)) {
      String why = output.isEmpty() ? "exit status " + status : output;
      throw new GraderFailure("the build could not run: " + why);
    }
    return output;
  }

  /// The system properties that make the stages test this server. After a failed build there are
  /// none, and the stages find no server to start.
  Map<String, String> properties() {
    return error.isEmpty()
        ? Map.of(ProjectServer.GRADED, folder.resolve(SOURCES).toString(), ServerBuild.DONE, "true")
        : Map.of();
  }

  @Override
  public void close() {
    TemporaryFiles.delete(folder);
  }
}
