package dev.rediscover.project.proof;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import dev.rediscover.project.harness.TestPorts;
import dev.rediscover.project.raft.roles.RoleBasedRaft;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/// Week 8 passes with the Raft of week 7 in the given host. The stage tests themselves use Ratis.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class OwnRaftStagesTest {
  private static final ServerCommand REFERENCE =
      withOwnRaft(
          ServerCommand.java(ServerCommand.QUICK_JVM, System.getProperty("java.class.path")));

  private static ServerCommand withOwnRaft(ServerCommand server) {
    var argv = new ArrayList<>(server.argv());
    argv.addAll(List.of("--raft-engine", "own"));
    return ServerCommand.of(argv.toArray(String[]::new));
  }

  @TestFactory
  Stream<DynamicTest> week8_passesWithTheRaftOfWeek7(@TempDir Path classes) throws Exception {
    var jobs = Proofs.jobsByStage(REFERENCE, Proofs.checks("p8."));
    // The slow server is idle most of the time, so it runs beside the others.
    Map<String, Callable<?>> slow = Map.of("slow server", () -> expectSlowServerToPass(classes));
    return Stream.concat(Checks.inParallel(2, jobs), Checks.inParallel(1, slow));
  }

  /// This server delays the reply to each read and write by 1.1 s.
  private static Void expectSlowServerToPass(Path classes) throws Exception {
    String delayed = "CompletableFuture.delayedExecutor(1100, TimeUnit.MILLISECONDS, loop)";
    Checks.expectPass(
        Checks.LEARNER_LIMIT,
        withOwnRaft(Proofs.variant(classes, "RaftOps", "r -> r, loop", "r -> r, " + delayed)),
        Proofs.checks("p8.2 history_"));
    return null;
  }

  /// This server answers reads at once, but only one write every 1.1 s.
  @Test
  @EnabledIfEnvironmentVariable(named = "LONG_PROOFS", matches = "true")
  void serverWithSlowWritesAndFastReads_passes(@TempDir Path classes) throws Exception {
    String serial =
        """
        .thenApplyAsync(Raw::new, nextTurn())); }
        private long due;
        private java.util.concurrent.Executor nextTurn() {
          long now = System.currentTimeMillis();
          due = Math.max(due, now) + 1100;
          return CompletableFuture.delayedExecutor(due - now, TimeUnit.MILLISECONDS);
        }
        private RespFrame read(
        """;
    Checks.expectPass(
        Checks.LEARNER_LIMIT,
        withOwnRaft(
            Proofs.variant(
                classes, "RaftOps", ".thenApply(Raw::new)); } private RespFrame read(", serial)),
        Proofs.checks("p8.2 writesInFlight"));
  }

  /// This Raft knows nothing of week 8, appends no no-op and saves at the end of each step.
  @Test
  void anotherWeek7Solution_runsUnchanged(@TempDir Path classes) throws Exception {
    Checks.expectPass(
        withOwnRaft(
            Proofs.variant(
                classes, "OwnRaftEngine", "Raft::new", RoleBasedRaft.class.getName() + "::new")),
        Proofs.checks("p8.1 "));
  }

  @Test
  void groupOfOne_replacesItsLeader_andIgnoresTheRemovedNode() {
    try (StageRun run = Checks.newRun(REFERENCE, Checks.LIMIT)) {
      int firstPort = TestPorts.next();
      int secondPort = TestPorts.next();
      StageServer first = member(run, "n1", firstPort, firstPort).start();
      StageServer second = member(run, "n2", secondPort, firstPort).start();
      StageClient client = first.connect();
      client.eventually(OK, "SET", "count", "41");
      client.eventually(error("ERR the group needs"), "RAFT.REMOVE", "n1");
      client.eventually(OK, "RAFT.REMOVE", "unknown");
      client.expect(error("ERR expected a node ID"), "RAFT.ADD", "n33", "127.0.0.1:" + secondPort);
      client.expect(error("ERR expected"), "RAFT.ADD", "n2", "127.0.0.1:65536");
      client.eventually(OK, "RAFT.ADD", "n2", "127.0.0.1:" + secondPort);
      client.expect(OK.or(error("TRYAGAIN")), "RAFT.REMOVE", "n1");
      second.connect().eventually(OK, "RAFT.REMOVE", "n1");

      // Each election adds a record to the log of every node that takes part.
      String remainingLog = log(second);
      for (int election = 0; election < 3; election++) {
        String before = log(first);
        run.await("an election", Checks.LIMIT, () -> log(first).equals(before) ? "none" : null);
      }
      assertThat(log(second)).isEqualTo(remainingLog);
      first.kill();
      StageClient alone = second.restart().connect();
      alone.awaitInfo("raft_role", "leader");
      alone.expect(integer(42), "INCR", "count");
    }
  }

  @Test
  void secondNodeInTheSameDirectory_doesNotStart() {
    try (StageRun run = Checks.newRun(REFERENCE, Checks.LIMIT)) {
      int port = TestPorts.next();
      String directory = member(run, "n1", port, port).start().directory().toString();
      StageServer second = member(run, "n2", TestPorts.next(), port, "--dir", directory);
      second.expectStartupFailure();
      assertThat(second.process().outputTail()).contains("another node is using");
    }
  }

  private static StageServer member(
      StageRun run, String id, int port, int firstPort, String... moreFlags) {
    var flags = new ArrayList<>(List.of("--raft-id", id, "--raft-port", "" + port));
    flags.addAll(List.of("--raft-peers", "n1=127.0.0.1:" + firstPort));
    flags.addAll(List.of(moreFlags));
    return run.server(id, flags.toArray(String[]::new));
  }

  private static String log(StageServer node) {
    return StageServer.read(node.directory().resolve("raft.log"));
  }
}
