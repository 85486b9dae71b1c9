package dev.rediscover.lessons.project;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.FileBytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The `course.conf` of a server in another language.
///
/// @param directory the server's folder, in which both commands run
/// @param build the command that compiles it, or an empty string
/// @param run the command that starts it
/// @param isRaftInJava whether week 7 tests the Java class `Raft` instead of this server
@NullMarked
public record ServerConfig(Path directory, String build, String run, boolean isRaftInJava) {
  public static final String FILE = Executables.CONFIG_FILE;

  private static final Pattern SETTING =
      Pattern.compile("(build|run|raft)\\s*=\\s*(.*?)(?:\\s+#[^\"']*)?");

  /// Reads the file in a server's folder, and throws a [ServerError] if it is missing or invalid.
  public static ServerConfig read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      throw new ServerError(
          file + " is missing. To select another server: " + CourseCommand.of("language"));
    }
    return parse(directory, readText(file));
  }

  /// Parses the text of the file. Properties files are no option, because they drop the backslashes
  /// of Windows paths.
  public static ServerConfig parse(Path directory, String text) {
    var settings = new HashMap<String, String>();
    Path file = directory.resolve(FILE);
    for (String line : text.replace('\u00a0', ' ').lines().map(String::strip).toList()) {
      Matcher setting = SETTING.matcher(line);
      if (setting.matches()) {
        settings.put(setting.group(1), setting.group(2));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new ServerError(file + ": expected build =, run = or raft =, but found: " + line);
      }
    }
    String run = settings.getOrDefault("run", "");
    if (run.isEmpty()) {
      throw new ServerError(file + " needs a line such as: run = python3 main.py");
    }
    String raft = settings.getOrDefault("raft", "server");
    if (!List.of("server", "java").contains(raft)) {
      throw new ServerError(file + ": raft is server or java, not " + raft);
    }
    return new ServerConfig(
        directory, settings.getOrDefault("build", ""), run, raft.equals("java"));
  }

  /// The run command with the path of its program. Call it after the build.
  public List<String> argv() {
    return Executables.ofThisMachine().resolve(run, directory);
  }

  /// Reads a small text file. Windows editors may put a byte order mark in front.
  static String readText(Path file) {
    return new String(FileBytes.read(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
  }
}
