package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static redis.clients.jedis.params.SetParams.setParams;

import dev.rediscover.lessons.fixture.Poll;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.params.ClientKillParams;
import redis.clients.jedis.params.XPendingParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.util.SafeEncoder;

/// The test clock on a single node.
class TestClockTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @AutoClose private final Rediscover redis = Rediscover.builder().start();
  @AutoClose private final Jedis jedis = new Jedis(redis.uri());
  @AutoClose private final Connection other = new Connection(redis.host(), redis.port());

  @Test
  void advance_byExactlyTheTtl_deletesTheKey() {
    jedis.set("later", "value", setParams().ex(1_000_000));
    for (int round = 0; round < 100; round++) {
      jedis.set("due", "value", setParams().ex(3600));
      redis.clock().advance(HOUR);

      // DBSIZE does not expire keys itself.
      assertThat(jedis.dbSize()).isEqualTo(1);
    }
    assertThat(jedis.ttl("later")).isBetween(600_000L, 640_000L);
  }

  @Test
  void advance_deletesHashFields() {
    jedis.hset("hash", "field", "value");
    jedis.hexpire("hash", 3600, "field");

    redis.clock().advance(HOUR);

    assertThat(jedis.dbSize()).isZero();
  }

  @Test
  void advance_publishesExpiredEventsInTheOrderOfTheDeadlines() {
    jedis.configSet("notify-keyspace-events", "Ex");
    other.sendCommand(Command.SUBSCRIBE, "__keyevent@0__:expired");
    other.getOne();
    jedis.set("second", "value", setParams().ex(2000));
    jedis.set("third", "value", setParams().ex(3000));
    jedis.set("first", "value", setParams().ex(1000));

    redis.clock().advance(HOUR);

    for (String key : List.of("first", "second", "third")) {
      assertThat(SafeEncoder.encode((byte[]) other.getObjectMultiBulkReply().getLast()))
          .isEqualTo(key);
    }
  }

  @Test
  void advance_timesOutOnlyTheBlockedClientsThatAreDue() {
    redis.clock().advance(Duration.ofDays(1));
    other.sendCommand(Command.BLPOP, "list", "7200");
    other.getMany(0);
    Poll.until("BLPOP to block", this::isBlocked);

    redis.clock().advance(HOUR);
    assertThat(isBlocked()).isTrue();
    redis.clock().advance(HOUR);

    assertThat(isBlocked()).isFalse();
    assertThat(other.getOne()).isNull();
  }

  private boolean isBlocked() {
    return jedis.info("clients").contains("blocked_clients:1");
  }

  @Test
  void advance_agesPendingStreamEntries() {
    jedis.xadd("stream", StreamEntryID.NEW_ENTRY, Map.of("field", "value"));
    jedis.xgroupCreate("stream", "group", new StreamEntryID(), false);
    var unread = Map.of("stream", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
    jedis.xreadGroup("group", "ann", XReadGroupParams.xReadGroupParams(), unread);
    var idleForAnHour = XPendingParams.xPendingParams().idle(HOUR.toMillis()).count(1);
    assertThat(jedis.xpending("stream", "group", idleForAnHour)).isEmpty();

    redis.clock().advance(HOUR);

    assertThat(jedis.xpending("stream", "group", idleForAnHour)).hasSize(1);
  }

  @Test
  void advance_endsAClientPause() {
    jedis.clientPause(HOUR.toMillis(), ClientPauseMode.WRITE);
    redis.clock().advance(HOUR);

    assertThat(jedis.set("key", "value")).isEqualTo("OK");
  }

  @Test
  void advance_doesNotAgeConnections() {
    other.ping();
    redis.clock().advance(Duration.ofDays(1));

    assertThat(jedis.clientList()).doesNotContainPattern("(age|idle)=(\\d{4}|-)");
  }

  @Test
  void time_followsTheClockAcrossARestart() {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
    redis.clock().advance(Duration.ofDays(1));
    redis.primary().restart();

    try (var again = new Jedis(redis.uri())) {
      assertThat(Instant.ofEpochSecond(Long.parseLong(again.time().getFirst())))
          .isBetween(tomorrow, redis.clock().instant());
    }
  }

  @Test
  void migrate_carriesTheRemainingTtl() {
    redis.clock().advance(Duration.ofDays(1));
    jedis.set("key", "value", setParams().ex(3600));
    try (var target = Rediscover.builder().start();
        var there = new Jedis(target.uri())) {
      jedis.migrate(target.host(), target.port(), "key", 0, 60_000);

      assertThat(there.ttl("key")).isBetween(1L, 3600L);
    }
  }

  @Test
  void freeze_keepsKeysAndFieldsUntilExactlyTheirTtl() {
    redis.clock().freeze();
    Instant start = redis.clock().instant();
    jedis.set("key", "value", setParams().px(60_000));
    jedis.hset("hash", Map.of("field", "value", "kept", "value"));
    jedis.hpexpire("hash", 60_000, "field");

    redis.clock().advance(Duration.ofMillis(59_999));
    // Real time passes, and the command times out although the clock is frozen.
    assertThat(jedis.blpop(0.02, "empty")).isNull();
    assertThat(jedis.pttl("key")).isEqualTo(1);
    assertThat(jedis.hpttl("hash", "field")).containsExactly(1L);
    assertThat(jedis.hpexpire("hash", 1, "field")).containsExactly(1L);
    redis.clock().advance(Duration.ofMillis(1));

    assertThat(jedis.dbSize()).isEqualTo(1);
    assertThat(jedis.hkeys("hash")).containsExactly("kept");
    assertThat(time(jedis)).isEqualTo(start.plusSeconds(60)).isEqualTo(redis.clock().instant());
  }

  private static Instant time(Jedis client) {
    List<String> time = client.time();
    return Instant.ofEpochSecond(Long.parseLong(time.get(0)), Long.parseLong(time.get(1)) * 1000);
  }

  @Test
  void freeze_doesNotProlongAClientPause() {
    redis.clock().freeze();
    jedis.clientPause(20, ClientPauseMode.WRITE);

    assertThat(jedis.set("key", "value")).isEqualTo("OK");
  }

  @Test
  void freeze_lastsUntilAReset() {
    redis.clock().freeze();
    Instant frozen = redis.clock().instant();
    redis.primary().restart();
    try (var again = new Jedis(redis.uri())) {
      assertThat(time(again)).isEqualTo(frozen);
    }

    redis.reset();

    try (var again = new Jedis(redis.uri())) {
      Poll.until("the clock to run", () -> time(again).isAfter(frozen));
    }
  }

  @Test
  void unfreeze_continuesFromTheFrozenTime() {
    var now = new AtomicReference<>(Instant.EPOCH);
    try (var server = Rediscover.builder().clock(now::get).start()) {
      server.clock().freeze();
      now.set(Instant.ofEpochSecond(500));
      server.clock().advance(Duration.ofSeconds(20));
      server.clock().unfreeze();
      now.set(Instant.ofEpochSecond(503));

      assertThat(server.clock().instant()).isEqualTo(Instant.ofEpochSecond(23));
    }
  }

  @Test
  void applicationClock_expiresKeysAndFields() {
    var now = new AtomicReference<>(Instant.EPOCH);
    try (var server = Rediscover.builder().clock(now::get).start();
        var client = new Jedis(server.uri())) {
      client.set("read", "value", setParams().px(1000));
      client.set("unread", "value", setParams().px(1000));
      client.hset("hash", Map.of("field", "7", "kept", "value"));
      client.hpexpire("hash", 1000, "field");
      assertThat(client.blpop(0.02, "empty")).isNull();
      assertThat(client.pttl("read")).isEqualTo(1000);

      now.set(Instant.ofEpochSecond(1));

      assertThat(client.get("read")).isNull();
      assertThat(client.hincrBy("hash", "field", 1)).isEqualTo(1);
      assertThat(client.hpttl("hash", "field")).containsExactly(-1L);
      assertThat(time(client)).isEqualTo(now.get());
      Poll.until("active expiration", () -> client.dbSize() == 1);
    }
  }

  @Test
  void advance_doesNotKillClientsByAge() {
    other.ping();
    redis.clock().advance(Duration.ofDays(1));

    assertThat(jedis.clientKill(new ClientKillParams().maxAge(3600))).isZero();
  }

  @Test
  void shortenTtls_expiresWhatIsDueAndLeavesTheTime() {
    redis.clock().freeze();
    Instant start = time(jedis);
    jedis.configSet("notify-keyspace-events", "Ex");
    other.sendCommand(Command.SUBSCRIBE, "__keyevent@3__:expired");
    other.getOne();
    jedis.select(3);
    jedis.set("due", "value", setParams().ex(3600));
    jedis.set("persistent", "value");
    jedis.hset("hash", Map.of("due", "value", "later", "value", "persistent", "value"));
    jedis.hexpire("hash", 3600, "due");
    jedis.hpexpire("hash", 3_600_001, "later");
    jedis.expire("hash", 3700);

    redis.shortenTtls(HOUR);

    assertThat(SafeEncoder.encode((byte[]) other.getObjectMultiBulkReply().getLast()))
        .isEqualTo("due");
    assertThat(jedis.ttl("persistent")).isEqualTo(-1);
    assertThat(jedis.pttl("hash")).isEqualTo(100_000);
    assertThat(jedis.hpttl("hash", "due", "later", "persistent")).containsExactly(-2L, 1L, -1L);
    assertThat(time(jedis)).isEqualTo(start);
  }

  @Test
  void shortenTtls_reachesTheAofDespiteRenamedCommandsAndFullMemory() {
    var builder = Rediscover.builder().setting("appendonly", "yes");
    try (var server = builder.setting("rename-command", "PEXPIREAT", "").start()) {
      server.clock().freeze();
      try (var client = new Jedis(server.uri())) {
        client.set("key", "value", setParams().ex(3700));
        client.configSet("maxmemory", "1");
      }

      server.shortenTtls(HOUR);

      server.primary().restart();
      try (var client = new Jedis(server.uri())) {
        assertThat(client.ttl("key")).isEqualTo(100);
      }
    }
  }

  @Test
  void refusesNegativeAndHugeTimes() {
    for (Duration bad : List.of(Duration.ofMillis(-1), ChronoUnit.FOREVER.getDuration())) {
      assertThatIllegalArgumentException().isThrownBy(() -> redis.clock().advance(bad));
      assertThatIllegalArgumentException().isThrownBy(() -> redis.shortenTtls(bad));
    }
    for (Instant bad : List.of(Instant.ofEpochMilli(-1), Instant.MAX)) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Rediscover.builder().clock(InstantSource.fixed(bad)));
    }
  }
}
