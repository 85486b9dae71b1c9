package dev.rediscover.lessons.project;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The `course.conf` of a server in another language.
///
/// @param directory the server's folder, in which all commands run
/// @param build the commands that compile it, in order
/// @param run the command that starts it
/// @param isRaftInJava whether week 7 tests the Java class `Raft` instead of this server
@NullMarked
public record ServerConfig(Path directory, List<String> build, String run, boolean isRaftInJava) {
  public static final String FILE = Executables.CONFIG_FILE;

  private static final Pattern SETTING = Pattern.compile("(build|run|raft)\\s*=\\s*(.*)");

  /// Reads the file in a server's folder, and throws a [ServerError] if it is missing or invalid.
  public static ServerConfig read(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.isRegularFile(file)) {
      throw new ServerError(
          file + " is missing. To select another server: " + CourseCommand.of("language"));
    }
    return parse(directory, TextDecoder.read(file));
  }

  /// Parses the text of the file. Properties files are no option, because they drop the backslashes
  /// of Windows paths.
  public static ServerConfig parse(Path directory, String text) {
    var build = new ArrayList<String>();
    var settings = new HashMap<String, String>();
    Path file = directory.resolve(FILE);
    List<String> lines = text.replace('\u00a0', ' ').lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        parseLine(lines.get(i), build, settings);
      } catch (ServerError e) {
        throw new ServerError(file + ", line " + (i + 1) + ":\n" + e.getMessage());
      }
    }
    String run = settings.get("run");
    if (run == null) {
      throw new ServerError(file + " needs a line such as: run = python3 main.py");
    }
    return new ServerConfig(
        directory, List.copyOf(build), run, "java".equals(settings.get("raft")));
  }

  private static void parseLine(String line, List<String> build, Map<String, String> settings) {
    if (line.isEmpty() || line.startsWith("#")) {
      return;
    }
    Matcher setting = SETTING.matcher(line);
    if (!setting.matches()) {
      throw new ServerError(line + "\nA line must start with build =, run = or raft =.");
    }
    String key = setting.group(1);
    ShellCommand command = ShellCommand.parse(setting.group(2));
    String value = key.equals("raft") ? String.join(" ", command.words()) : command.text();
    if (key.equals("raft") && !List.of("server", "java").contains(value)) {
      throw new ServerError(line + "\nThe value of raft must be server or java.");
    }
    if (value.isEmpty()) {
      return;
    }
    if (key.equals("build")) {
      build.add(value);
    } else if (settings.putIfAbsent(key, value) != null) {
      throw new ServerError(line + "\nThe file may have only one " + key + " line.");
    }
  }

  /// The run command with the path of its program. Call it after the build.
  public List<String> argv() {
    return Executables.ofThisMachine().resolve(run, directory);
  }
}
