package dev.rediscover.lessons.project;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The server that the project's stages test: the Java `Main`, a folder under `servers` that
/// `./course language` has selected, or the command of `--server`.
///
/// @param name the folder's name, `java`, or a hash of the command
/// @param directory the folder of its sources, and the working directory unless it is Java
/// @param flags the Maven options that select it again, each after a space; empty unless it is a
///     command
@NullMarked
public record ProjectServer(String name, Path directory, String flags) {
  /// The name of the server in `src/main/java`.
  public static final String JAVA = "java";

  /// The folder of the servers in other languages, within the module.
  public static final String FOLDER = "servers";

  /// The folder of the learner's progress, within any module.
  public static final String STATE_FOLDER = ".progress";

  /// The file that names the selected server, within the module.
  public static final String SELECTION = FOLDER + "/selected.txt";

  /// The name of a server's folder, as a regular expression.
  public static final String NAME = "\\w[\\w+-]*";

  /// The system property with the folder of a submission's server, which only the grader sets.
  public static final String GRADED = "rediscover.server.folder";

  /// The server of this JVM's tests.
  public static ProjectServer ofThisJvm(Path module) {
    return of(module, optionsOfThisJvm());
  }

  public static Map<String, String> optionsOfThisJvm() {
    var options = new HashMap<String, String>();
    for (String name : List.of("server", "server.dir", GRADED)) {
      options.put(name, System.getProperty(name, ""));
    }
    return options;
  }

  /// The server that the options name, or else the selected one. Only the learner's module of the
  /// project has a selection, so the reference is always tested in Java.
  public static ProjectServer of(Path module, Map<String, String> options) {
    String graded = options.getOrDefault(GRADED, "");
    if (!graded.isEmpty()) {
      return new ProjectServer("submission", Path.of(graded), "");
    }
    String command = options.getOrDefault("server", "").strip();
    if (!command.isEmpty()) {
      Path root = module.toAbsolutePath().resolve("../..").normalize();
      Path directory = root.resolve(options.getOrDefault("server.dir", "").strip()).normalize();
      String hash = Fingerprint.ofText(command + "\n" + directory).substring(0, 12);
      return new ProjectServer("command." + hash, directory, flags(options));
    }
    return named(module, ProjectTrack.isModule(module) ? selection(module) : JAVA);
  }

  /// The server with this name, whether or not it exists.
  public static ProjectServer named(Path module, String name) {
    String folder = name.equals(JAVA) ? "src/main/java" : FOLDER + "/" + name;
    return new ProjectServer(name, module.resolve(folder), "");
  }

  public static String flags(Map<String, String> options) {
    return ProjectTrack.serverFlags(name -> options.getOrDefault(name, ""));
  }

  private static String selection(Path module) {
    Path file = module.resolve(SELECTION);
    String name = Files.exists(file) ? TextDecoder.read(file).strip() : "";
    if (name.isEmpty()) {
      return JAVA;
    }
    if (!name.matches(NAME)) {
      throw new ServerError(
          ProjectTrack.MODULE
              + "/"
              + SELECTION
              + " does not name a server. Select one again, for example with: "
              + CourseCommand.of("language", JAVA));
    }
    return name;
  }

  public boolean isJava() {
    return name.equals(JAVA);
  }

  /// Whether it is the command of `--server`.
  public boolean isCommand() {
    return !flags.isEmpty();
  }

  /// Whether a [ServerConfig] says how to build and run it.
  public boolean isConfigured() {
    return !isJava() && !isCommand();
  }

  /// Whether week 7 tests its process instead of the Java class `Raft`.
  public boolean isRaftExternal() {
    return isCommand() || (isConfigured() && !ServerConfig.read(directory).isRaftInJava());
  }

  /// The folder with the progress of a module. In the project, each server has its own.
  public static Path stateFolder(Path module, Map<String, String> options) {
    String name = ProjectTrack.isModule(module) ? of(module, options).name() : JAVA;
    Path state = module.resolve(STATE_FOLDER);
    return name.equals(JAVA) ? state : state.resolve(FOLDER).resolve(name);
  }
}
