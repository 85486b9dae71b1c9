package dev.rediscover.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.BackgroundWork;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.MadeUpWrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// After made-up commands of all types: whatever way the data go to the disk and back, they are the same.
///
/// `-Drediscover.seed=…` makes up others.
@Timeout(120)
final class RestartDifferentialTest {
  private static final long SEED = Long.getLong("rediscover.seed", 20_265);
  private static final int COMMANDS = 3_000;
  private static final long LIFE_MILLIS = 100_000;

  @TempDir private Path folder;

  private RunningServer ours(String appendOnly) {
    return RunningServer.started(
        "dir", folder.toString(), "appendonly", appendOnly, "repl-diskless-sync-delay", "0");
  }

  private static String digest(Wire wire) {
    return wire.ask("DEBUG", "DIGEST");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void log_snapshotAndReload_giveTheSameKeys(int round) {
    String before;
    try (RunningServer server = ours("yes");
        Wire wire = server.connect()) {
      MadeUpWrites writes = new MadeUpWrites(new Random(SEED + round), LIFE_MILLIS);
      writes.send(wire, COMMANDS);
      if (round > 0) {
        // While the log is made short, it grows.
        wire.ask("BGREWRITEAOF");
        writes.send(wire, COMMANDS);
      }
      before = digest(wire);
      assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo("+OK\r\n");
      assertThat(digest(wire)).as("after DEBUG RELOAD, seed %d", SEED + round).isEqualTo(before);
      assertThat(wire.ask("DEBUG", "LOADAOF")).isEqualTo("+OK\r\n");
      assertThat(digest(wire)).as("after DEBUG LOADAOF, seed %d", SEED + round).isEqualTo(before);
    }
    try (RunningServer server = ours("yes");
        Wire wire = server.connect()) {
      assertThat(digest(wire)).as("started with the log, seed %d", SEED + round).isEqualTo(before);
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    try (RunningServer server = ours("no");
        Wire wire = server.connect()) {
      assertThat(digest(wire))
          .as("started with the snapshot, seed %d", SEED + round)
          .isEqualTo(before);
    }
  }

  @Test
  void dumpAndRestore_ofEachKey_giveTheSameKeys() {
    try (RunningServer one = ours("no");
        RunningServer other = RunningServer.started();
        Wire from = one.connect();
        Wire to = other.connect()) {
      new MadeUpWrites(new Random(SEED), LIFE_MILLIS).send(from, COMMANDS);
      for (int database = 0; database < 3; database++) {
        from.ask("SELECT", "" + database);
        to.ask("SELECT", "" + database);
        for (String key : RespValues.of(from.ask("KEYS", "*"))) {
          String payload = RespValues.of(from.ask("DUMP", key)).getFirst();
          String deadline = from.ask("PEXPIRETIME", key).substring(1).strip();
          boolean lives = deadline.equals("-1");
          assertThat(to.ask("RESTORE", key, lives ? "0" : deadline, payload, "ABSTTL"))
              .as("RESTORE %s", key)
              .isEqualTo("+OK\r\n");
        }
      }
      assertThat(digest(to)).isEqualTo(digest(from));
    }
  }

  /// A real Redis loads our log, another one our snapshot, and finds the same in both.
  @ParameterizedTest
  @CsvSource({"yes, rdb", "no, aof"})
  void realRedis_findsTheSameInLogAndSnapshot(String preamble, String ending) throws IOException {
    String size;
    try (RunningServer server =
            RunningServer.startedNow(
                "dir", "" + folder, "appendonly", "yes", "aof-use-rdb-preamble", preamble);
        Wire wire = server.connect()) {
      MadeUpWrites writes = new MadeUpWrites(new Random(SEED), LIFE_MILLIS);
      writes.send(wire, COMMANDS);
      wire.ask("BGREWRITEAOF");
      writes.send(wire, COMMANDS);
      server.awaitIdle();
      wire.ask("SELECT", "0");
      size = wire.ask("DBSIZE");
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    assertThat(folder.resolve("appendonlydir/appendonly.aof.2.base." + ending)).exists();
    Path other = Files.createDirectory(folder.resolve("other"));
    Files.copy(folder.resolve("dump.rdb"), other.resolve("dump.rdb"));
    String[] debug = {"--enable-debug-command", "yes", "--dir"};
    try (RealRedis log =
            RealRedis.started(debug[0], debug[1], debug[2], "" + folder, "--appendonly", "yes");
        RealRedis snapshot = RealRedis.started(debug[0], debug[1], debug[2], "" + other);
        Wire first = Wire.to(log.port());
        Wire second = Wire.to(snapshot.port())) {
      assertThat(first.ask("DBSIZE")).isEqualTo(size);
      assertThat(digest(first)).isEqualTo(digest(second));
    }
  }

  @Test
  void ours_loadsALogOfCommands_ofARealRedis() {
    String flags =
        "--enable-debug-command yes --aof-use-rdb-preamble no --appendonly yes --dir " + folder;
    String before;
    try (RealRedis real = RealRedis.started(flags.split(" "));
        Wire wire = Wire.to(real.port())) {
      new MadeUpWrites(new Random(SEED), LIFE_MILLIS).send(wire, COMMANDS);
      wire.ask("BGREWRITEAOF");
      BackgroundWork.awaitIdle(wire);
      before = digest(wire);
    }
    assertThat(folder.resolve("appendonlydir/appendonly.aof.2.base.aof")).isNotEmptyFile();
    // The two reckon a digest in different ways, so what ours has loaded goes to a real one again.
    try (RunningServer server = RunningServer.startedNow("dir", "" + folder, "appendonly", "yes")) {
      assertThat(server.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    try (RealRedis real = RealRedis.started("--enable-debug-command", "yes", "--dir", "" + folder);
        Wire wire = Wire.to(real.port())) {
      assertThat(digest(wire)).isEqualTo(before);
    }
  }
}
