package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.CheckFailed.Row;
import dev.rediscover.lessons.Told;
import dev.rediscover.project.harness.ProcessTree;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.raft.ConsensusScenario;
import dev.rediscover.simulator.raft.RaftRule;
import dev.rediscover.simulator.raft.RaftStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A program that violates the line protocol gets a clear failure, and is not left running.
@Timeout(120)
class MisbehavingRaftProgramTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofSeconds(1);

  /// Every script records its process ID first.
  private static final String PRELUDE =
      """
      import os, socket, subprocess, sys, time
      def record(pid):
          with open(os.path.join(os.path.dirname(__file__), "pids"), "a") as file:
              print(pid, file=file)
      def say(text):
          os.write(1, (text + "\\n").encode())
      record(os.getpid())
      """;

  /// Greets and reads the first input.
  private static final String STARTED = "say('raft-sim 1'); input()\n";

  @TempDir Path folder;

  @AfterEach
  void noProcessIsLeft() throws IOException {
    Path file = folder.resolve("pids");
    for (String pid : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      assertThat(ProcessHandle.of(Long.parseLong(pid)).filter(ProcessTree::isRunning)).isEmpty();
    }
  }

  @Test
  void crash_showsTheLastLinesAndTheStackTrace() throws IOException {
    var screen = example(STARTED + "say('done'); input(); raise ValueError('no such term')");
    assertThat(screen).containsEntry("got", "the program exited with status 1");
    assertThat(screen.get("lines"))
        .containsPattern(
            "> start 0 0 \\d+ 3 8 0 -1 0 0 -\n< done\n> receive 0 0 \\d+ 1 RequestVote 1 0 0");
    assertThat(screen.get("stderr")).endsWith("ValueError: no such term");
  }

  @Test
  void crash_inASimulation_isShrunk() throws IOException {
    String find = "        self._replicate(command)";
    RaftProgram program = PythonPrograms.edited(folder, find, find + "; assert command[0] < 'b'");
    var screen = screen(program, MisbehavingRaftProgramTest::simulate);
    assertThat(screen.get("did").lines()).singleElement().asString().contains("propose");
    assertThat(screen)
        .containsEntry("got", "the program exited with status 1, in the run of seed 1")
        .containsEntry("flags", " -Dseed=1")
        .containsKey("picture");
    assertThat(screen.get("lines").lines().toList().getLast()).startsWith("> propose ");
    assertThat(screen.get("stderr")).endsWith("AssertionError");
  }

  @Test
  void hang_isReportedWithItsSeedAndNotRepeated() throws IOException {
    String script =
        "record(subprocess.Popen([sys.executable, '-c', 'import time; time.sleep(600)']).pid)\n"
            + STARTED
            + "time.sleep(600)";
    var program = new RaftProgram(command(script), SHORT, LONG);
    var screen = screen(program, MisbehavingRaftProgramTest::simulate);
    assertThat(screen).containsEntry("got", "no done within 1 s, in the run of seed 1");
    assertThat(screen.get("lines")).startsWith("< raft-sim 1\n> start 0 0 ");
    assertThat(screen.get("rule")).contains("flushes");
    assertThat(Files.readAllLines(folder.resolve("pids"))).hasSize(2);
  }

  @Test
  void crash_thatDoesNotRecur_isStillReported() throws IOException {
    String find = "    sys.dont_write_bytecode = True";
    String once = "; import os; m = __file__ + '.ran'; die = not os.path.exists(m); open(m, 'w')";
    try (RaftProgram program =
        PythonPrograms.edited(
            folder, find, find + once + "; die and (print('raft-sim 1'), sys.exit(3))")) {
      assertThat(catchThrowable(() -> simulate(program)))
          .hasMessageContainingAll("seed 1 is not deterministic", "exited with status 3");
    }
  }

  @Test
  void debugOutput_isDirectedToStandardError() throws IOException {
    var screen = example(STARTED + "say('became follower'); time.sleep(600)");
    assertThat(screen).containsEntry("got", "the line \"became follower\"");
    assertThat(screen.get("rule")).contains("standard error");
  }

  @Test
  void lastLineWithoutANewline_isShownButIsNoAnswer() throws IOException {
    var screen = example(STARTED + "os.write(1, b'done')");
    assertThat(screen).containsEntry("got", "the program exited with status 0");
    assertThat(screen.get("lines")).endsWith("< done\n! that line does not end with a newline");

    var hanging = command(STARTED + "os.write(1, b'done'); time.sleep(600)");
    screen = screen(new RaftProgram(hanging, SHORT, LONG), MisbehavingRaftProgramTest::simulate);
    assertThat(screen.get("lines")).endsWith("does not end with a newline");
  }

  @Test
  void longStackTrace_keepsItsMessageWithoutColors() throws IOException {
    String trace = "'\\033[31mTypeError: no term\\033[0m\\n' + '    at step (raft.mjs:1)\\n' * 40";
    assertThat(example(STARTED + "sys.exit(" + trace + ")").get("stderr"))
        .contains("\nTypeError: no term\n");
  }

  @Test
  void secondDone_isNotTakenForTheNextAnswer() throws IOException {
    assertThat(example(STARTED + "say('done\\ndone'); time.sleep(600)"))
        .containsEntry("got", "the line \"done\" after done");
  }

  @Test
  void invalidLine_namesTheField() throws IOException {
    var expectations =
        Map.of(
            "send 1 RequestVoteReply 1 True", "0 or 1 for VOTE_GRANTED",
            "send 1 RequestVote 1 0", "LAST_LOG_TERM",
            "send 4294967297 RequestVote 1 0 0", "a node ID for TO",
            "send 1 Vote 1", "the name of a message, such as RequestVote",
            "apply 1 x", "an ENTRY, such as x@2 or no-op@2",
            "reject 0", "the end of the line",
            "done 150.0", "an integer for WAKE");
    for (var each : expectations.entrySet()) {
      var screen = example(STARTED + "say('" + each.getKey() + "'); input()");
      assertThat(screen).containsEntry("expected", each.getValue());
      assertThat(screen.get("got")).endsWith("in the line \"" + each.getKey() + "\"");
    }
  }

  @Test
  void endlessAnswer_breaksTheSameRuleAsAnEndlessLoopInJava() throws IOException {
    assertThat(example(STARTED + "while True: say('send 1 RequestVote 1 0 0')"))
        .containsEntry("rule", RaftRule.TERMINATION.text());
  }

  @Test
  void bannerCarriageReturnsAndMuchStandardError_areTolerated() throws IOException {
    var screen =
        example(
            """
            say('Compiling...'); say('raft-sim 1\\r'); input(); say('\\r\\ndone \\r'); input()
            sys.stderr.write('debug\\n' * 100_000); sys.stderr.flush()
            say('send  1 RequestVoteReply 1 0 \\r\\ndone\\r'); input()
            """);
    assertThat(screen).containsEntry("got", "RequestVoteReply(term 1, refused)");
    String saved = screen.get("stderr").lines().findFirst().orElseThrow().split(" are in ")[1];
    assertThat(Files.readAllLines(Path.of(saved))).hasSize(100_000);
  }

  @Test
  void serverThatIgnoresTheFlag_isRecognizedByItsPort() throws IOException {
    String script =
        """
        port = int(sys.argv[sys.argv.index('--port') + 1])
        server = socket.create_server(('127.0.0.1', port))
        while True: server.accept()
        """;
    assertThat(example(script).get("got"))
        .isEqualTo("the program did not answer --raft-sim: it started as an ordinary server");
  }

  @Test
  void silentProgram_isGivenTheStartLimit() throws IOException {
    var program = new RaftProgram(command("time.sleep(600)"), LONG, SHORT);
    var screen = screen(program, RaftProgram::start);
    assertThat(screen.get("got")).endsWith("did not greet in 1 s");
    assertThat(screen.get("command")).containsSubsequence("main.py", "--port", "--raft-sim yes");
  }

  @Test
  void redis_doesNotAnswerTheFlag() {
    assumeTrue(ServerCommand.isInstalled("redis-server"), "redis-server is not installed");
    var program = new RaftProgram(ServerCommand.of("redis-server"), LONG, LONG);
    assertThat(screen(program, RaftProgram::start))
        .containsEntry("got", "the program did not answer --raft-sim: it exited with status 1");
  }

  private ServerCommand command(String script) throws IOException {
    return PythonPrograms.command(Files.writeString(folder.resolve("main.py"), PRELUDE + script));
  }

  /// The screen of the first check of p7.1.
  @SuppressWarnings("JUnitMethodInvoked") // The check itself is under test.
  private Map<String, String> example(String script) throws IOException {
    return screen(
        new RaftProgram(command(script), LONG, LONG),
        program -> {
          var stage = new RaftElectionStageTest();
          stage.use(program::newNode);
          stage.vote_isGrantedToOneCandidatePerTerm();
        });
  }

  private static void simulate(RaftProgram program) {
    Simulation.of(() -> new ConsensusScenario(program::newNode, RaftStage.REPLICATION))
        .seeds(1, 1)
        .run();
  }

  private static Map<String, String> screen(RaftProgram program, Consumer<RaftProgram> check) {
    Told failure = (Told) program.explain(catchThrowable(() -> check.accept(program)));
    var screen = failure.rows().stream().collect(Collectors.toMap(Row::label, Row::text));
    screen.put("flags", failure.flags());
    return screen;
  }
}
