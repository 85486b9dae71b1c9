package dev.rediscover.server.migration;

import static dev.rediscover.server.testing.ClusterFolder.awaitOk;
import static dev.rediscover.server.testing.ClusterFolder.meet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ActiveLog;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a slot migration buffers for a target that has stopped reading.
@Timeout(180)
final class MigrationBufferTest {
  private static final long CEILING = 64 << 20;

  private final CompletableFuture<Void> thaw = new CompletableFuture<>();
  @AutoClose private ClusterFolder cluster;
  private RunningServer source;
  private RunningServer target;
  @AutoClose private Wire wire;
  private String id;

  /// The source has all slots.
  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = new ClusterFolder(folder, 180_000);
    source = cluster.ours();
    target = cluster.ours();
    wire = source.connect();
    id = ClusterFolder.id(target.port());
    wire.ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
    meet(target.port(), source.port());
    Poll.soon("the nodes meet", () -> wire.ask("CLUSTER", "NODES").contains(id));
    awaitOk(source.port(), target.port());
  }

  @AfterEach
  void thawTarget() {
    thaw.complete(null);
  }

  /// The target freezes when it has received its first key.
  private void migrateToAFreezingTarget() {
    ActiveLog freezing =
        (_, resp) -> {
          if (resp.length() > 100_000) {
            thaw.join();
          }
        };
    target.runOnEngine(() -> target.node().writeLogs.add(freezing));
    assertThat(wire.ask(ClusterFolder.migrateSlots(0, 16_000, id))).isEqualTo("+OK\r\n");
  }

  private void awaitSnapshot() {
    Poll.soon(
        "the snapshot begins", () -> wire.ask("CLUSTER", "GETSLOTMIGRATIONS").contains("snapshot"));
  }

  @Test
  void frozenTarget_bufferIsCountedAndBounded_andTheSlotsStay() {
    String value = "v".repeat(200_000);
    for (int i = 0; i < 100; i++) {
      wire.ask("SET", "k" + i, value);
    }
    source.setCeiling(MemoryCeiling.fixed(CEILING, CEILING / 4));
    migrateToAFreezingTarget();
    awaitSnapshot();
    long before = Long.parseLong(RunningServer.value(wire.ask("INFO"), "used_memory"));
    long peak = 0;
    for (int i = 0; i < 150; i++) {
      assertThat(wire.ask("SET", "k0", value)).isEqualTo("+OK\r\n");
      peak = Math.max(peak, source.onEngine(() -> source.node().engine.memory().usedBytes()));
    }
    assertThat(peak - before).isBetween(CEILING / 16, CEILING / 4 + (1 << 20));
    assertThat(wire.ask("CLUSTER", "GETSLOTMIGRATIONS")).contains("failed");
    assertThat(source.info("mem_slot_migration_buffers")).isEqualTo("0");
    assertThat(wire.ask("DBSIZE")).isEqualTo(":100\r\n");
  }

  @Test
  void scriptLargerThanTheBuffer_reachesTheTarget() {
    wire.ask("SET", "k", "v".repeat(200_000));
    source.setCeiling(MemoryCeiling.fixed(CEILING / 8, CEILING / 8));
    migrateToAFreezingTarget();
    Poll.soon(
        "the source forwards writes", () -> source.onEngine(() -> source.node().writeLogs.isOn()));
    String script = "for i = 1, 80 do redis.call('SET', KEYS[1], string.rep('v', 50000 + i)) end";
    assertThat(wire.ask("EVAL", script, "1", "k")).isEqualTo("$-1\r\n");
    thawTarget();
    Poll.eventually(
        "the migration ends",
        () -> wire.ask("CLUSTER", "GETSLOTMIGRATIONS").matches("(?s).*(success|failed).*"));
    assertThat(target.ask("STRLEN", "k")).isEqualTo(":50080\r\n");
  }

  @Test
  void loadDuringTheSnapshot_failsTheExport_andHoldsOneDataSet() {
    for (int i = 0; i < 150; i++) {
      wire.ask("SETRANGE", "k" + i, "200000", "v");
    }
    long before = source.onEngine(() -> source.node().engine.memory().arena().usedBytes());
    migrateToAFreezingTarget();
    awaitSnapshot();
    assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo("+OK\r\n");
    assertThat(source.onEngine(() -> source.node().engine.memory().arena().usedBytes()))
        .isLessThan(before * 5 / 4);
    assertThat(wire.ask("CLUSTER", "GETSLOTMIGRATIONS")).contains("the dataset was flushed");
    assertThat(wire.ask("DBSIZE")).isEqualTo(":150\r\n");
  }
}
