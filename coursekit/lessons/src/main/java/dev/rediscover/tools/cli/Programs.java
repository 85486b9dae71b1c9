package dev.rediscover.tools.cli;

import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.worker.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Runs other programs on this command's terminal.
@NullMarked
final class Programs {
  static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /// How long a program may take to stop by itself after Ctrl-C, which reaches it as well.
  private static final int STOP_SECONDS = 2;

  /// How long it may take after that. A server refuses to stop if it cannot save its data, and
  /// cannot stop while the learner's code is in an endless loop.
  private static final int KILL_SECONDS = 10;

  private Programs() {}

  /// The command line of a JVM with the JDK that this command runs on.
  ///
  /// @param main any flags of the JVM, the main class and its arguments
  static ProcessBuilder java(List<Path> classPath, Map<String, String> options, List<String> main) {
    var command = new ArrayList<String>();
    command.add(JavaCommand.PROGRAM);
    options.forEach((name, value) -> command.add("-D" + name + "=" + value));
    command.addAll(main);
    var builder = new ProcessBuilder(command);
    // In the environment, the class path does not count against the command line's length.

    builder.environment().put("CLASSPATH", JavaCommand.join(classPath));
    return builder;
  }

  /// Returns the exit status. The program does not outlive this command.
  ///
  /// @param ifMissing what to tell the learner if the program is not installed
  static int run(ProcessBuilder program, String ifMissing) {
    Process process;
    try {
      process = program.inheritIO().start();
    } catch (IOException e) {
      throw new UsageError(ifMissing, String.valueOf(e.getMessage()));
    }
    var hook = new Thread(() -> stop(process));
    Runtime.getRuntime().addShutdownHook(hook);
    int status = process.onExit().join().exitValue();
    Processes.removeHookOrAwaitExit(hook);
    return status;
  }

  static int run(ProcessBuilder program) {
    return run(program, "Could not start " + program.command().getFirst() + ".");
  }

  private static void stop(Process process) {
    try {
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        List<ProcessHandle> descendants = process.descendants().toList();
        // On Windows this would kill a server that is still saving.
        if (process.supportsNormalTermination()) {
          process.destroy();
        }
        if (!process.waitFor(KILL_SECONDS, TimeUnit.SECONDS)) {
          System.err.println("The program did not stop by itself, so it was killed.");
          descendants.forEach(ProcessHandle::destroyForcibly);
          process.destroyForcibly().waitFor();
        }
        descendants.forEach(ProcessHandle::destroy);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
