package dev.rediscover.rdb;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.RealRedis.Release;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.BackgroundWork;
import dev.rediscover.server.testing.DataDirectories;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.FieldTtlCommandMaker;
import dev.rediscover.types.testing.MadeUpWrites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Exchanges RDB files, AOFs, DUMP payloads and replication streams with the servers that have hash
/// field TTLs.
@Timeout(180)
final class NewerFormatsTest {
  private static final long SEED = Long.getLong("rediscover.seed", 1_280);

  @TempDir private Path folder;

  private static List<String> ask(Wire wire, String command) {
    return RespValues.of(wire.ask(command.split(" ")));
  }

  /// Writes all data types, and then hashes with TTLs in both encodings.
  private static void write(Wire wire, long seed, boolean isRedis74) {
    Random random = new Random(seed);
    new MadeUpWrites(random, 10_000_000).send(wire, 500);
    ask(wire, "SELECT 0");
    wire.ask("DEL", "k0", "k1", "k2", "k3");
    FieldTtlCommandMaker maker = FieldTtlCommandMaker.timeless(random);
    for (int i = 0; i < 300; i++) {
      wire.ask((isRedis74 ? maker.onlyRedis74() : maker).next());
    }
    for (String value : List.of("1", "x".repeat(100))) {
      String key = "ttl" + value.length();
      ask(wire, "HSET " + key + " a 1 b 2 c " + value + " 4 4");
      ask(wire, "HPEXPIREAT " + key + " 4000000000005 FIELDS 1 b");
      ask(wire, "HPEXPIREAT " + key + " 3000000000000 FIELDS 1 4");
      ask(wire, "HINCRBYFLOAT " + key + " b 0.5");
    }
  }

  /// Describes every key by commands whose replies are the same on all servers.
  private static List<String> contents(int port) {
    List<String> lines = new ArrayList<>();
    try (Wire wire = Wire.to(port)) {
      for (int database = 2; database >= 0; database--) {
        ask(wire, "SELECT " + database);
        for (String key : ask(wire, "KEYS *")) {
          lines.add(database + " " + key + wire.ask("PEXPIRETIME", key) + value(wire, key));
        }
      }
    }
    return lines.stream().sorted().toList();
  }

  private static List<?> value(Wire wire, String key) {
    return switch (wire.ask("TYPE", key).strip()) {
      case "+string" -> List.of(wire.ask("GET", key).hashCode());
      case "+list" -> RespValues.of(wire.ask("LRANGE", key, "0", "-1"));
      case "+set" -> RespValues.of(wire.ask("SMEMBERS", key)).stream().sorted().toList();
      case "+zset" -> RespValues.of(wire.ask("ZRANGE", key, "0", "-1"));
      case "+stream" -> RespValues.of(wire.ask("XRANGE", key, "-", "+"));
      default ->
          RespValues.of(wire.ask("HKEYS", key)).stream()
              .sorted()
              .map(field ->
                  field
                      + wire.ask("HGET", key, field)
                      + wire.ask("HPEXPIRETIME", key, "FIELDS", "1", field))
              .toList();
    };
  }

  private static void copyKeys(Wire from, Wire to) {
    for (int database = 2; database >= 0; database--) {
      ask(from, "SELECT " + database);
      ask(to, "SELECT " + database);
      for (String key : ask(from, "KEYS *")) {
        String payload = RespValues.of(from.ask("DUMP", key)).getFirst();
        String deadline = RespValues.of(from.ask("PEXPIRETIME", key)).getFirst().replace("-1", "0");
        assertThat(to.ask("RESTORE", key, deadline, payload, "ABSTTL")).as(key).isEqualTo(OK);
      }
    }
  }

  private static void rewrite(Wire wire) {
    ask(wire, "BGREWRITEAOF");
    BackgroundWork.awaitIdle(wire);
  }

  private static void awaitReplica(Wire primary) {
    ask(primary, "SET marker 1");
    Poll.until("the replica catches up", () -> ask(primary, "WAIT 1 100").contains("1"));
  }

  /// Closing a peer kills it. With `everysec`, it would lose writes that a slow fsync has delayed.
  private String[] peerOptions(String preamble) {
    return new String[] {
      "--dir",
      folder.toString(),
      "--appendonly",
      "yes",
      "--appendfsync",
      "no",
      "--aof-use-rdb-preamble",
      preamble,
      "--repl-diskless-sync-delay",
      "0"
    };
  }

