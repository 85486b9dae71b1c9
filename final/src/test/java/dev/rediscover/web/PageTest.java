package dev.rediscover.web;

import dev.rediscover.lessons.fixture.NodeTests;
import dev.rediscover.playground.Main;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The page in a real browser. The tests themselves are JavaScript, in `src/test/page`.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class PageTest {
  /// Three primaries, their replicas, and the nodes that a test adds.
  private static final int NODES_MAX = 8;

  private final NodeTests tests = NodeTests.in(Path.of("src/test/page"));

  @Test
  void page_ofAMadeUpCluster_worksForEverybody() {
    tests.run(Map.of(), "tests.js");
  }

  @Test
  void page_ofAClusterPlayground_tellsTheTruthUnderEachFault(@TempDir Path folder) {
    runTests("playground.js", "--cluster", folder);
  }

  @Test
  void page_ofARaftPlayground_tellsTheTruthUnderEachFault(@TempDir Path folder) {
    runTests("raft.js", "--raft", folder);
  }

  /// @param kind of playground, which has three nodes
  private void runTests(String file, String kind, Path folder) {
    List<String> command =
        ServerBuild.cached()
            .with("-Xmx200m")
            .with("-Drediscover.slowMember=" + kind.equals("--raft"))
            .command(Main.class);
    command.addAll(List.of(kind, "3", "--dir", folder.toString()));
    command.addAll(List.of("--port", "" + FreePorts.series(NODES_MAX, 1)));
    command.addAll(List.of("--admin-port", "" + FreePorts.next()));
    // However busy the machine is, nobody deposes the leader but the test.
    command.addAll(List.of("--raft-election-timeout", "1500"));
    // However long the test takes, a replica that was partitioned may take over.
    command.addAll(List.of("--cluster-replica-validity-factor", "0"));
    ServerProcess playground = ServerProcess.begin(command);
    try {
      String line = playground.readUntil("http://", "the playground did not start");
      String page = line.substring(line.indexOf("http://"));
      tests.run(Map.of("PAGE", page, "PLAYGROUND_PID", "" + playground.pid()), file);
    } finally {
      playground.process().destroy();
      playground.process().onExit().join();
    }
  }
}
