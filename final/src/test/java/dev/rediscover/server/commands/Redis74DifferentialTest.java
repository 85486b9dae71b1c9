package dev.rediscover.server.commands;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static dev.rediscover.server.testing.SameReplies.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The options and behavior that Redis 7.2 and 7.4 added to existing commands.
final class Redis74DifferentialTest {
  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);

  @RegisterExtension
  static final RunningServer STRICT = new RunningServer("strict-compatibility", "yes");

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void newOptions(int protocol) {
    assertSame(
        STRICT.port(),
        REDIS.port(),
        String.format(
            Locale.ROOT,
            """
            FLUSHALL
            EVAL redis.setresp(%1$d)~return~{redis.call('zadd','z',1.5,'a',3.1,'b'),\
            redis.call('zrank','z','b','withscore'),redis.call('zrevrank','z','c','withscore')} 0
            ZREVRANK z a WITHSCORE
            ZRANK z c WITHSCORE
            ZRANK z a FOO
            ZRANK z a WITHSCORE x
            XGROUP CREATE s g $ MKSTREAM
            XREAD STREAMS s missing + +
            XREADGROUP GROUP g c STREAMS s +
            XADD s 1-1 a b
            XADD s 2-1 a b
            XREAD COUNT 5 STREAMS s +
            XDEL s 2-1
            XREAD STREAMS s +
            XSETID s 1-5
            CLIENT KILL MAXAGE x
            CLIENT KILL MAXAGE 0
            CLIENT KILL MAXAGE 9223372036854775807
            CLIENT NO-TOUCH maybe
            WAITAOF 0 0 0
            WAITAOF 1 0 0
            WAITAOF 2 0 0
            WAITAOF 0 -1 0
            WAITAOF 0 0 -1
            WAITAOF 0 1 1
            EVAL return~{redis.call('wait',1,0),redis.call('waitaof',0,1,0)} 0
            EVAL return~redis.call('blpop','none',0) 0
            EVAL return~type(os.clock()) 0
            EVAL os.clock=1 0
            EVAL \
            redis.call('mset','x',0.1,'y',1e19,'w',-0.0)~return~redis.call('mget','x','y','w') 0
            LPOS z a RANK -9223372036854775808
            CONFIG SET list-max-listpack-size 3
            RPUSH l 1 2 3
            OBJECT ENCODING l
            RPUSH l 4
            OBJECT ENCODING l
            BITCOUNT missing 0
            BITCOUNT missing -1 -2 foo
            BITPOS missing 1 x
            """,
            protocol));
  }

  @Test
  void scores_areFormattedAlike() {
    Random random = new Random(72);
    StringBuilder script = new StringBuilder("FLUSHALL\n");
    for (int exponent = -25; exponent <= 10; exponent++) {
      for (int bound = 10; bound <= 100_000_000; bound *= 10) {
        script.append(
            String.format(
                Locale.ROOT, "ZADD z %de%d m\n", random.nextInt(-bound, bound), exponent));
        script.append("ZSCORE z m\n");
      }
    }
    for (String score :
        "1e19 1.2345678901234567e23 1.2345678901234567e24 1e300 5e-324".split(" ")) {
      script.append("ZADD z " + score + " m\nZSCORE z m\n");
    }
    assertSame(STRICT.port(), REDIS.port(), script.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        a BLPOP x y 0
        blocked 1
        b MULTI | RPUSH y 1 | RPUSH x 1 | EXEC
        a = *2 $1 x $1 1
        """,
        """
        b XGROUP CREATE s g $ MKSTREAM = +OK
        a XREADGROUP GROUP g c BLOCK 0 STREAMS s >
        blocked 1
        b XGROUP CREATECONSUMER s g c = :0
        b DEL s = :1
        a = -NOGROUP No such key 's' or consumer group 'g' in XREADGROUP with GROUP option
        """,
        """
        a XREAD BLOCK 0 STREAMS s +
        blocked 1
        b MULTI | XADD s 1-1 f v | XADD s 2-1 f v | EXEC
        a = *1 *2 $1 s *1 *2 $3 2-1 *2 $1 f $1 v
        """,
        """
        b ACL SETUSER u reset on nopass allkeys +@all = +OK
        a AUTH u any = +OK
        a BLPOP x 0
        blocked 1
        b ACL SETUSER u -blpop = +OK
        b RPUSH x 1 = :1
        a = -NOPERM User u has no permissions to run the 'blpop' command
        b LLEN x = :1
        """,
        """
        a SET k v = +OK
        a CONFIG SET maxmemory 1 = +OK
        a MULTI = +OK
        a GET k = +QUEUED
        a EXEC = *1 $1 v
        a CONFIG SET maxmemory 0 = +OK
        """
      })
  void severalClients(String script) {
    Script.hold(REDIS.port(), script);
    Script.hold(STRICT.port(), script);
  }

  @Test
  void statistics_countBlockedAndWatchingClients() {
    for (int port : new int[] {REDIS.port(), STRICT.port()}) {
      try (Script script = new Script(port);
          Wire wire = Wire.to(port)) {
        script.play(
            """
            a CONFIG RESETSTAT = +OK
            a XGROUP CREATE s g $ MKSTREAM = +OK
            a WATCH x y = +OK
            a AUTH no user = -
            b BLPOP p q 0
            c XREADGROUP GROUP g c BLOCK 0 STREAMS s >
            d SUBSCRIBE news = *
            blocked 2
            """);
        assertThat(wire.ask("INFO", "everything"))
            .contains("watching_clients:1\r", "total_watched_keys:2\r", "pubsub_clients:1\r")
            .contains("total_blocking_keys:3\r", "total_blocking_keys_on_nokey:1\r")
            .contains("acl_access_denied_auth:1\r")
            .doesNotContain("cmdstat_blpop:calls=1", "eventloop_cycles:0\r");
        assertThat(wire.ask("XINFO", "CONSUMERS", "s", "g")).endsWith("inactive\r\n:-1\r\n");
        wire.ask("RPUSH", "p", "1");
        assertThat(wire.ask("INFO", "commandstats")).contains("cmdstat_blpop:calls=1,");
      }
    }
  }

  @Test
  void evalScripts_areEvictedOnlyInStrictMode() {
    String sha = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
    StringBuilder script = new StringBuilder("SCRIPT FLUSH\nSCRIPT LOAD return~0\n");
    for (int i = 0; i < 503; i++) {
      script.append("EVAL return~").append(i).append(" 0\n");
    }
    script.append("SCRIPT EXISTS 06d3d9b2060dd51343d5f19f0e531f15c507e3d1 " + sha);
    assertSame(STRICT.port(), REDIS.port(), script.toString());
    assertThat(STRICT.info("evicted_scripts")).isEqualTo("2");

    try (RunningServer lenient = RunningServer.started();
        RealRedis redis70 = RealRedis.started()) {
      script.append("\nEVAL redis.call('set','x',0.1)~return~redis.call('get','x') 0");
      assertSame(lenient.port(), redis70.port(), script.toString());
    }
  }

  @Test
  void noTouch_leavesTheIdleTime_exceptForTouch() {
    try (RunningServer server = RunningServer.started();
        Wire wire = server.connect()) {
      wire.ask("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
      wire.ask("SET", "k", "v");
      server.clock().advance(100_000);
      wire.ask("CLIENT", "NO-TOUCH", "ON");
      wire.ask("GET", "k");
      wire.ask("EVAL", "return redis.call('get', 'k')", "0");
      assertThat(wire.ask("CLIENT", "INFO")).contains(" flags=T ");
      assertThat(wire.ask("OBJECT", "IDLETIME", "k")).isEqualTo(":100\r\n");
      wire.ask("TOUCH", "k");
      assertThat(wire.ask("OBJECT", "IDLETIME", "k")).isEqualTo(":0\r\n");

      server.clock().advance(100_000);
      wire.ask("RESET");
      wire.ask("GET", "k");
      assertThat(wire.ask("OBJECT", "IDLETIME", "k")).isEqualTo(":0\r\n");
    }
  }

  @Test
  void clientKill_withMaxAge_sparesYoungerClients() {
    try (RunningServer server = RunningServer.started();
        Wire old = server.connect()) {
      old.ask("PING");
      server.clock().advance(10_000);
      try (Wire young = server.connect()) {
        assertThat(young.ask("CLIENT", "KILL", "MAXAGE", "11")).isEqualTo(":0\r\n");
        assertThat(young.ask("CLIENT", "KILL", "MAXAGE", "9", "SKIPME", "NO")).isEqualTo(":1\r\n");
        assertThat(old.readToEnd()).isEmpty();
      }
    }
  }

  @Test
  void aclLoad_keepsTheConnectionsOfUsersThatRemain(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("users.acl");
    Files.writeString(file, "user a on nopass ~* &* +@all\nuser b on nopass +@all\n");
    try (RunningServer server = RunningServer.started("aclfile", file.toString());
        Wire admin = server.connect();
        Wire kept = server.connect();
        Wire subscriber = server.connect();
        Wire removed = server.connect()) {
      kept.ask("AUTH", "a", "any");
      subscriber.ask("AUTH", "a", "any");
      subscriber.ask("SUBSCRIBE", "news");
      removed.ask("AUTH", "b", "any");
      Files.writeString(file, "user a on nopass ~* +get\n");

      assertThat(admin.ask("ACL", "LOAD")).isEqualTo("+OK\r\n");

      assertThat(kept.ask("GET", "k")).isEqualTo("$-1\r\n");
      assertThat(kept.ask("SET", "k", "v")).startsWith("-NOPERM");
      assertThat(subscriber.readToEnd()).isEmpty();
      assertThat(removed.readToEnd()).isEmpty();
    }
  }
}
