package dev.rediscover.project.harness;

import dev.rediscover.lessons.project.Executables;
import dev.rediscover.lessons.project.GivenHost;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerBuild;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.project.raft.program.ProgramFault;
import dev.rediscover.project.raft.program.ProgramHost;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How to start the server under test.
///
/// @param argv the program and its own arguments; the flags of a check are appended
/// @param directory the working directory
/// @param replayFlags the Maven options that select this server again
public record ServerCommand(List<String> argv, Path directory, String replayFlags) {
  static final boolean IS_WINDOWS = File.separatorChar == '\\';

  private static final String MAIN = "dev.rediscover.project.Main";

  /// The class path of a submission's server, which only the grader sets.
  private static final String GRADED_CLASS_PATH =
      System.getProperty("rediscover.server.classpath", "");

  /// The words, one per line, with which the grader keeps a submission from running Redis.
  private static final String GRADED_PREFIX = System.getProperty("rediscover.server.prefix", "");

  /// Options that make a short-lived JVM start quickly.
  public static final List<String> QUICK_JVM =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xmx512m", "-ea");

  /// The server of this run: the executable in `-Dserver`, the one that `./course language` has
  /// selected, or else this module's `Main` with the given JVM options.
  public static ServerCommand selected(List<String> jvmOptions) {
    ProjectServer server = server();
    if (server.isJava()) {
      return GRADED_CLASS_PATH.isEmpty()
          ? java(jvmOptions, System.getProperty("java.class.path"))
          : graded(jvmOptions);
    }
    if (server.isCommand()) {
      Path directory = repository().resolve(System.getProperty("server.dir", ""));
      return new ServerCommand(split(System.getProperty("server")), directory, server.flags());
    }
    ServerConfig config = ServerConfig.read(server.directory());
    buildOnce(config);
    return new ServerCommand(config.argv(), server.directory(), "");
  }

  /// `./course` and the grader build the server before the tests start, but Maven and IDEs do not.
  private static synchronized void buildOnce(ServerConfig config) {
    if (!Boolean.getBoolean(ServerBuild.DONE)) {
      ServerBuild.run(config);
      System.setProperty(ServerBuild.DONE, "true");
    }
  }

  /// Whether the server of this run is another program than this module's `Main`.
  public static boolean isExternal() {
    return !server().isJava();
  }

  /// Whether week 7 tests the server's process instead of the Java class `Raft`.
  public static boolean isRaftExternal() {
    return server().isRaftExternal();
  }

  private static ProjectServer server() {
    return ProjectServer.ofThisJvm(Path.of("").toAbsolutePath());
  }

  /// In the grader's sandbox, the system's temporary directory is read-only.
  private static ServerCommand graded(List<String> jvmOptions) {
    var options = new ArrayList<>(jvmOptions);
    options.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
    options.add("-Dslf4j.internal.verbosity=ERROR");
    return java(options, GRADED_CLASS_PATH);
  }

  /// The grader hides the repository, and runs the tests in the only writable directory.
  private static Path workingDirectory() {
    return GRADED_CLASS_PATH.isEmpty() ? repository() : Path.of("").toAbsolutePath();
  }

  /// Runs the `Main` that comes first on the class path.
  public static ServerCommand java(List<String> jvmOptions, String classPath) {
    var argv = new ArrayList<>(List.of(javaProgram(), "--enable-native-access=ALL-UNNAMED"));
    argv.addAll(jvmOptions);
    argv.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-cp", classPath, MAIN));
    return new ServerCommand(argv, workingDirectory(), "");
  }

  /// The program with these flags, as a shell would take it. The JVM's options are left out for
  /// the track's own `Main`, because its class path would fill the screen.
  public String describe(List<String> flags) {
    int main = argv.indexOf(MAIN);
    String words =
        Stream.concat(argv.stream().skip(Math.max(0, main)), flags.stream())
            .map(ProgramFault::printable)
            .map(word -> word.matches("[^\\s\"']+") ? word : quoted(word))
            .collect(Collectors.joining(" "));
    return main < 0 ? words + "\nin " + directory.toAbsolutePath().normalize() : "java … " + words;
  }

  private static String quoted(String word) {
    return word.contains("\"") ? "'" + word + "'" : '"' + word + '"';
  }

  /// Puts a complete command line into the given Raft host, if it asks for that.
  static List<String> hosted(List<String> argv) {
    if (!GivenHost.isRequested(argv)) {
      return argv;
    }
    var host = new ArrayList<>(List.of(javaProgram(), "-cp", hostClassPath()));
    host.addAll(QUICK_JVM);
    host.addAll(GivenHost.around(argv));
    return host;
  }

  /// A complete command line of this server, as it is started. Only the real Redis keeps the
  /// test's own access.
  public List<String> confined(List<String> line) {
    boolean isPeer = argv.equals(List.of("redis-server"));
    return isPeer ? line : Stream.concat(GRADED_PREFIX.lines(), line.stream()).toList();
  }

  private static String hostClassPath() {
    URL location = ProgramHost.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(location.toString())).toString();
  }

  public static ServerCommand of(String... argv) {
    return new ServerCommand(List.of(argv), workingDirectory(), "");
  }

  public static String javaProgram() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /// Splits at spaces, except inside quotes.
  public static List<String> split(String line) {
    return Executables.split(line);
  }

  public static boolean isInstalled(String program) {
    String file = IS_WINDOWS ? program + ".exe" : program;
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(directory -> new File(directory, file).canExecute());
  }

  /// The root of the repository.
  public static Path repository() {
    Path directory = Path.of("").toAbsolutePath();
    while (directory != null && !Files.isDirectory(directory.resolve("coursekit"))) {
      directory = directory.getParent();
    }
    return Objects.requireNonNull(directory, "the tests must run inside the repository");
  }
}
