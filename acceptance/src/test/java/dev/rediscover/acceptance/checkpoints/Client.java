package dev.rediscover.acceptance.checkpoints;

import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/// Runs a page's `./course lab connect` commands, and compares the replies. A test types faster
/// than a learner, so it may repeat a read or a command that failed.
final class Client implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Pattern READ =
      Pattern.compile("(GET|DBSIZE|DEBUG HTSTATS|(CLUSTER )?INFO|PING|ROLE|WAIT|RAFT LEADER)\\b.*");

  private final LearnerClone clone;
  private final PageValues values;
  private final List<RunningCommand> clients = new ArrayList<>();
  private boolean followsRedirects;

  /// How much of the last interactive client's output has been compared.
  private int compared;

  Client(LearnerClone clone, PageValues values) {
    this.clone = clone;
    this.values = values;
  }

  /// In a playground, the node that `MOVED` names takes the place of the one on the page.
  void followRedirects(boolean follows) {
    followsRedirects = follows;
  }

  /// If the page shows no reply, any but an error is correct.
  void run(String line, String shown) {
    String[] words = line.substring(Transcript.CONNECT.length()).split(" ", 2);
    if (words.length == 1) {
      clients.add(clone.typeOffline(values.resolve(line)).interactive().start());
      compared = clients.getLast().awaitOutput("Connected to port .*\n").end();
      return;
    }
    long start = System.nanoTime();
    while (true) {
      CommandResult result = program(values.resolve(words[0] + " " + words[1])).run();
      String reply = result.output();
      boolean hasFailed = result.status() != 0 || reply.startsWith("-");
      if (shown.isEmpty() ? !hasFailed : values.matches(shown, reply)) {
        return;
      }
      if (followsRedirects && reply.startsWith("-MOVED ")) {
        String target = reply.substring(reply.lastIndexOf(':') + 1).strip();
        if (program(target + " PING").run().status() == 0) {
          values.define(words[0], target);
        }
      }
      pause(hasFailed || READ.matcher(words[1]).matches(), start, line, shown, reply);
    }
  }

  /// Types a line into the last interactive client. If the page shows no reply, it is compared
  /// together with the next.
  void type(String line, String shown) throws IOException {
    if (clients.isEmpty()) {
      throw new AssertionError("No client is connected for: " + line);
    }
    RunningCommand client = clients.getLast();
    client.type(values.resolve(line));
    long start = System.nanoTime();
    while (!shown.isEmpty()) {
      client.await("a reply to " + line, () -> client.output().substring(compared).endsWith("\n"));
      String reply = client.output().substring(compared);
      if (values.matches(shown, reply.replace("Connection closed.\n", ""))) {
        compared += reply.length();
        return;
      }
      pause(client.handle().isAlive(), start, line, shown, reply);
      if (reply.startsWith("-") || READ.matcher(line).matches()) {
        compared = client.output().length();
        client.type(values.resolve(line));
      }
    }
  }

  /// Leaves `PORT --loop COMMAND` running, and returns when the server has begun to run it.
  RunningCommand startLoad(String line) {
    String arguments = values.resolve(line.substring(Transcript.CONNECT.length()));
    RunningCommand load = program(arguments).start();
    clients.addFirst(load);
    String[] words = arguments.split(" ", -1);
    Pattern counted = Pattern.compile("(?i)cmdstat_" + words[2] + ":calls=[1-9]");
    ExternalCommand info = program(words[0] + " INFO commandstats");
    load.await("its first write", () -> counted.matcher(info.succeed()).find());
    return load;
  }

  private void pause(boolean canChange, long start, String line, String shown, String reply) {
    if (!canChange || System.nanoTime() - start > DEADLINE.toNanos()) {
      throw new AssertionError(
          values.resolve(line + " should reply:\n" + shown) + "but replied:\n" + reply);
    }
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
  }

  /// The program behind `./course lab connect`, without the build check before each command.
  private ExternalCommand program(String arguments) {
    Path kit = ReleaseBuild.get().sources().resolve("coursekit");
    return clone
        .typeOffline(
            "java " + ExternalCommand.QUICK_JVM + " dev.rediscover.connect.Connect " + arguments)
        .env("CLASSPATH", kit + "/simulator/target/classes:" + kit + "/testkit/target/classes");
  }

  @Override
  public void close() {
    clients.forEach(RunningCommand::close);
  }
}
