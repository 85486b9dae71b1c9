package dev.rediscover.types.stream;

import static dev.rediscover.server.testing.SameReplies.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.RealRedis.Release;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.RepliesAndEvents;
import dev.rediscover.types.testing.StreamDeleteCommandMaker;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares XDELEX and XACKDEL with Redis 8.8, and replicates them to servers that lack them.
///
/// `-Drediscover.seed=…` and `-Drediscover.rounds=…` generate other commands.
@Timeout(300)
final class StreamDeleteDifferentialTest {
  private static final long SEED = Long.getLong("rediscover.seed", 8_200);
  private static final int ROUNDS = Integer.getInteger("rediscover.rounds", 8);
  private static final int COMMANDS = 600;

  @RegisterExtension static final RealRedis REDIS = new RealRedis(Release.REDIS_8);

  @RegisterExtension final RunningServer ours = new RunningServer("repl-diskless-sync-delay", "0");

  @Test
  void generatedCommands_getTheSameRepliesAndEvents() {
    for (int round = 0; round < ROUNDS; round++) {
      var maker = new StreamDeleteCommandMaker(new Random(SEED + round));
      List<String[]> commands = Stream.generate(maker::next).limit(COMMANDS).toList();
      List<String[]> setup =
          List.of(
              new String[] {"HELLO", round % 2 == 0 ? "2" : "3"},
              new String[] {"CONFIG", "SET", "notify-keyspace-events", "Et"},
              new String[] {"FLUSHALL"},
              new String[] {"SET", "string", "value"});
      String events = "__keyevent@*__:*";
      List<String> expected = RepliesAndEvents.of(REDIS.port(), setup, events, maker, commands);
      List<String> actual = RepliesAndEvents.of(ours.port(), setup, events, maker, commands);
      for (int i = 0; i < COMMANDS; i++) {
        assertThat(Show.show(actual.get(i)))
            .as("seed %d, command %d: %s", SEED + round, i, List.of(commands.get(i)))
            .isEqualTo(Show.show(expected.get(i)));
      }
    }
  }

  @Test
  void rareArgumentsAndMetadata_matchRedis() {
    assertSame(
        ours.port(),
        REDIS.port(),
        """
        FLUSHALL
        XDELEX s IDS 2 1 x
        XADD s 1 f v
        XADD s 2 f v
        XADD s 3 f v
        XACKDEL s missing IDS 1 x
        XDELEX s IDS 2 1 x
        XDELEX s KEEPREF x IDS
        XDELEX s KEEPREF IDS 1
        XDELEX s ACKED ACKED ACKED
        XDELEX s IDS 1 1 IDS 2 2 2
        XDELEX s ACKED IDS 2 3 4
        XRANGE s - +
        COMMAND INFO xackdel xdelex
        COMMAND GETKEYSANDFLAGS XACKDEL s g IDS 1 1
        """);
  }

  @Test
  void commandDocs_haveTheArgumentsOfRedis() {
    try (Wire wire = ours.connect();
        Wire peer = Wire.to(REDIS.port())) {
      for (String name : List.of("xackdel", "xdelex")) {
        String expected = peer.ask("COMMAND", "DOCS", name);
        assertThat(wire.ask("COMMAND", "DOCS", name))
            .endsWith(expected.substring(expected.indexOf("\r\narguments\r\n")));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"REDIS_7_4", "VALKEY"})
  void replicaWithoutTheCommands_appliesTheEffects(Release release) {
    try (RealRedis replica =
            RealRedis.started(release, "--replicaof", "127.0.0.1", "" + ours.port());
        Wire primary = ours.connect()) {
      primary.ask("SET", "string", "value");
      assertThat(primary.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      var maker = new StreamDeleteCommandMaker(new Random(SEED));
      for (int i = 1; i <= COMMANDS; i++) {
        primary.ask(maker.next());
        if (i % 20 == 0) {
          assertThat(primary.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
          assertSame(
              ours.port(),
              replica.port(),
              "XRANGE queue - +\nXPENDING queue g0\nXPENDING queue g1\nXPENDING queue g2");
        }
      }
    }
  }
}
