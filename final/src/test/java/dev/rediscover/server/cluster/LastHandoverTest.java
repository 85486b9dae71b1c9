package dev.rediscover.server.cluster;

import static dev.rediscover.server.testing.ClusterFolder.meet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A primary of a cluster that gets SIGTERM.
@Timeout(120)
class LastHandoverTest {
  @TempDir private Path folder;
  private final List<RunningServer> nodes = new ArrayList<>();
  @AutoClose private ClusterFolder cluster;

  private void makeCluster(int size, int primaries) {
    cluster = new ClusterFolder(folder, 15_000);
    for (int i = 0; i < size; i++) {
      nodes.add(cluster.ours());
    }
    RunningServer first = nodes.getFirst();
    for (int i = 0; i < primaries; i++) {
      String from = "" + i * 16384 / primaries;
      String to = "" + ((i + 1) * 16384 / primaries - 1);
      nodes.get(i).ask("CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
      assertThat(nodes.get(i).ask("CLUSTER", "ADDSLOTSRANGE", from, to)).isEqualTo("+OK\r\n");
      meet(nodes.get(i).port(), first.port());
    }
  }

  /// A client as most are: it goes where it is sent, and if nobody is there it asks another node.
  private final class Writer {
    private RunningServer at;
    private Wire wire;
    private int retriesMax;

    Writer(RunningServer at) {
      this.at = at;
      this.wire = connect();
    }

    private Wire connect() {
      return at.connect().patience(Duration.ofSeconds(WaitLimit.seconds()));
    }

    void write(int number) {
      int retries = 0;
      while (!set(number).equals("+OK\r\n")) {
        retries++;
        assertThat(retries).as("retries of write %s", number).isLessThan(5);
      }
      retriesMax = Math.max(retriesMax, retries);
    }

    private String set(int number) {
      String reply;
      try {
        reply = wire.ask("SET", "{a}" + number, "" + number);
      } catch (UncheckedIOException | AssertionError gone) {
        reply = nodes.get(1).ask("SET", "{a}" + number, "" + number);
      }
      if (reply.startsWith("-MOVED")) {
        int port = Integer.parseInt(reply.substring(reply.lastIndexOf(':') + 1).strip());
        wire.close();
        at = nodes.stream().filter(node -> node.port() == port).findFirst().orElseThrow();
        wire = connect();
      }
      return reply;
    }
  }

  @Test
  void primary_handsOver_andNobodyAsksMoreThanTwice() throws Exception {
    makeCluster(4, 3);
    RunningServer replica = nodes.get(3);
    // The slot of "a" is 15495: the third's.
    RunningServer primary = nodes.get(2);
    meet(replica.port(), primary.port());
    ClusterFolder.replicate(replica.port(), primary.port());
    for (RunningServer node : nodes) {
      Poll.soon("all serve", () -> node.ask("CLUSTER", "INFO").contains("cluster_state:ok"));
    }
    ClusterFolder.awaitElectable(
        replica.port(), nodes.get(0).port(), nodes.get(1).port(), primary.port());

    Writer writer = new Writer(primary);
    int number = 0;
    for (; number < 100; number++) {
      writer.write(number);
    }
    primary.terminate();
    while (!"exit".equals(primary.death())) {
      writer.write(number++);
    }
    nodes.remove(primary);
    primary.close();
    for (int end = number + 100; number < end; number++) {
      writer.write(number);
    }

    assertThat(writer.at).isSameAs(replica);
    assertThat(writer.retriesMax).isOne();
    assertThat(replica.ask("DBSIZE")).isEqualTo(":" + number + "\r\n");
  }

  @Test
  void primary_withoutAReplica_endsAtOnce() throws Exception {
    makeCluster(1, 1);
    RunningServer alone = nodes.getFirst();
    alone.terminate();
    alone.await("it ends", () -> "exit".equals(alone.death()));
  }
}
