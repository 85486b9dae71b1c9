package dev.rediscover.project.raft;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ProcessTree;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import dev.rediscover.project.harness.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The given host with programs that print, crash and hang, and with invalid input.
@Timeout(180)
class ProgramHostTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String SET = "self._values[key] = value";

  @TempDir private Path folder;
  @AutoClose private StageRun run;

  /// A group of one, whose program also runs a statement for each SET.
  private StageServer node(String statement, String... moreFlags) throws IOException {
    PythonPrograms.copy(folder, SET, SET + "; import os, time; " + statement);
    return groupOfOne(moreFlags);
  }

  private StageServer groupOfOne(String... moreFlags) {
    run = new StageRun(PythonPrograms.command(folder.resolve("main.py")), 1, LIMIT, LIMIT);
    int port = TestPorts.next();
    var flags = new ArrayList<>(List.of("--raft-host", "given", "--raft-id", "n1"));
    flags.addAll(List.of("--raft-port", "" + port, "--raft-peers", "n1=127.0.0.1:" + port));
    flags.addAll(List.of(moreFlags));
    return run.server("n1", flags.toArray(String[]::new));
  }

  private static StageClient connectToLeader(StageServer node) {
    StageClient client = node.start().connect();
    client.awaitInfo("raft_role", "leader");
    return client;
  }

  private void awaitOutput(StageServer node, String text) {
    ProcessTree host = node.process();
    run.await(text, LIMIT, () -> host.outputTail().contains(text) ? null : host.outputTail());
  }

  @Test
  void debugPrints_reachTheLog_andLeaveValuesIntact() throws IOException {
    StageServer node =
        node("print('one'); os.write(1, b'done\\ntwo')", "--raft-snapshot-every", "1");
    connectToLeader(node).eventually(OK, "SET", "", "-,;|@ \r\n\377");
    awaitOutput(node, "one\ndone\ntwo");
    node.restart().connect().eventually(bulk("-,;|@ \r\n\377"), "GET", "");
  }

  @Test
  void raft_getsAShortHandleForASnapshot_whoseDataSurvivesARestart() throws IOException {
    String save = "self._env.save_snapshot(newer, self._entries)";
    PythonPrograms.copy(folder, save, save + "; print('saved', newer.data)");
    StageServer node = groupOfOne("--raft-snapshot-every", "1");
    String value = "v".repeat(10_000);
    connectToLeader(node).eventually(OK, "SET", "k", value);
    awaitOutput(node, "saved snapshot-2");
    node.restart().connect().eventually(bulk(value), "GET", "k");
  }

  @Test
  void raftThatChangesTheDataOfASnapshot_isStopped() throws IOException {
    PythonPrograms.copy(folder, "term_at(index), data)", "term_at(index), data + 'x')");
    StageServer node = groupOfOne("--raft-snapshot-every", "1").launch();
    assertThat(node.process().awaitExit(LIMIT)).isTrue();
    assertThat(node.process().outputTail()).contains("\"snapshot-1x\"", "DATA on unchanged");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 / 0 | ZeroDivisionError | exited with status 1",
        "os.write(1, b'state-result +OK\\n') | but got \"+OK\" | state-execute 534554",
        "os.write(1, b'state-result\\nhello\\n') | the line \"hello\" | to standard error"
      })
  void faultyProgram_endsTheNode_andShowsTheCause(String statement, String cause, String detail)
      throws IOException {
    StageServer node = node(statement);
    connectToLeader(node).send("SET", "x", "1");
    assertThat(node.process().awaitExit(LIMIT)).isTrue();
    assertThat(node.process().exitStatus()).isOne();
    assertThat(node.process().outputTail()).contains(cause, detail);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void hangingProgram_isReported_andDiesWithTheHost() throws IOException {
    StageServer node = node("time.sleep(600)");
    connectToLeader(node).expect(error("TRYAGAIN"), "SET", "x", "1");
    awaitOutput(node, "has not answered yet");
    ProcessHandle host =
        node.process().members().stream()
            .filter(member -> member.info().command().orElse("").endsWith("java"))
            .findAny()
            .orElseThrow();
    List<ProcessHandle> children = host.descendants().toList();
    assertThat(children).isNotEmpty();
    // The supervisor of the tests would otherwise clean up in the host's place.
    ProcessHandle supervisor = host.parent().orElseThrow();
    supervisor.children().filter(child -> !child.equals(host)).forEach(ProcessHandle::destroy);
    host.destroyForcibly();
    try {
      run.await(
          "no orphan",
          LIMIT,
          () -> children.stream().anyMatch(ProcessTree::isRunning) ? "one" : null);
    } finally {
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void invalidRequests_getErrors() throws IOException {
    StageServer node = node("pass");
    StageClient client = connectToLeader(node);
    client.expect(error("ERR wrong number"), "RAFT.ADD", "n2");
    client.expect(error("ERR expected a node ID"), "raft.add", "n\r\n2", "127.0.0.1:1");
    client.eventually(error("ERR the group needs"), "RAFT.REMOVE", "n1");
    for (String request : List.of("*x\r\n", "*1\r\n$2000000\r\n", "*1\r\n$1\r\nab\r\n")) {
      StageClient other = node.connect();
      other.sendRaw(request);
      other.receive(error("ERR Protocol"));
      other.expectClosed();
    }
    client.expect(PONG, "PING");
  }

  @ParameterizedTest
  @CsvSource({"--raft-host,mine", "--raft-port,65536", "--raft-routes,x"})
  void invalidFlag_isNamed(String flag, String value) throws IOException {
    StageServer node = node("pass", flag, value);
    node.expectStartupFailure();
    awaitOutput(node, flag);
  }
}
