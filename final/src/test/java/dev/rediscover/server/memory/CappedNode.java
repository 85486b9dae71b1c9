package dev.rediscover.server.memory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerBuild;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A server process that keeps its port, data folder and log file across restarts.
///
/// Thread: one.
@NullMarked
final class CappedNode {
  private static final int LOG_LINES = 25;
  private static final int STACK_FRAMES = 5;

  private final int port = FreePorts.next();
  private final Supplier<ServerBuild> build;
  private final Path folder;
  private final Path log;
  private List<String> flags = List.of();
  private @Nullable Process process;
  private long checkedLogBytes;

  /// Reserves a port, but starts no process.
  CappedNode(Supplier<ServerBuild> build, Path folder) {
    this.build = build;
    this.folder = folder;
    this.log = folder.resolveSibling(folder.getFileName() + ".log");
  }

  int port() {
    return port;
  }

  static String addresses(List<CappedNode> nodes) {
    return String.join(" ", nodes.stream().map(node -> "127.0.0.1:" + node.port).toList());
  }

  void writeFile(String name, String text) {
    Unchecked.run(() -> Files.writeString(Files.createDirectories(folder).resolve(name), text));
  }

  /// Starts the process, and does not wait for it.
  void start(List<String> serverFlags) {
    flags = serverFlags;
    // With this property a server takes orders on its standard input, and ends with the test's JVM.
    List<String> command = build.get().with("-Drediscover.playground=faults").command();
    Collections.addAll(command, "--bind", "127.0.0.1", "--port", "" + port, "--save", "");
    Collections.addAll(command, "--dir", folder.toString(), "--enable-debug-command", "yes");
    command.addAll(flags);
    Unchecked.run(() -> Files.createDirectories(folder));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    process = Unchecked.get(builder::start);
  }

  /// Sends SIGKILL and starts the process again on its files.
  void restart() {
    checkAlive();
    kill();
    start(flags);
  }

  void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
      process = null;
    }
  }

  /// Fails if the process has exited or logged an `OutOfMemoryError`. After one in a thread of
  /// Ratis, a member does not exit but reloads its data, possibly again and again.
  void checkAlive() {
    if (process != null && !process.isAlive()) {
      throw new AssertionError(this + " exited with status " + process.exitValue());
    }
    long logBytes = log.toFile().length();
    if (logBytes > checkedLogBytes) {
      checkedLogBytes = logBytes;
      if (countInLog("OutOfMemoryError") > 0) {
        throw new AssertionError(this + " ran out of memory");
      }
    }
  }

  /// Makes the node drop the Raft messages of these peers and no others, a moment later.
  void ignore(List<CappedNode> peers) {
    if (process == null) {
      throw new IllegalStateException(this + " is not running");
    }
    Writer orders = process.outputWriter(ISO_8859_1);
    Unchecked.run(() -> orders.append("hear not " + addresses(peers) + "\n").flush());
  }

  /// Pipelines commands on a new connection.
  ///
  /// @return the replies, which are fewer than the commands if the connection failed
  List<String> send(List<String[]> commands) {
    List<String> replies = new ArrayList<>();
    try (Wire wire = Wire.to(port).patience(Poll.limit(3))) {
      wire.send(Replies.frames(commands));
      while (replies.size() < commands.size()) {
        replies.add(wire.reply());
      }
    } catch (UncheckedIOException | AssertionError failure) {
      if (failure.getCause() instanceof SocketTimeoutException) {
        throw new AssertionError(this + " does not reply", failure);
      }
    }
    return replies;
  }

  /// Returns the reply, or an empty string if the connection failed.
  String ask(String... words) {
    return String.join("", send(List.<String[]>of(words)));
  }

  /// Returns the values in the reply to a command that must succeed.
  List<String> call(String... words) {
    String reply = ask(words);
    if (reply.isEmpty() || reply.startsWith("-")) {
      throw new AssertionError(this + " answered " + List.of(words) + " with [" + reply + "]");
    }
    return RespValues.of(reply);
  }

  String info(String section, String field) {
    return RunningServer.value(call("INFO", section).getFirst(), field);
  }

  /// Whether INFO has this line. It is false while the node does not listen.
  boolean reports(String section, String line) {
    return ask("INFO", section).contains("\n" + line + "\r");
  }

  String digest() {
    return call("DEBUG", "DIGEST").getFirst();
  }

  long countInLog(String text) {
    return logLines().stream().filter(line -> line.contains(text)).count();
  }

  private List<String> logLines() {
    return Files.exists(log) ? Unchecked.get(() -> Files.readAllLines(log, ISO_8859_1)) : List.of();
  }

  /// The state of the process and its last log lines, for a failure message.
  String describe() {
    boolean hasExited = process != null && !process.isAlive();
    List<String> lines = new ArrayList<>();
    int frames = 0;
    for (String line : logLines()) {
      frames = line.startsWith("\tat ") ? frames + 1 : 0;
      if (frames <= STACK_FRAMES) {
        lines.add(line);
      }
    }
    return "== "
        + this
        + (hasExited ? " HAS EXITED, " : ", ")
        + log
        + "\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
  }

  @Override
  public String toString() {
    return folder.getFileName().toString();
  }
}
