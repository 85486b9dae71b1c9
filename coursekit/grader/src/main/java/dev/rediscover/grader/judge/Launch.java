package dev.rediscover.grader.judge;

import dev.rediscover.grader.judge.Sandbox.Role;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Starts the processes in which tests run on a submission.
///
/// @param kit what they run on
/// @param limits what they may take
/// @param sandbox what keeps them from the rest of the machine
/// @param settings system properties of the tests: whose variants of the exercises these are
record Launch(Kit kit, Limits limits, Sandbox sandbox, Map<String, String> settings) {
  /// The jar beside a submission's jar from which the stages start its server.
  static final String SERVER_JAR = "server.jar";

  private static final String TEMPORARY = "tmp";
  private static final String MAIN = Kit.MODULE + "/dev.rediscover.grader.referee.Referee";

  /// What a test needs of the JVM.
  enum Mode {
    /// As little as possible: no native code, no agents, no `Unsafe`.
    STRICT,
    /// For tests whose library rewrites classes while they run, as Lincheck does.
    OPEN
  }

  /// The start of the command of a JVM that runs only briefly.
  static List<String> java(int heapMb) {
    var command = new ArrayList<>(List.of(JavaCommand.PROGRAM, "-Xmx" + heapMb + "m"));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    return command;
  }

  private static List<String> referee(Kit kit) {
    return List.of(
        "--module-path",
        kit.modulePath(),
        "--add-reads",
        Kit.MODULE + "=ALL-UNNAMED",
        "--enable-native-access=" + Kit.MODULE);
  }

  /// Starts one.
  ///
  /// @param classes the submission's jar
  /// @param folder the folder that it runs in, and may write in
  /// @param errors where the JVM itself complains
  Process start(Path classes, Path folder, Path errors, Mode mode) throws IOException {
    Path temporary = folder.resolve(TEMPORARY);
    // The learner's working directory has this folder, so it is a common place for a trace file.
    open(Files.createDirectories(folder.resolve("target")));
    List<String> command = java(limits.memoryMb());
    command.add("-XX:MaxDirectMemorySize=" + limits.memoryMb() / 2 + "m");
    command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-XX:-CreateCoredumpOnCrash"));
    // The JVM's own warnings would go to the referee's pipe.
    command.add("-Xlog:disable");
    command.addAll(List.of("-XX:+DisplayVMOutputToStderr", "--finalization=disabled", "-ea"));
    command.addAll(referee(kit));
    command.add("-XX:+DisableAttachMechanism");
    if (mode == Mode.STRICT) {
      command.addAll(List.of("--add-modules=java.se", "--illegal-native-access=deny"));
    } else {
      command.add("--add-modules=ALL-SYSTEM");
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("--sun-misc-unsafe-memory-access=allow");
      // Lincheck takes the agent that is there, and needs no other process to load one.
      kit.agent().ifPresent(agent -> command.add("-javaagent:" + agent));
    }
    command.addAll(JavaCommand.FINAL_FIELD_OPTIONS);
    command.add("-Djava.awt.headless=true");
    command.add("-Dslf4j.internal.verbosity=ERROR");
    command.add("-Djava.io.tmpdir=" + temporary);
    command.add("-Dbasedir=" + folder);
    kit.serverClasspath(classes.resolveSibling(SERVER_JAR))
        .ifPresent(path -> command.add("-Drediscover.server.classpath=" + path));
    command.add("-Drediscover.server.prefix=" + String.join("\n", sandbox.serverPrefix()));
    command.addAll(List.of("-cp", kit.classpath(classes), "-m", MAIN));
    var readable = new ArrayList<>(List.of(classes, classes.resolveSibling(SERVER_JAR)));
    readable.forEach(Launch::show);
    Optional.ofNullable(settings.get(ProjectServer.GRADED)).map(Path::of).ifPresent(readable::add);
    Role role = kit.isProject() ? Role.STAGES : Role.TESTS;
    return inSandbox(command, folder, readable, role).redirectError(errors.toFile()).start();
  }

  /// How long a test waits for an event.
  int waitSeconds() {
    return (int) Math.max(4, limits.testSeconds() / 3);
  }

  /// The same, or how long a stage waits for a reply, which is shorter.
  int shortestWaitSeconds() {
    return Integer.parseInt(settings.getOrDefault("timeout", String.valueOf(waitSeconds())));
  }

  /// The same launch with further system properties for the tests.
  Launch with(Map<String, String> properties) {
    var all = new TreeMap<>(settings);
    all.putAll(properties);
    return new Launch(kit, limits, sandbox, all);
  }

  /// Prepares a process that runs in a folder, and may write only there.
  ///
  /// @param own the submission's files outside that folder
  ProcessBuilder inSandbox(List<String> command, Path folder, List<Path> own, Role role)
      throws IOException {
    Path temporary = Files.createDirectories(folder.resolve(TEMPORARY));
    open(folder);
    open(temporary);
    var readable = new ArrayList<>(own);
    readable.add(kit.folder());
    var builder =
        new ProcessBuilder(sandbox.around(command, folder, readable, role, limits.diskMb()));
    // Whoever grades may have keys in the environment.
    Map<String, String> environment = builder.environment();
    environment.keySet().retainAll(List.of("SystemRoot", "LANG"));
    environment.put("PATH", JavaCommand.join(Toolchains.path()));
    // FaultSymptoms matches the untranslated messages of the C library and the toolchains.
    environment.put("LC_MESSAGES", "C");
    // Compilers need a place for their caches.
    for (String name : List.of("HOME", "TMPDIR", "TMP", "LOCALAPPDATA")) {
      environment.put(name, temporary.toString());
    }
    return builder.directory(folder.toFile());
  }

  /// Lets a process write into a folder, though it may run as another user.
  static void open(Path folder) {
    show(folder);
    if (!folder.toFile().setWritable(true, false)) {
      throw new IllegalStateException("can't change the rights of " + folder);
    }
  }

  /// Lets it read there only: one submission must not change what the next one runs on.
  static void show(Path folder) {
    File file = folder.toFile();
    if (!file.setReadable(true, false) || !file.setExecutable(true, false)) {
      throw new IllegalStateException("can't change the rights of " + folder);
    }
  }
}
