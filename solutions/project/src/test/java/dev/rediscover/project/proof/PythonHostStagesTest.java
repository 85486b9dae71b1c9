package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.project.Executables;
import dev.rediscover.project.harness.ServerCommand;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/// Week 8 passes with the Python Raft in the given host. Without `LONG_PROOFS`, only one check
/// runs, which covers replication, snapshots and restarts.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PythonHostStagesTest {
  private static final String RUN = "python3 -u main.py --raft-host given";
  private static final String SAMPLE = "p8.3 installedSnapshot_";

  @TestFactory
  Stream<DynamicTest> week8_passes() throws Exception {
    assumeTrue(ServerCommand.isInstalled("python3"), "python3 is not installed");
    Path folder = SourceTree.module().resolve("python");
    var server = new ServerCommand(Executables.ofThisMachine().resolve(RUN, folder), folder, "");
    var jobs = Proofs.jobsByStage(server, Proofs.checks(Checks.LONG_PROOFS ? "p8." : SAMPLE));
    assertThat(jobs).isNotEmpty();
    return Checks.inParallel(2, jobs);
  }
}
