package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.checkpoints.Transcript.Append;
import dev.rediscover.acceptance.checkpoints.Transcript.Command;
import dev.rediscover.acceptance.checkpoints.Transcript.Input;
import dev.rediscover.acceptance.checkpoints.Transcript.Kill;
import dev.rediscover.acceptance.checkpoints.Transcript.Request;
import dev.rediscover.acceptance.checkpoints.Transcript.See;
import dev.rediscover.acceptance.checkpoints.Transcript.Step;
import dev.rediscover.acceptance.checkpoints.Transcript.Stop;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Performs the steps of one page's [Transcript], and checks their output. A server runs until the
/// page stops it, starts another on its port, or ends.
final class Terminals implements AutoCloseable {
  /// What a lab prints when it reaches a placeholder.
  static final Pattern UNSOLVED = Pattern.compile("Not written yet|is not done yet");

  private static final String CLIENT = "client";
  private static final Pattern PORT = Pattern.compile("\\b70\\d\\d\\b");
  private static final Pattern CRASH = Pattern.compile("(?m)^\\s+at \\S+\\(.*\\)|\\) threw ");
  private static final Pattern PLAYGROUND = Pattern.compile("--(raft|own-raft|cluster) ");
  private static final String READY = "Ready to accept connections|: +" + Transcript.CONNECT;

  private final LearnerClone clone;
  private final PageValues values = new PageValues();
  private final Client client;
  private final SequencedMap<String, RunningCommand> runningByPort = new LinkedHashMap<>();
  private final List<RunningCommand> started = new ArrayList<>();

  Terminals(LearnerClone clone) {
    this.clone = clone;
    client = new Client(clone, values);
  }

  /// Stops at the first step that fails.
  ///
  /// @return the output of the servers and labs
  static String follow(LearnerClone clone, List<Step> steps) throws IOException {
    try (var terminals = new Terminals(clone)) {
      for (Step step : steps) {
        terminals.perform(step);
      }
      return terminals.output();
    }
  }

  static void requireNoCrash(String output) {
    assertThat(output).as("a stack trace").doesNotContainPattern(CRASH);
  }

  /// The output of the servers and labs so far.
  String output() {
    return String.join("", started.stream().map(RunningCommand::output).toList());
  }

  /// Returns the output of the server or lab that the step starts, if any.
  String perform(Step step) throws IOException {
    switch (step) {
      case Command(String line, _) when line.contains(" --loop ") ->
          runningByPort.put(CLIENT, client.startLoad(line));
      case Command(String line, String shown) when line.startsWith(Transcript.CONNECT) ->
          client.run(line, shown);
      case Command(String line, String shown) -> {
        return run(values.resolve(line), shown).output();
      }
      case Request(String line, String shown) -> client.type(line, shown);
      case See(String port, String shown) -> see(running(port), shown);
      case Stop(String port) -> stop(running(port));
      case Kill(String pid) -> kill(Long.parseLong(values.resolve(pid)));
      case Input(String line) -> control(values.resolve(line));
      case Append(String file, String text) ->
          Files.writeString(clone.root().resolve(file), text, StandardOpenOption.APPEND);
    }
    return "";
  }

  private RunningCommand run(String line, String shown) throws IOException {
    String port = port(line);
    if (runningByPort.containsKey(port)) {
      stop(runningByPort.remove(port));
    }
    boolean isOwnRaft = line.contains("--own-raft");
    boolean isQuiz = line.startsWith("./course quiz ");
    ExternalCommand command = clone.typeOffline(line);
    RunningCommand program = (isOwnRaft || isQuiz ? command.interactive() : command).start();
    started.add(program);
    if (isQuiz) {
      // An empty answer shows the worked steps, and a week has two questions.
      program.type("");
      program.type("");
    }
    Pattern ready = Pattern.compile(readyText(line, shown));
    program.await(
        "its start or end",
        () -> !program.handle().isAlive() || ready.matcher(program.output()).find());
    if (!program.handle().isAlive()) {
      checkResult(program, shown);
      return program;
    }
    runningByPort.put(port, program);
    client.followRedirects(PLAYGROUND.matcher(line).find());
    if (isOwnRaft) {
      values.define("7001", program.awaitOutput("(\\d+) leads term").group(1));
    }
    see(program, shown);
    return program;
  }

  /// The port on which the command would listen.
  private static String port(String line) {
    boolean isClient =
        !line.matches("(\\./|redis-server).*") || line.matches(".* (replica-trace|load-tester) .*");
    return isClient
        ? CLIENT
        : PORT.matcher(line).results().map(MatchResult::group).findFirst().orElse("7000");
  }

  /// The output after which a program runs until it is stopped.
  private static String readyText(String line, String shown) {
    if (line.contains("-trace ") && !UNSOLVED.matcher(shown).find()) {
      return "state +ONLINE";
    }
    return PLAYGROUND.matcher(line).find() ? "Ctrl-C stops all nodes" : READY;
  }

  private void checkResult(RunningCommand program, String shown) {
    String output = program.output();
    if (!UNSOLVED.matcher(output).find()) {
      program.awaitExit().successfulOutput();
    }
    if (!shown.isEmpty()) {
      assertThat(output).matches(text -> values.matches("…\n" + shown, text), shown);
    }
  }

  private void see(RunningCommand program, String shown) {
    program.await(shown, () -> values.matches("…\n" + shown + "…\n", program.output()));
  }

  /// A playground keeps the port of its command line, even if its nodes exchange their roles.
  private RunningCommand running(String port) {
    String key = runningByPort.containsKey(values.resolve(port)) ? values.resolve(port) : port;
    assertThat(runningByPort).as("the running programs").containsKey(key);
    return runningByPort.get(key);
  }

  /// Types `kill PORT` or `start PORT`, and waits for the confirmation.
  private void control(String line) throws IOException {
    String port = line.substring(line.indexOf(' ') + 1);
    RunningCommand cluster = runningByPort.lastEntry().getValue();
    cluster.type(line);
    cluster.awaitOutput(port + (line.startsWith("kill") ? " is down" : " is up"));
  }

  private void kill(long pid) {
    List<ProcessHandle> server = children().stream().filter(p -> p.pid() == pid).toList();
    assertThat(server).as("the server with PID " + pid).isNotEmpty();
    destroy(server.getFirst());
  }

  /// Like Ctrl-C, this signals every process of the terminal.
  private static void stop(RunningCommand program) {
    if (program.handle().isAlive()) {
      program.handle().descendants().forEach(ProcessHandle::destroy);
      assertThat(program.terminate().output()).doesNotContain("did not stop by itself");
    }
  }

  private List<ProcessHandle> children() {
    return started.stream()
        .map(RunningCommand::handle)
        .filter(ProcessHandle::isAlive)
        .flatMap(ProcessHandle::descendants)
        .toList();
  }

  private static void destroy(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().orTimeout(5, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    client.close();
    try {
      runningByPort.sequencedValues().reversed().forEach(Terminals::stop);
    } finally {
      // Each is killed before its parent, which can then reap it, so its files and ports are free.
      children().reversed().forEach(Terminals::destroy);
      started.forEach(RunningCommand::close);
    }
    started.forEach(program -> requireNoCrash(program.output()));
  }
}
