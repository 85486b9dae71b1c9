package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.limits.ProcessCpu;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Our server as a process of its own, as `./serve` starts it; ended with [#close()].
///
/// Thread: one.
public final class ServerProcess implements AutoCloseable {
  private static final String LISTENING = "Listening on port ";
  private static final String READY = "Ready to accept connections on port ";

  /// A test run that is interrupted leaves no server behind.
  private static final Set<Process> ALL = ConcurrentHashMap.newKeySet();

  static {
    var end = new Thread(() -> ALL.forEach(Process::destroyForcibly));
    Runtime.getRuntime().addShutdownHook(end);
  }

  private final Process process;
  private final BufferedReader output;
  private final List<String> lines = new ArrayList<>();
  private Integer readyPort;

  private ServerProcess(Process process) {
    ALL.add(process);
    this.process = process;
    this.output = process.inputReader();
  }

  /// Starts a server; it may be about to end with an error.
  public static ServerProcess start(String... flags) {
    return startBy(List.of(), flags);
  }

  /// Starts a server on a free port, with its files in `dir`.
  public static ServerProcess startIn(Path dir, String... flags) {
    return startIn(List.of(), dir, flags);
  }

  /// The same by way of a program, as in [#startBy].
  public static ServerProcess startIn(List<String> program, Path dir, String... flags) {
    String[] first = {"--port", "0", "--dir", dir.toString()};
    return startBy(program, ConfiguredServer.concat(first, flags));
  }

  /// The same by way of a program that becomes the server, as `nice` does.
  public static ServerProcess startBy(List<String> program, String... flags) {
    List<String> all = new ArrayList<>(List.of(flags));
    if (!IoThreadCount.VALUE.equals("1")) {
      all.addAll(List.of("--io-threads", IoThreadCount.VALUE));
    }
    if (!all.contains("--save")) {
      all.addAll(List.of("--save", ""));
    }
    return run(program, all);
  }

  /// Starts a server on a file of settings alone.
  public static ServerProcess startOn(Path file) {
    return run(List.of(), List.of(file.toString()));
  }

  /// Starts a server as users do, so that it is as fast as they have it. The working directory is the module's, or
  /// the one above.
  public static ServerProcess startServe(String... flags) {
    Path here = Path.of("serve");
    List<String> command = new ArrayList<>(List.of("env", "REDISCOVER_AOT=wait"));
    command.add((Files.exists(here) ? here : Path.of("..", "serve")).toAbsolutePath().toString());
    command.addAll(List.of(flags));
    command.addAll(List.of("--save", ""));
    return begin(command);
  }

  private static ServerProcess run(List<String> program, List<String> arguments) {
    List<String> command = new ArrayList<>(program);
    command.addAll(ServerBuild.cached().with("-Xmx128m").command());
    command.addAll(arguments);
    return begin(command);
  }

  /// Starts a server with a complete command line.
  public static ServerProcess begin(List<String> command) {
    return Unchecked.get(
        () -> new ServerProcess(new ProcessBuilder(command).redirectErrorStream(true).start()));
  }

  /// Waits until it serves clients.
  ///
  /// @return its port
  public int port() {
    if (readyPort == null) {
      readyPort = portBehind(READY);
    }
    return readyPort;
  }

  /// Waits until it listens, perhaps while it still loads its data.
  ///
  /// @return its port
  public int earlyPort() {
    return portBehind(LISTENING);
  }

  private int portBehind(String words) {
    String line = readUntil(words, "the server ended before it listened");
    return Integer.parseInt(line.split(words, 2)[1].replaceFirst("\\D.*", ""));
  }

  /// Reads the output up to a line that contains `words`, and returns that line.
  public String readUntil(String words, String failure) {
    for (String line = readLine(); line != null; line = readLine()) {
      if (line.contains(words)) {
        return line;
      }
    }
    throw new AssertionError(failure + ": " + lines);
  }

  /// Waits until it serves clients, and opens a connection.
  public Wire connect() {
    return Wire.to(port());
  }

  private String readLine() {
    String line = Unchecked.get(output::readLine);
    if (line != null) {
      lines.add(line);
    }
    return line;
  }

  public Process process() {
    return process;
  }

  public long pid() {
    return process.pid();
  }

  /// CPU time that it has used.
  public long cpuNanos() {
    return ProcessCpu.of(process.toHandle()).orElse(Duration.ZERO).toNanos();
  }

  /// Sends a signal, `TERM` as `kill` does and `INT` as Ctrl-C.
  public void signal(String name) {
    ProcessSignals.send(process.pid(), name);
  }

  /// Waits until it has ended.
  ///
  /// @return its exit code
  public int exitCode() {
    while (readLine() != null) {}
    try {
      if (!process.waitFor(20, TimeUnit.SECONDS)) {
        throw new AssertionError("the server did not end: " + lines);
      }
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
    return process.exitValue();
  }

  /// What it has said so far.
  public String output() {
    return String.join("\n", lines);
  }

  @Override
  public void close() {
    process.destroyForcibly();
    Poll.within(Duration.ofSeconds(10), () -> !process.isAlive());
  }
}
