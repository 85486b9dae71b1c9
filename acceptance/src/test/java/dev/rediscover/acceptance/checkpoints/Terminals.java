package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.checkpoints.Transcript.Append;
import dev.rediscover.acceptance.checkpoints.Transcript.ClientExit;
import dev.rediscover.acceptance.checkpoints.Transcript.Command;
import dev.rediscover.acceptance.checkpoints.Transcript.Input;
import dev.rediscover.acceptance.checkpoints.Transcript.Kill;
import dev.rediscover.acceptance.checkpoints.Transcript.Step;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Performs the steps of a [Transcript], and checks their output.
final class Terminals implements AutoCloseable {
  /// The program behind `./course lab connect`, without the build check before each command.
  private static final String CLIENT =
      "java -XX:TieredStopAtLevel=1 -cp coursekit/simulator/target/classes"
          + ":coursekit/testkit/target/classes"
          + " dev.rediscover.connect.Connect ";

  private static final Pattern READ =
      Pattern.compile("\\d+ (GET|DBSIZE|DEBUG HTSTATS|(CLUSTER )?INFO)\\b.*");

  private static final Pattern FINITE_LAB = Pattern.compile("\\./course lab (?!\\S+-server\\b).*");
  private static final String READY = "Ready to accept connections|Talk to it: ";

  private final LearnerClone clone;
  private final PageValues values = new PageValues();
  private final List<RunningCommand> servers = new ArrayList<>();
  private final List<RunningCommand> clients = new ArrayList<>();
  private boolean isRaft;
  private String lastPort = "";
  private String killedPort = "";
  private String lastReply = "";

  private Terminals(LearnerClone clone) {
    this.clone = clone;
  }

  /// Leaves no process running.
  ///
  /// @return the output of the servers
  static String follow(LearnerClone clone, List<Step> steps) throws IOException {
    try (var terminals = new Terminals(clone)) {
      for (Step step : steps) {
        try {
          terminals.perform(step);
        } catch (AssertionError e) {
          throw new AssertionError(step + " failed. The last reply: " + terminals.lastReply, e);
        }
      }
      return String.join("", terminals.servers.stream().map(RunningCommand::output).toList());
    }
  }

  private void perform(Step step) throws IOException {
    switch (step) {
      case Command(String line, String output) when line.startsWith(Transcript.CONNECT) ->
          send(line.substring(Transcript.CONNECT.length()), output);
      case Command(String line, String output) when FINITE_LAB.matcher(line).matches() ->
          require(output, clone.type(line).succeed());
      case Command(String line, String output) -> serve(line, output);
      case ClientExit(String output) -> require(output, clients.getLast().awaitExit().output());
      case Kill(String pid) -> kill(Long.parseLong(values.resolve(pid)));
      case Input(String line) -> control(values.resolve(line));
      case Append(String file, String text) ->
          Files.writeString(clone.root().resolve(file), text, StandardOpenOption.APPEND);
    }
  }

  private void serve(String line, String shown) {
    isRaft = line.contains("--raft ");
    boolean isOwnRaft = line.contains("--own-raft");
    boolean isPlayground = isRaft || isOwnRaft || line.contains("--cluster ");
    ExternalCommand command = clone.type(values.resolve(line));
    RunningCommand server = (isOwnRaft ? command.interactive() : command).start();
    servers.add(server);
    server.awaitOutput(isPlayground ? "Ctrl-C stops all nodes" : READY);
    if (isOwnRaft) {
      values.swap(values.resolve("7001"), server.awaitOutput("(\\d+) leads term").group(1));
    }
    server.await("the page's output", () -> values.matches(shown + "…\n", server.output()));
  }

  /// Types `kill PORT` or `start PORT`, and waits for the confirmation.
  private void control(String line) throws IOException {
    String port = line.substring(line.indexOf(' ') + 1);
    servers.getLast().type(line);
    servers.getLast().awaitOutput(port + (line.startsWith("kill") ? " is down" : " is up"));
  }

  private void send(String arguments, String shown) {
    if (shown.isEmpty()) {
      startLoad(arguments);
    } else {
      servers.getLast().await("the page's reply", () -> isAnswered(arguments, shown));
    }
  }

  /// Leaves `PORT --loop COMMAND` running, and returns when the server has begun to run it.
  private void startLoad(String arguments) {
    RunningCommand load = client(arguments).start();
    clients.add(load);
    String[] words = arguments.split(" ", -1);
    Pattern counted = Pattern.compile("(?i)cmdstat_" + words[2] + ":calls=[1-9]");
    ExternalCommand info = client(words[0] + " INFO commandstats");
    load.await("its first write", () -> counted.matcher(info.succeed()).find());
  }

  /// A test types faster than a learner, so it may repeat a read or a command that failed.
  private boolean isAnswered(String arguments, String shown) {
    lastPort = values.resolve(arguments.substring(0, arguments.indexOf(' ')));
    var result = client(arguments).run();
    lastReply = result.output();
    if (isRaft && lastReply.startsWith("-MOVED ")) {
      String leader = lastReply.substring(lastReply.lastIndexOf(':') + 1).strip();
      if (!leader.equals(killedPort)) {
        values.swap(lastPort, leader);
      }
    }
    if (result.status() != 0 || lastReply.startsWith("-") || READ.matcher(arguments).matches()) {
      return values.matches(shown, lastReply);
    }
    require(shown, lastReply);
    return true;
  }

  private ExternalCommand client(String arguments) {
    return clone.type(CLIENT + values.resolve(arguments));
  }

  private void require(String shown, String output) {
    assertThat(output).matches(text -> values.matches(shown, text), values.resolve(shown));
  }

  private void kill(long pid) {
    ProcessHandle server =
        servers
            .getLast()
            .handle()
            .descendants()
            .filter(p -> p.pid() == pid)
            .findAny()
            .orElseThrow();
    destroy(server);
    killedPort = lastPort;
  }

  private static void destroy(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().orTimeout(5, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    clients.forEach(RunningCommand::close);
    List<ProcessHandle> children = servers.stream().flatMap(s -> s.handle().descendants()).toList();
    // Each is killed before its parent, which can then reap it, so its files and ports are free.
    children.reversed().forEach(Terminals::destroy);
    servers.forEach(RunningCommand::close);
  }
}
