package dev.rediscover.types.hash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.RealRedis.Release;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.FieldTtlCommandMaker;
import dev.rediscover.types.testing.RepliesAndEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends the same generated commands to Rediscover and to a newer server, and compares the replies.
/// The peers disagree on errors and keyspace events, so those are compared with Redis 8.8 only.
///
/// `-Drediscover.seed=…` and `-Drediscover.rounds=…` generate others.
@Timeout(300)
final class FieldTtlDifferentialTest {
  private static final long SEED = Long.getLong("rediscover.seed", 7_400);
  private static final int ROUNDS = Integer.getInteger("rediscover.rounds", 8);
  private static final int COMMANDS = 1_000;
  private static final String HASH_EVENTS = "__keyevent@*__:[hd]*";

  @RegisterExtension final RunningServer ours = new RunningServer().withMovingClock();

  @ParameterizedTest
  @EnumSource(names = {"REDIS_7_4", "REDIS_8", "VALKEY"})
  void generatedCommands_getTheSameReplies(Release release) {
    try (RealRedis peer = RealRedis.started(release)) {
      for (int round = 0; round < ROUNDS; round++) {
        FieldTtlCommandMaker maker = maker(release, new Random(SEED + round));
        List<String[]> commands = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
          commands.add(maker.next());
        }
        List<String> expected = run(peer.port(), release, round, maker, commands);
        List<String> actual = run(ours.port(), release, round, maker, commands);
        for (int i = 0; i < COMMANDS; i++) {
          assertThat(Show.show(actual.get(i)))
              .as("seed %d, command %d: %s", SEED + round, i, List.of(commands.get(i)))
              .isEqualTo(Show.show(expected.get(i)));
        }
      }
    }
  }

  private static FieldTtlCommandMaker maker(Release release, Random random) {
    FieldTtlCommandMaker maker = FieldTtlCommandMaker.timeless(random);
    return switch (release) {
      case REDIS_7_4 -> maker.onlyRedis74();
      case REDIS_8 -> maker.withMistakes();
      default -> maker;
    };
  }

  /// Returns the reply to each command, followed by its events.
  private static List<String> run(
      int port, Release release, int round, FieldTtlCommandMaker maker, List<String[]> commands) {
    String events = release == Release.REDIS_8 ? "Egh" : "";
    String entries = round % 4 < 2 ? "128" : "3";
    List<String[]> setup =
        List.of(
            new String[] {"HELLO", round % 2 == 0 ? "2" : "3"},
            new String[] {"CONFIG", "SET", "notify-keyspace-events", events},
            new String[] {"CONFIG", "SET", "hash-max-listpack-entries", entries},
            new String[] {"FLUSHALL"},
            new String[] {"SET", "string", "value"});
    return RepliesAndEvents.of(port, setup, HASH_EVENTS, maker, commands);
  }
}
