package dev.rediscover.server.process;

import dev.rediscover.config.Config;
import dev.rediscover.config.SecretArguments;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandleProxies;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/// Implements `daemonize yes`. A JVM cannot fork, so the launched process starts the server as a
/// child JVM with the same arguments, relays its output, and exits once the child is ready.
///
/// Thread: main.
@NullMarked
public final class Daemon {
  private static final String CHILD_PROPERTY = "rediscover.daemon";
  private static final String READY_LINE = "rediscover.daemon: ready";

  private Daemon() {}

  /// Starts the server in the background if the configuration asks for it. As in Redis, a server
  /// that systemd supervises stays in the foreground.
  ///
  /// @param mainClass and `arguments` start the child
  /// @return the status to exit with, or nothing if this process is to run the server
  public static OptionalInt launch(Config config, String mainClass, String[] arguments)
      throws IOException {
    if (Boolean.getBoolean(CHILD_PROPERTY)) {
      startSession();
      return OptionalInt.empty();
    } else if (!config.general.daemonize.get() || SystemdNotifier.isSupervised(config)) {
      return OptionalInt.empty();
    }
    checkReadableAgain(config);
    ProcessBuilder builder = new ProcessBuilder(command(mainClass)).redirectErrorStream(true);
    SecretArguments.addTo(builder, List.of(arguments));
    Process child = builder.start();
    try (OutputStream input = child.getOutputStream()) {
      input.write(config.standardInput());
    }
    return OptionalInt.of(awaitReady(child));
  }

  /// The child would read a pipe as an empty file, and so start without its password.
  private static void checkReadableAgain(Config config) throws IOException {
    Path file = config.file();
    if (file != null
        && (!Files.isRegularFile(file)
            || file.startsWith("/dev/stdin")
            || file.startsWith("/dev/fd")
            || file.startsWith("/proc"))) {
      throw new IOException(
          "'daemonize yes' needs a regular configuration file, or - for standard input");
    }
  }

  private static List<String> command(String mainClass) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    // The launcher sets properties that are not on the command line.
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.startsWith("rediscover.")) {
        command.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-D" + CHILD_PROPERTY + "=true"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    return command;
  }

  private static int awaitReady(Process child) throws IOException {
    try (BufferedReader output = child.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.equals(READY_LINE)) {
          return 0;
        }
        System.err.println(line);
      }
    }
    int status = child.onExit().join().exitValue();
    return status == 0 ? 1 : status;
  }

  /// Leaves the terminal's session, so that Ctrl-C or a hangup there does not reach the server.
  @SuppressWarnings("restricted")
  private static void startSession() {
    Linker linker = Linker.nativeLinker();
    int session =
        linker
            .defaultLookup()
            .find("setsid")
            .map(symbol ->
                linker.downcallHandle(symbol, FunctionDescriptor.of(ValueLayout.JAVA_INT)))
            .map(handle -> MethodHandleProxies.asInterfaceInstance(IntSupplier.class, handle))
            .map(IntSupplier::getAsInt)
            .orElse(0);
    if (session < 0) {
      System.err.println("rediscover: cannot detach from the terminal: setsid failed");
    }
  }

  /// Lets the launching process exit, if there is one. Later console output is discarded.
  public static void reportReady() {
    if (Boolean.getBoolean(CHILD_PROPERTY)) {
      System.out.println(READY_LINE);
      System.out.flush();
      PrintStream discard =
          new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
      System.setOut(discard);
      System.setErr(discard);
    }
  }
}
