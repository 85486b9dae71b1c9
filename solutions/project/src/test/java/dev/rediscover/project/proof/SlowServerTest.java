package dev.rediscover.project.proof;

import dev.rediscover.project.harness.ServerCommand;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A correct server that delays all its output by 1.1 s passes checks that use shorter timers.
/// [OwnRaftStagesTest] has the slow server of week 8.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SlowServerTest {
  private static final List<String> CHECKS =
      List.of(
          "p2.6 replacedDeadline_noLongerDeletesTheKey",
          "p2.9 servedClient_getsNoTimeoutReply",
          "p3.2 replay_afterTimeHasPassed_restoresTheSameData",
          "p4.2 replica_acknowledgesEverySecond",
          "p4.5 severalWaits_eachHaveTheirOwnTarget");

  private static final String WRITE = "loop.scheduleWrite(this::write)";

  @TestFactory
  Stream<DynamicTest> slowServer_passes(@TempDir Path classes) throws Exception {
    ServerCommand server =
        Proofs.variant(classes, "SocketConnection", WRITE, "loop.after(1100, () -> " + WRITE + ")");
    var jobs = new TreeMap<String, Callable<?>>();
    for (String name : CHECKS) {
      jobs.put(name, Proofs.job(Checks.LEARNER_LIMIT, server, Proofs.checks(name)));
    }
    return Checks.inParallel(jobs.size(), jobs);
  }
}
