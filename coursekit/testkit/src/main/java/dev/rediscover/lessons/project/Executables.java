package dev.rediscover.lessons.project;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the program of a command line, so that one `course.conf` works on every platform.
///
/// @param path the folders of the PATH
@NullMarked
public record Executables(List<String> path, boolean isWindows) {
  /// The file in which a learner writes the commands.
  static final String CONFIG_FILE = "course.conf";

  /// Fails on Python 2, whose `stdout` has no `buffer`.
  private static final String PRINT_INTERPRETER =
      "import sys; sys.stdout.buffer.write(sys.executable.encode())";

  private static final Map<String, String> INTERPRETERS = new ConcurrentHashMap<>();

  public static Executables ofThisMachine() {
    String path = System.getenv("PATH");
    return new Executables(
        List.of((path == null ? "" : path).split(File.pathSeparator)), File.separatorChar == '\\');
  }

  /// The program and its arguments, as a shell would split them.
  ///
  /// @throws ServerError if the line is incomplete, or only a shell could run it
  public static List<String> split(String line) {
    List<String> words = ShellCommand.parse(line).words();
    if (words.isEmpty() || words.getFirst().isEmpty()) {
      throw new ServerError(line + "\nThis command names no program.");
    }
    return words;
  }

  /// The words of a command, with the path of its program first.
  ///
  /// @param directory the folder that a program such as `target/server` is relative to
  public List<String> resolve(String line, Path directory) {
    var argv = new ArrayList<>(split(line));
    argv.set(0, program(argv.getFirst(), directory));
    return List.copyOf(argv);
  }

  private String program(String name, Path directory) {
    if (name.contains("/") || name.contains("\\")) {
      String portable = name.replace('\\', '/');
      String parent = new File(portable).isAbsolute() ? "" : directory.toAbsolutePath() + "/";
      return executable(parent + portable)
          .orElseThrow(() ->
              new ServerError(
                  name + " is not a program in " + directory + ". Check its " + CONFIG_FILE));
    }
    Optional<Toolchain> known = Toolchain.of(name);
    boolean isPython = known.equals(Optional.of(Toolchain.PYTHON));
    var errors = new StringBuilder();
    Optional<String> found = isPython ? python(errors) : onPath(name).findFirst();
    String toolchain = known.map(Toolchain::describe).orElse(name);
    String problem =
        errors.isEmpty() ? name + " is not on the PATH." : "it does not start:" + errors;
    return found.orElseThrow(() ->
        new ServerError.MissingProgram("Your server needs " + toolchain + ", but " + problem));
  }

  /// The programs of this name, in the order of the PATH.
  public Stream<String> onPath(String name) {
    return path.stream()
        .filter(folder -> !folder.isEmpty())
        .flatMap(folder -> executable(folder.replace("\"", "") + "/" + name).stream());
  }

  private Optional<String> executable(String file) {
    // Node's folder on Windows has both a shell script `npm` and `npm.cmd`.
    return (isWindows ? Stream.of(".exe", ".cmd", ".bat", "") : Stream.of(""))
        .map(suffix -> new File(file + suffix))
        .filter(each -> each.isFile() && each.canExecute())
        .map(File::getAbsolutePath)
        .findFirst();
  }

  /// The names differ by platform, and the `python.exe` that comes with Windows only points to an
  /// installer, so each candidate has to prove that it runs.
  private Optional<String> python(StringBuilder errors) {
    return (isWindows ? Stream.of("python", "py", "python3") : Stream.of("python3", "python"))
        .flatMap(this::onPath)
        .map(launcher -> INTERPRETERS.computeIfAbsent(launcher, _ -> interpreter(launcher, errors)))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /// The interpreter behind a launcher such as `py` or a pyenv shim, or null. A launcher that fails
  /// adds its message to `errors`.
  private static @Nullable String interpreter(String launcher, StringBuilder errors) {
    try {
      Process process = new ProcessBuilder(launcher, "-c", PRINT_INTERPRETER).start();
      process.getOutputStream().close();
      // The path fits the pipe's buffer, so it can wait.
      String error = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      String path = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int status = process.onExit().join().exitValue();
      if (status == 0 && !path.isBlank()) {
        return path.strip();
      }
      errors.append(
          "\n" + launcher + ": " + (error.isBlank() ? "exit code " + status : error.strip()));
    } catch (IOException e) {
      errors.append('\n').append(e.getMessage());
    }
    return null;
  }
}
