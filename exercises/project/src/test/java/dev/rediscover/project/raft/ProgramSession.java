package dev.rediscover.project.raft;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.project.harness.OutputExcerpt;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.TestPorts;
import dev.rediscover.project.raft.program.LineProgram;
import dev.rediscover.project.raft.program.ProgramFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/// The conversation with one process of a [RaftProgram], under time limits.
final class ProgramSession implements AutoCloseable {
  private static final int LINES_SHOWN = 12;
  private static final int POLL_MILLIS = 100;

  /// A program that has listened for a second without a greeting runs as an ordinary server.
  private static final Duration WHILE_LISTENING = Duration.ofSeconds(1);

  private record Line(char direction, String text) {}

  private final Deque<Line> lines = new ArrayDeque<>();
  private final int port = TestPorts.next();
  private final Duration limit;
  private final Duration startLimit;
  private final Path directory;
  private final String commandLine;
  private final PipedProcess process;

  /// The limit of the current wait, or null between two waits.
  private volatile WaitLimit wait;

  private volatile boolean hasGreeted;
  private volatile boolean isClosed;
  private volatile ProgramFault timeout;

  /// Starts the program. It also gets the flags of every server, so that one that ignores
  /// `--raft-sim` does not use its default address and directory.
  ProgramSession(ServerCommand command, Duration limit, Duration startLimit) {
    this.limit = limit;
    this.startLimit = startLimit;
    try {
      directory = Files.createTempDirectory("rediscover-raft-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var argv = new ArrayList<>(command.argv());
    argv.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1", "--dir", "" + directory));
    argv.addAll(List.of("--raft-sim", "yes"));
    commandLine = command.describe(argv.subList(command.argv().size(), argv.size()));
    try {
      process = new PipedProcess(command.confined(argv), command.directory());
    } catch (IOException e) {
      TemporaryFiles.delete(directory);
      throw new TimingFault(
          "a running process", "cannot start it: " + e.getMessage(), "--server names a program");
    }
    wait = WaitLimit.of(startLimit);
    Thread.ofPlatform().daemon().start(this::enforceLimits);
  }

  /// Skips what a build tool prints before the program starts.
  void awaitGreeting() {
    while (!read().equals(LineProgram.GREETING)) {}
    endWait();
    hasGreeted = true;
  }

  /// Sends an input. The time limit applies until [#endWait].
  void write(String line) {
    wait = WaitLimit.of(limit);
    while (process.hasUnreadOutput()) {
      String extra = read();
      if (!extra.isEmpty()) {
        throw new TimingFault(
            "no output until the next input",
            "the line \"" + ProgramFault.printable(extra) + "\" after done",
            "done is the last line of an answer; print debug output to standard error");
      }
    }
    note('>', line);
    process.writeLine(line);
  }

  String read() {
    String line = process.readLine().orElseThrow(this::ended);
    note('<', line);
    return line;
  }

  void endWait() {
    wait = null;
  }

  private void note(char direction, String text) {
    lines.add(new Line(direction, text));
    if (lines.size() > LINES_SHOWN) {
      lines.remove();
    }
  }

  private ProgramFault ended() {
    if (!process.unfinishedLine().isEmpty()) {
      note('<', process.unfinishedLine());
      note('!', "that line does not end with a newline");
    }
    if (timeout != null) {
      return timeout;
    }
    endWait();
    return hasGreeted
        ? new ProgramFault(
            "an answer that ends with done",
            "the program " + process.end(),
            "the program runs until its standard input ends, whatever input it receives")
        : new TimingFault.NoGreeting(process.end());
  }

  private void enforceLimits() {
    WaitLimit listening = null;
    while (!isClosed && timeout == null) {
      StageRun.pause(POLL_MILLIS);
      boolean isStarting = !hasGreeted;
      if (isStarting && listening == null && isListening()) {
        listening = WaitLimit.of(WHILE_LISTENING);
      }
      WaitLimit current = wait;
      boolean isOver = current != null && current.isOver() && current.equals(wait);
      if (isStarting && listening != null && listening.isOver() && !hasGreeted) {
        timeout = new TimingFault.NoGreeting("started as an ordinary server");
      } else if (isStarting && isOver) {
        timeout = new TimingFault.NoGreeting("did not greet in " + startLimit.toSeconds() + " s");
      } else if (isOver) {
        timeout =
            new TimingFault(
                "an answer that ends with done",
                "no done within " + limit.toSeconds() + " s",
                "the program ends each answer with the line done, and flushes its standard output");
      }
    }
    if (timeout != null) {
      process.close();
    }
  }

  private boolean isListening() {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), POLL_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  /// The last lines exchanged: `>` went to the program, and `<` came back.
  String transcript() {
    return lines.stream()
        .map(line -> line.direction() + " " + shown(line.text()))
        .collect(Collectors.joining("\n"));
  }

  private static String shown(String line) {
    return ProgramFault.printable(OutputExcerpt.withoutColors(line));
  }

  String commandLine() {
    return commandLine;
  }

  String errors() {
    return process.errors();
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      process.close();
      TemporaryFiles.delete(directory);
    }
  }
}
