package dev.rediscover.server.cluster;

import static dev.rediscover.lessons.fixture.RealRedis.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A primary of a cluster that gets SIGTERM.
@Timeout(120)
class LastHandoverTest {
  @TempDir private Path folder;
  private final List<RunningServer> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(RunningServer::close);
  }

  private RunningServer node() throws IOException {
    Path own = Files.createDirectory(folder.resolve("" + nodes.size()));
    RunningServer node =
        RunningServer.startedNow(
            "dir",
            own.toString(),
            "cluster-enabled",
            "yes",
            "cluster-port",
            "" + freePort(),
            "repl-diskless-sync-delay",
            "0");
    nodes.add(node);
    return node;
  }

  private static String ask(RunningServer node, String... words) {
    try (Wire wire = node.connect()) {
      return wire.ask(words);
    }
  }

  private static String id(RunningServer node) {
    return ask(node, "CLUSTER", "MYID").split("\r\n")[1];
  }

  private void makeCluster(int primaries) throws InterruptedException {
    RunningServer first = nodes.getFirst();
    for (int i = 0; i < primaries; i++) {
      String from = "" + i * 16384 / primaries;
      String to = "" + ((i + 1) * 16384 / primaries - 1);
      ask(nodes.get(i), "CLUSTER", "SET-CONFIG-EPOCH", "" + (i + 1));
      assertThat(ask(nodes.get(i), "CLUSTER", "ADDSLOTSRANGE", from, to)).isEqualTo("+OK\r\n");
      String busPort = first.onEngine(() -> first.node().config.cluster.clusterPort.text());
      ask(nodes.get(i), "CLUSTER", "MEET", "127.0.0.1", "" + first.port(), busPort);
    }
  }

  private static void follow(RunningServer replica, RunningServer primary)
      throws InterruptedException {
    String busPort = primary.onEngine(() -> primary.node().config.cluster.clusterPort.text());
    ask(replica, "CLUSTER", "MEET", "127.0.0.1", "" + primary.port(), busPort);
    String id = id(primary);
    Poll.soon("it knows its primary", () -> ask(replica, "CLUSTER", "NODES").contains(id));
    assertThat(ask(replica, "CLUSTER", "REPLICATE", id)).isEqualTo("+OK\r\n");
    Poll.soon("it is in sync", () -> replica.info("master_link_status").equals("up"));
    String own = id(replica);
    Poll.soon("its primary knows it", () -> ask(primary, "CLUSTER", "REPLICAS", id).contains(own));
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
        reply = ask(nodes.get(1), "SET", "{a}" + number, "" + number);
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
    for (int i = 0; i < 4; i++) {
      node();
    }
    RunningServer replica = nodes.get(3);
    // The slot of "a" is 15495: the third's.
    RunningServer primary = nodes.get(2);
    makeCluster(3);
    follow(replica, primary);
    for (RunningServer node : nodes) {
      Poll.soon("all serve", () -> ask(node, "CLUSTER", "INFO").contains("cluster_state:ok"));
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
    assertThat(ask(replica, "DBSIZE")).isEqualTo(":" + number + "\r\n");
  }

  @Test
  void primary_withoutAReplica_endsAtOnce() throws Exception {
    RunningServer alone = node();
    makeCluster(1);
    alone.terminate();
    alone.await("it ends", () -> "exit".equals(alone.death()));
  }
}
