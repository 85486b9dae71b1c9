package dev.rediscover.web;

import dev.rediscover.lessons.fixture.NodeTests;
import dev.rediscover.playground.Main;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import java.io.BufferedReader;
import java.io.IOException;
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
  void page_ofAClusterPlayground_tellsTheTruthUnderEachFault(@TempDir Path folder)
      throws IOException, InterruptedException {
    runTests("playground.js", "--cluster", folder);
  }

  @Test
  void page_ofARaftPlayground_tellsTheTruthUnderEachFault(@TempDir Path folder)
      throws IOException, InterruptedException {
    runTests("raft.js", "--raft", folder);
  }

  /// @param kind of playground, which has three nodes
  private void runTests(String file, String kind, Path folder)
      throws IOException, InterruptedException {
    List<String> command = ServerBuild.cached().with("-Xmx200m").command(Main.class);
    command.addAll(List.of(kind, "3", "--dir", folder.toString()));
    command.addAll(List.of("--port", "" + FreePorts.series(NODES_MAX, 1)));
    command.addAll(List.of("--admin-port", "" + FreePorts.next()));
    // However busy the machine is, nobody deposes the leader but the test.
    command.addAll(List.of("--raft-election-timeout", "1500"));
    // However long the test takes, a replica that was partitioned may take over.
    command.addAll(List.of("--cluster-replica-validity-factor", "0"));
    Process playground = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String page = addressOfPage(playground.inputReader());
      tests.run(Map.of("PAGE", page, "PLAYGROUND_PID", "" + playground.pid()), file);
    } finally {
      playground.destroy();
      playground.waitFor();
    }
  }

  private static String addressOfPage(BufferedReader output) throws IOException {
    StringBuilder said = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      said.append(line).append('\n');
      if (line.contains("http://")) {
        return line.substring(line.indexOf("http://"));
      }
    }
    throw new AssertionError("the playground did not start: " + said);
  }
}
