package dev.rediscover.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The target of a slot migration frees memory on demand. Its limit holds one data set but not two.
/// The test plays the source, and pipelines its commands so that no background work runs between.
///
/// Thread: the test's.
@NullMarked
@Timeout(120)
final class ImportReclaimTest {
  private static final long CEILING = 8 << 20;
  private static final long RESERVE = 1 << 20;
  private static final int TARGET = 1;
  private static final int STRINGS = 10;
  private static final String MOVING = MigrationCluster.MOVING;
  private static final String OWN = MigrationCluster.RESIDENT.get(TARGET);
  private static final String IMPORT = "a".repeat(40) + " " + NodesConf.id(0);
  private static final String BEGIN = "CLUSTER SYNCSLOTS BEGIN " + IMPORT + " 1 0 8191";
  private static final String ABORT = "CLUSTER SYNCSLOTS OWNER " + IMPORT + " 0 8191";

  @AutoClose private MigrationCluster cluster;
  private RunningServer target;
  @AutoClose private Wire wire;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    cluster = new MigrationCluster(folder);
    cluster.stop(MigrationCluster.partner(TARGET));
    target = cluster.node(TARGET);
    wire = target.connect();
    target.setCeiling(MemoryCeiling.fixed(CEILING, RESERVE));
    pipeline("DEBUG PAUSE-CRON 1");
  }

  /// Writes about 5 MiB of hashes.
  private void fill(String tag) {
    String fields =
        IntStream.range(0, 200)
            .mapToObj(field -> " " + field + " " + "v".repeat(230))
            .collect(Collectors.joining());
    IntStream.range(0, 100).forEach(hash -> pipeline("HSET " + tag + hash + fields));
  }

  /// Returns commands that write 5 MiB.
  private static String refill(String tag) {
    return IntStream.range(0, STRINGS)
        .mapToObj(i -> "SETRANGE " + tag + "s" + i + " 524000 x")
        .collect(Collectors.joining("\r\n"));
  }

  private void pipeline(String... commands) {
    String all = String.join("\r\n", commands) + "\r\n";
    wire.send(all);
    all.lines().forEach(line -> assertThat(wire.reply()).as(line).doesNotStartWith("-"));
  }

  private void assertOneDataSet() {
    assertThat(wire.ask("DBSIZE")).isEqualTo(":" + STRINGS + "\r\n");
    assertThat(target.info("evicted_keys")).isEqualTo("0");
    assertThat(target.onEngine(() -> target.node().engine.memory().arena().usedBytes()))
        .isLessThan(CEILING + RESERVE / 4);
  }

  private void importAfter(String removal) {
    pipeline(removal, BEGIN, refill(MOVING), "CLUSTER SYNCSLOTS STREAM", "CLUSTER SYNCSLOTS TAKE");
    assertOneDataSet();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void import_freesWhatWasRemoved(boolean flushes) {
    fill(OWN);
    List<String> keys = IntStream.range(0, 100).mapToObj(hash -> OWN + hash).toList();
    importAfter(flushes ? "FLUSHALL ASYNC" : "UNLINK " + String.join(" ", keys));
  }

  @Test
  void repeatedImport_freesTheAbortedOne() {
    pipeline(BEGIN);
    fill(MOVING);
    importAfter(ABORT);
  }

  @ParameterizedTest
  @CsvSource({"noeviction, 0", "allkeys-lru, 0", "noeviction, 7mb"})
  void writes_freeAnAbortedImport(String policy, String maxmemory) {
    pipeline("CONFIG SET maxmemory-policy " + policy + " maxmemory " + maxmemory, BEGIN);
    fill(MOVING);
    pipeline(ABORT, refill(OWN));
    assertOneDataSet();
  }
}