  @ParameterizedTest
  @CsvSource({"REDIS_7_4,yes", "REDIS_8,yes", "REDIS_8,no", "VALKEY,yes", "VALKEY,no"})
  void whatAPeerWrites_isLoaded(Release release, String preamble, @TempDir Path replicaFolder) {
    List<String> expected;
    try (RealRedis peer = RealRedis.started(release, peerOptions(preamble));
        Wire wire = Wire.to(peer.port());
        RunningServer replica = DataDirectories.start(replicaFolder);
        RunningServer restored = RunningServer.startedNow();
        Wire toRestored = restored.connect()) {
      write(wire, SEED, release == Release.REDIS_7_4);
      rewrite(wire);
      replica.ask("REPLICAOF", "127.0.0.1", "" + peer.port());
      awaitReplica(wire);
      write(wire, SEED + 1, release == Release.REDIS_7_4);
      awaitReplica(wire);
      ask(wire, "SAVE");
      expected = contents(peer.port());
      assertThat(contents(replica.port())).as("replica").isEqualTo(expected);
      copyKeys(wire, toRestored);
      assertThat(contents(restored.port())).as("RESTORE").isEqualTo(expected);
    }
    for (String aof : List.of("no", "yes")) {
      try (RunningServer ours = DataDirectories.start(folder, "appendonly", aof)) {
        assertThat(contents(ours.port())).as("appendonly " + aof).isEqualTo(expected);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"REDIS_7_4,yes", "REDIS_7_4,no", "REDIS_8,yes", "VALKEY,no"})
  void whatWeWrite_isLoadedByAPeer(Release release, String preamble) {
    List<String> expected;
    try (RunningServer ours =
            DataDirectories.start(folder, "appendonly", "yes", "aof-use-rdb-preamble", preamble);
        Wire wire = ours.connect()) {
      write(wire, SEED, false);
      rewrite(wire);
      write(wire, SEED + 1, false);
      expected = contents(ours.port());
      // Valkey reads no RDB version between 12 and 79.
      if (release != Release.VALKEY) {
        try (RealRedis peer = RealRedis.started(release);
            Wire toPeer = Wire.to(peer.port())) {
          copyKeys(wire, toPeer);
          assertThat(contents(peer.port())).as("RESTORE").isEqualTo(expected);
        }
      }
    }
    try (RealRedis peer = RealRedis.started(release, peerOptions(preamble))) {
      assertThat(contents(peer.port())).as("AOF").isEqualTo(expected);
    }
  }

  @Test
  void afterTheLastTtlIsGone_redis70LoadsOurFilesAgain() {
    try (RunningServer ours = DataDirectories.start(folder);
        Wire wire = ours.connect()) {
      ask(wire, "HSETEX h EX 100 FIELDS 1 f v");
      ask(wire, "HPERSIST h FIELDS 1 f");
      ask(wire, "SAVE");
      try (RealRedis peer = RealRedis.started("--dir", folder.toString());
          Wire old = Wire.to(peer.port())) {
        assertThat(ask(old, "HGETALL h")).containsExactly("f", "v");
        assertThat(old.ask("RESTORE", "copy", "0", ask(wire, "DUMP h").getFirst())).isEqualTo(OK);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "no, ARSET a 0 v, an array",
    "no, XADD s IDMP producer one * f v, idempotent producers",
    "yes, ARSET a 0 v, Unknown command 'ARSET'",
    "yes, XADD s KEEPREF 1-1 f v, XADD",
    "yes, BITOP ONE d s t, BITOP"
  })
  void unsupportedData_stopsTheLoad(String aof, String command, String message) {
    try (RealRedis peer = RealRedis.started(Release.REDIS_8, peerOptions("yes"));
        Wire wire = Wire.to(peer.port())) {
      ask(wire, "SET t 1");
      ask(wire, command);
      ask(wire, "SAVE");
    }
    assertThatThrownBy(() -> DataDirectories.start(folder, "appendonly", aof).close())
        .hasStackTraceContaining(message);
  }

  /// Each file has one record, and a checksum of 0, which is not verified.
  @ParameterizedTest
  @CsvSource({
    "REDIS0012, 16016b01000166 0176, release candidate (type 22)",
    "VALKEY080, 18016b, a value (type 24)",
    "VALKEY080, f3, during a slot import",
    "REDIS0013, f3, key metadata",
    "VALKEY080, 16016b01 0166 0176 feffffffffffffff, invalid expiration time",
    "REDIS0012, 18016b ffffffffffffff7f 01 02 0166 0176, invalid expiration time",
    "REDIS0012, 18016b 0100000000000000 02 01 0166 0176 00 0166 0176, duplicate field",
    "REDIS0012, 19016b 0100000000000000 0b 0b0000000200 0101 0101 ff, without a value",
    "REDIS0012, 19016b 0100000000000000 0e 0e0000000300 0101 0101 817802 ff, invalid expiration"
  })
  void unknownOrCorruptRecord_stopsTheLoad(String magic, String hex, String message)
      throws IOException {
    Files.writeString(
        folder.resolve("dump.rdb"), magic + bytes(hex + "ff" + "00".repeat(8)), ISO_8859_1);
    assertThatThrownBy(() -> DataDirectories.start(folder).close())
        .hasStackTraceContaining(message);
  }

  /// Redis 8.6 wrote this payload after `XADD x 1-1 a b`, `XGROUP CREATE x g 0` and an XREADGROUP.
  @Test
  void streamOfRedis86_isRestored() {
    String payload =
        bytes(
            "1a0110000000000000000100000000000000011d1d0000000a00010100010101816102000102"
                + "01000100018162020401ff010101010100000101016701010101000000000000000100000000"
                + "000000013419afb0a2010000010101633419afb0a20100003419afb0a2010000010000000000"
                + "0000010000000000000001406440640000000d00de599f5af712f3b5");
    try (RunningServer ours = RunningServer.started();
        Wire wire = ours.connect()) {
      assertThat(wire.ask("RESTORE", "x", "0", payload)).isEqualTo(OK);
      assertThat(ask(wire, "XRANGE x - +")).containsExactly("1-1", "a", "b");
      assertThat(ask(wire, "XPENDING x g")).containsExactly("1", "1-1", "1-1", "c", "1");
    }
  }

  @Test
  void valkeysDeadlineBeyondRedisLimit_isLoadedExactly() {
    String deadline = Long.toString(Long.MAX_VALUE);
    try (RealRedis peer = RealRedis.started(Release.VALKEY, peerOptions("yes"));
        Wire wire = Wire.to(peer.port())) {
      ask(wire, "HSETEX h PXAT " + deadline + " FIELDS 1 f v");
    }
    try (RunningServer ours = DataDirectories.startWithAof(folder);
        Wire wire = ours.connect()) {
      ask(wire, "DEBUG RELOAD");
      assertThat(ask(wire, "HPEXPIRETIME h FIELDS 1 f")).containsExactly(deadline);
    }
  }

  private static String bytes(String hex) {
    return new String(HexFormat.of().parseHex(hex.replace(" ", "")), ISO_8859_1);
  }
}
