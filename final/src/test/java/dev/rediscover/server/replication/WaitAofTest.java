package dev.rediscover.server.replication;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// WAITAOF counts a write only after its fsync, here and on replicas.
final class WaitAofTest {
  private static final String[] NO_DELAY = {"repl-diskless-sync-delay", "0"};

  private final ShakyDisk disk = new ShakyDisk();

  @AutoClose
  private final RunningServer durable =
      new RunningServer("appendonly", "yes", NO_DELAY[0], NO_DELAY[1]).on(disk).begun();

  private static String counts(int local, int replicas) {
    return String.format(Locale.ROOT, "*2\r\n:%d\r\n:%d\r\n", local, replicas);
  }

  @Test
  void local_waitsForTheFsync() throws Exception {
    try (Wire writer = durable.connect();
        Wire reader = durable.connect()) {
      disk.holdSyncs(true);
      writer.ask("SET", "k", "v");
      durable.clock().advance(1000);
      disk.awaitHeldSync();

      assertThat(writer.ask("WAITAOF", "1", "0", "1")).isEqualTo(counts(0, 0));
      assertThat(reader.ask("WAITAOF", "1", "0", "0")).isEqualTo(counts(1, 0));

      writer.sendCommand("WAITAOF", "1", "0", "0");
      disk.holdSyncs(false);
      assertThat(writer.reply()).isEqualTo(counts(1, 0));
    }
  }

  @Test
  void local_failsWhenTheAofIsTurnedOff() {
    try (Wire writer = durable.connect();
        Wire admin = durable.connect()) {
      writer.ask("CONFIG", "SET", "appendfsync", "no");
      writer.ask("SET", "k", "v");
      writer.sendCommand("WAITAOF", "1", "0", "0");
      durable.await("a blocked client", () -> durable.node().clients.held() == 1);

      admin.ask("CONFIG", "SET", "appendonly", "no");

      assertThat(writer.reply()).startsWith("-ERR WAITAOF cannot be used when numlocal is set");
    }
  }

  @Test
  void replica_countsAfterItsFsync_forOurPrimaryAndRedis() throws Exception {
    try (RunningServer ours = RunningServer.started(NO_DELAY);
        RealRedis redis = RealRedis.started(REDIS_7_4, "--" + NO_DELAY[0], NO_DELAY[1]);
        Wire replica = durable.connect()) {
      replica.ask("CONFIG", "SET", "appendfsync", "always");
      for (int port : new int[] {ours.port(), redis.port()}) {
        try (Wire primary = Wire.to(port)) {
          replica.ask("REPLICAOF", "127.0.0.1", "" + port);
          primary.ask("SET", "before", "sync");
          assertThat(primary.ask("WAITAOF", "0", "1", "0")).isEqualTo(counts(0, 1));

          disk.holdSyncs(true);
          primary.ask("SET", "k", "v");
          assertThat(primary.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
          disk.awaitHeldSync();
          assertThat(primary.ask("WAITAOF", "0", "1", "1")).isEqualTo(counts(0, 0));

          disk.holdSyncs(false);
          assertThat(primary.ask("WAITAOF", "0", "1", "0")).isEqualTo(counts(0, 1));
        }
      }
      assertThat(replica.ask("WAITAOF", "0", "0", "0")).contains("cannot be used with replica");
    }
  }

  @Test
  void redisReplica_counts_butNotOneWithoutAnAof(@TempDir Path folder) {
    String[] follow = {"--replicaof", "127.0.0.1", "" + durable.port()};
    String[] withAof =
        Stream.concat(
                Stream.of(follow),
                Stream.of("--appendonly", "yes", "--appendfsync", "always", "--dir", "" + folder))
            .toArray(String[]::new);
    try (RealRedis _ = RealRedis.started(REDIS_7_4, withAof);
        RealRedis _ = RealRedis.started(REDIS_7_4, follow);
        Wire primary = durable.connect()) {
      primary.ask("CONFIG", "SET", "appendfsync", "always");
      assertThat(primary.ask("WAIT", "2", "0")).isEqualTo(":2\r\n");
      primary.ask("SET", "k", "v");

      assertThat(primary.ask("WAITAOF", "1", "1", "0")).isEqualTo(counts(1, 1));
      assertThat(primary.ask("WAITAOF", "1", "2", "1")).isEqualTo(counts(1, 1));
    }
  }
}
