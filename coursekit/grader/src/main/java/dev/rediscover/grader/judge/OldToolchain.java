package dev.rediscover.grader.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.project.Executables;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.lessons.project.Toolchain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Tells whether a server may have failed only because its toolchain is too old. A missing language
/// feature or library function looks like the student's error, so the version has to decide.
@NullMarked
public final class OldToolchain {
  private static final String NOTE = "The grader's toolchain may be too old for this server: ";
  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+");
  private static final int SECONDS = 180;
  private static final int OUTPUT_BYTES = 1000;

  /// How Rust and Go report something that only a later release may have.
  private static final Pattern NEWER_FEATURE = Pattern.compile("error\\[E0658]|is not in std ");

  private OldToolchain() {}

  public static boolean isNote(String note) {
    return note.startsWith(NOTE);
  }

  /// The note for a server that failed, if its toolchain may be the cause.
  ///
  /// @param files the server's sources
  /// @param error the output of its failed build, or an empty string
  static Optional<String> note(
      Map<String, String> files, String error, Launch launch, Path scratch) {
    for (Toolchain toolchain : usedBy(files)) {
      Optional<String> found = installed(toolchain, launch, scratch);
      if (found.isPresent() && Arrays.compare(parse(found.get()), parse(toolchain.version)) < 0) {
        String name = toolchain.title + " ";
        return Optional.of(
            NOTE + "it is " + name + found.get() + ", and the course uses " + toolchain.version);
      }
    }
    return NEWER_FEATURE.matcher(error).find()
        ? Optional.of(NOTE + "the build needs a feature that a later version may have")
        : Optional.empty();
  }

  private static List<Toolchain> usedBy(Map<String, String> files) {
    try {
      var config = ServerConfig.parse(Path.of(""), files.getOrDefault(ServerConfig.FILE, ""));
      return Stream.concat(config.build().stream(), Stream.of(config.run()))
          .flatMap(command -> Toolchain.of(Executables.split(command).getFirst()).stream())
          .distinct()
          .toList();
    } catch (ServerError invalid) {
      // The build has reported it.
      return List.of();
    }
  }

  /// Asks in the sandbox, which may have another program of that name than the grader's PATH.
  private static Optional<String> installed(Toolchain toolchain, Launch launch, Path scratch) {
    if (Executables.ofThisMachine().onPath(toolchain.program).findAny().isEmpty()) {
      return Optional.empty();
    }
    var command = List.of(toolchain.program, toolchain == Toolchain.GO ? "version" : "--version");
    try {
      Path folder = Files.createTempDirectory(scratch, "version-");
      try {
        Process process =
            launch
                .inSandbox(command, folder, List.of(), Sandbox.Role.BUILD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var watch =
            new Watch(process, folder, launch.limits().diskMb(), Double.POSITIVE_INFINITY)) {
          watch.allow(SECONDS);
          String output = new String(process.getInputStream().readNBytes(OUTPUT_BYTES), UTF_8);
          process.onExit().join();
          return VERSION.matcher(output).results().map(MatchResult::group).findFirst();
        }
      } finally {
        TemporaryFiles.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + toolchain.program, e);
    }
  }

  private static int[] parse(String version) {
    return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }
}
