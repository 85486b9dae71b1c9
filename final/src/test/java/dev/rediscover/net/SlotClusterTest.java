package dev.rediscover.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.client.ClusterClient;
import dev.rediscover.client.UntimedClients;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The cluster that a learner has at the end of week 6, made of the reference.
@Timeout(60)
class SlotClusterTest {
  @Test
  void redisCli_walksThroughIt() throws IOException {
    Assumptions.assumeTrue(RealRedis.isInstalled(), "needs redis-server on the PATH");
    try (SlotCluster cluster = new SlotCluster(0)) {
      var cli = new ProcessBuilder("redis-cli", "-c", "-p", "" + cluster.port(0));
      String said = ProgramRun.of(cli, "SET banana 7\nSET grape 414\nGET banana\n").output();
      String there = "-> Redirected to slot [9380] located at 127.0.0.1:" + cluster.port(1) + "\n";
      String back = "-> Redirected to slot [2324] located at 127.0.0.1:" + cluster.port(0) + "\n";
      assertThat(said).isEqualTo(there + "OK\n" + back + "OK\n" + there + "7\n");
    }
  }

  @Test
  void keysOfSeveralSlots_areRefused() throws IOException {
    try (SlotCluster cluster = new SlotCluster(0);
        Wire wire = Wire.to(cluster.port(0))) {
      assertThat(wire.ask("MSET", "grape", "1", "banana", "2")).startsWith("-CROSSSLOT");
      assertThat(wire.ask("MSET", "{grape}", "1", "{grape}2", "2")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void slot_movesWhileItIsWrittenTo_andNothingIsLost() throws Exception {
    try (SlotCluster cluster = new SlotCluster(0);
        ClusterClient redis =
            ClusterClient.connect(UntimedClients.settings("127.0.0.1:" + cluster.port(0)));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      redis.call("SET", "{grape}mortal", "1", "PX", "3600000");
      List<Future<?>> writers = new ArrayList<>();
      AtomicIntegerArray written = new AtomicIntegerArray(4);
      for (int thread = 0; thread < written.length(); thread++) {
        int number = thread;
        writers.add(
            threads.submit(() -> {
              for (int i = 0; i < 2_000; i++) {
                redis.call("INCR", "{grape}" + i % 500);
                written.incrementAndGet(number);
              }
            }));
      }
      int moves = 0;
      while (!writers.stream().allMatch(Future::isDone)) {
        cluster.move(2324, ++moves % 3);
        awaitOneMore(writers, written);
      }
      assertThat(moves).isGreaterThan(3);
      for (Future<?> writer : writers) {
        writer.get();
      }
      for (int i = 0; i < 500; i++) {
        assertThat(redis.call("GET", "{grape}" + i).number()).isEqualTo(16);
      }
      assertThat(redis.call("PTTL", "{grape}mortal").number()).isBetween(1L, 3_600_000L);
    }
  }

  /// Waits until each writer has ended what it was doing. An ASK that comes late, when the slot has been around the
  /// cluster and is on its way to the same node again, would create a key there that the move then replaces: in Redis
  /// as well.
  private static void awaitOneMore(List<Future<?>> writers, AtomicIntegerArray written) {
    for (int i = 0; i < written.length(); i++) {
      int writer = i;
      int before = written.get(i);
      Poll.until(
          "a write ends", () -> written.get(writer) != before || writers.get(writer).isDone());
    }
  }

  @Test
  void slots_moveOnCommand() throws Exception {
    try (SlotCluster cluster = new SlotCluster(0);
        Wire first = Wire.to(cluster.port(0));
        Wire third = Wire.to(cluster.port(2))) {
      String id = third.ask("CLUSTER", "MYID").split("\r\n")[1];
      first.ask("SET", "grape", "414");
      assertThat(first.ask("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "2300", "2400", "NODE", id))
          .isEqualTo("+OK\r\n");
      Poll.until("the key has moved", () -> third.ask("GET", "grape").contains("414"));
      assertThat(first.ask("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "1", "2", "NODE", "nobody"))
          .startsWith("-ERR no node");
    }
  }

  @Test
  void client_findsAllKeys() throws IOException {
    try (SlotCluster cluster = new SlotCluster(0);
        ClusterClient redis =
            ClusterClient.connect(UntimedClients.settings("127.0.0.1:" + cluster.port(2)))) {
      for (int i = 0; i < 300; i++) {
        redis.call("SET", "key:" + i, "" + i);
      }
      assertThat(redis.primaries()).hasSize(3);
      assertThat(redis.primaries())
          .allMatch(node -> redis.callOn(node, "DBSIZE").number() > 50, "has some of the keys");
      assertThat(redis.call("GET", "key:299").text()).isEqualTo("299");
    }
  }
}
