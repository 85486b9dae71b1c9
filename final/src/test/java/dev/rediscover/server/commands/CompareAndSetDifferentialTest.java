package dev.rediscover.server.commands;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_8;
import static dev.rediscover.lessons.fixture.RealRedis.Release.VALKEY;
import static dev.rediscover.server.testing.SameReplies.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Script;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Conditional SET, DELEX, DELIFEQ, DIGEST and MSETEX against Redis 8.8 and Valkey 9.1.
final class CompareAndSetDifferentialTest {
  private static final long SEED = Long.getLong("rediscover.seed", 84);

  /// Each `%` is replaced by a random key, value or TTL option.
  private static final List<String> IN_BOTH =
      List.of(
          "SET %k %v",
          "SET %k %v IFEQ %v %t",
          "SET %k %v %t GET IFEQ %v",
          "MSETEX 2 %k %v %k %v %t",
          "MSETEX 2 %k %v %k %v NX %t",
          "MSETEX 1 %k %v %t XX",
          "GET %k",
          "PEXPIRETIME %k",
          "RPUSH %k x",
          "DEL %k");

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_8);
  @RegisterExtension static final RealRedis VALKEY_SERVER = new RealRedis(VALKEY);

  @RegisterExtension
  static final RunningServer OURS = new RunningServer("repl-diskless-sync-delay", "0");

  @Test
  void randomCommands_matchRedis() {
    // The digest of the value 3.
    String digest = "7324dc1e7e9474f0";
    List<String> more =
        List.of(
            "SET %k %v IFNE %v",
            "SET %k %v IFDEQ " + digest,
            "SET %k %v IFDNE " + digest + " GET",
            "DELEX %k",
            "DELEX %k IFEQ %v",
            "DELEX %k IFNE %v",
            "DELEX %k IFDEQ " + digest,
            "DELEX %k IFDNE 7324DC1E7E9474F0",
            "DIGEST %k");
    assertSame(OURS.port(), REDIS.port(), randomScript(more));
  }

  @Test
  void randomCommands_matchValkey() {
    assertSame(OURS.port(), VALKEY_SERVER.port(), randomScript(List.of("DELIFEQ %k %v")));
  }

  private static String randomScript(List<String> more) {
    Random random = new Random(SEED);
    StringBuilder script = new StringBuilder("FLUSHALL\n");
    for (int i = 0; i < 2000; i++) {
      List<String> templates = random.nextInt(3) == 0 ? more : IN_BOTH;
      for (String word : templates.get(random.nextInt(templates.size())).split(" ")) {
        String[] choices =
            switch (word) {
              case "%k" -> new String[] {"a", "b", "c"};
              case "%v" -> new String[] {"3", "3", "''", "GET", "long".repeat(100)};
              case "%t" -> new String[] {"", "KEEPTTL", "EXAT 9000000000", "PXAT 9000000000001"};
              default -> new String[] {word};
            };
        script.append(choices[random.nextInt(choices.length)]).append(' ');
      }
      script.append('\n');
    }
    return script.toString();
  }

  @Test
  void invalidArgumentsAndMetadata_matchRedis() {
    assertSame(
        OURS.port(),
        REDIS.port(),
        """
        FLUSHALL
        SET a 3
        RPUSH l 1
        SET a 3 XX IFEQ 3
        SET a 3 IFEQ 3 IFNE 4
        SET a 3 IFEQ 4 IFEQ 3
        SET a 3 IFEQ
        SET a 3 IFEQ 9 EX 0
        SET a 3 IFEQ 3 EX 1 KEEPTTL
        SET a 3 IFDEQ 00
        SET missing 3 IFDEQ 00
        SET l 1 IFEQ 1 EX x
        DELEX a IFEQ
        DELEX a FOO 1
        DELEX missing FOO 1
        DELEX l FOO 1
        DELEX a IFDEQ 12
        MSETEX 0 a 1
        MSETEX x a 1
        MSETEX 9223372036854775807 a 1
        MSETEX 2 a 1
        MSETEX 1 a 1 b
        MSETEX 1 a 1 EX 0
        MSETEX 1 a 1 NX XX
        MSETEX 1 a 1 PXAT 1
        EXISTS a
        COMMAND INFO msetex delex digest
        COMMAND GETKEYS MSETEX 2 a 1 b 2 NX
        COMMAND GETKEYSANDFLAGS DELEX a
        COMMAND GETKEYSANDFLAGS DELEX a IFEQ 1
        """);
  }

  @Test
  void aRedis70Replica_receivesTheEffects() {
    try (RealRedis replica = RealRedis.started("--replicaof", "127.0.0.1", "" + OURS.port());
        Wire primary = OURS.connect()) {
      assertThat(primary.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      Script.hold(
          OURS.port(),
          """
          a MSETEX 3 a 1 b 2 c 3 EXAT 9000000000 = :1
          a SET a 4 IFEQ 1 KEEPTTL = +OK
          a SET d 5 IFNE 1 = +OK
          a DELEX b IFEQ 2 = :1
          a DELIFEQ c 3 = :1
          a WAIT 1 0 = :1
          """);
      assertSame(OURS.port(), replica.port(), "MGET a b c d\nEXPIRETIME a\nDBSIZE");
    }
  }
}
