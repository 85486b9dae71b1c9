package dev.rediscover.types;

import static dev.rediscover.server.testing.Replies.ask;
import static dev.rediscover.types.testing.ReplicaLinks.awaitSame;
import static dev.rediscover.types.testing.ReplicaLinks.follow;
import static dev.rediscover.types.testing.ReplicaLinks.info;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.types.testing.CommandMaker;
import dev.rediscover.types.testing.MadeUpWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A primary of ours that evicts, lets keys die and serves clients that wait; one replica of ours and one real
/// Redis follow it. All three hold the same in the end.
///
/// What each holds is asked of another real Redis, which gets all of it and makes a digest.
///
/// `-Drediscover.seed=…` makes up other commands.
@Timeout(120)
final class ReplicatedPolicyTest {
  private static final long SEED = Long.getLong("rediscover.seed", 20_265);
  private static final int COMMANDS = 3_000;
  private static final int WAITING = 60;
  private static final long ROOM_BYTES = 200_000;

  private static final String[] SETTINGS = {
    "--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes"
  };

  @ParameterizedTest
  @EnumSource(EvictionPolicy.class)
  void allHoldTheSame(EvictionPolicy policy) {
    try (RunningServer primary = RunningServer.startedNow("repl-diskless-sync-delay", "0");
        RunningServer ours = RunningServer.startedNow("repl-diskless-sync-delay", "0");
        RealRedis redis = RealRedis.started(SETTINGS);
        RealRedis judge = RealRedis.started(SETTINGS)) {
      follow(ours.port(), primary.port());
      follow(redis.port(), primary.port());
      long used = Long.parseLong(info(primary.port(), "used_memory"));
      ask(primary.port(), "CONFIG", "SET", "maxmemory", "" + (used + ROOM_BYTES));
      ask(primary.port(), "CONFIG", "SET", "maxmemory-policy", policy.redisName());
      write(primary.port(), new Random(SEED + policy.ordinal()));
      Poll.eventually("nobody waits", () -> info(primary.port(), "blocked_clients").equals("0"));
      // Whatever still dies by itself does so before anybody looks.
      ask(primary.port(), "CONFIG", "SET", "maxmemory", "0");
      ask(primary.port(), "SET", "dies", "1", "PX", "1");
      Poll.eventually("a key dies", () -> !info(primary.port(), "expired_keys").equals("0"));
      awaitSame(primary.port(), ours.port());
      awaitSame(primary.port(), redis.port());
      assertSame(primary.port(), ours.port(), redis.port(), judge.port());
      if (policy != EvictionPolicy.NOEVICTION) {
        assertThat(info(primary.port(), "evicted_keys")).as("evicted keys").isNotEqualTo("0");
      }
    }
  }

  /// A dead key may still be there on one of them, with its DEL on the way: then they are asked again.
  private static void assertSame(int primary, int ours, int redis, int judge) {
    String[] digests = new String[3];
    Poll.within(
        Poll.limit(1),
        () -> {
          digests[0] = ask(redis, "DEBUG", "DIGEST");
          digests[1] = digest(primary, judge);
          digests[2] = digest(ours, judge);
          return digests[1].equals(digests[0]) && digests[2].equals(digests[0]);
        });
    assertThat(digests[1]).as("the primary").isEqualTo(digests[0]);
    assertThat(digests[2]).as("our replica").isEqualTo(digests[0]);
  }

  /// Each client that waits does so while others write.
  private static void write(int port, Random random) {
    MadeUpWrites writes = new MadeUpWrites(random, 1);
    List<Wire> waiting = new ArrayList<>();
    try (Wire wire = Wire.to(port)) {
      for (int i = 0; i < WAITING; i++) {
        waiting.add(Wire.to(port).sendCommand(blocking(random)));
        writes.send(wire, COMMANDS / WAITING);
      }
    }
    waiting.forEach(Wire::reply);
    waiting.forEach(Wire::close);
  }

  /// What waits for others: for a second at most.
  private static String[] blocking(Random random) {
    String key = "k" + random.nextInt(4);
    String other = "k" + random.nextInt(4);
    return switch (random.nextInt(5)) {
      case 0 -> CommandMaker.line("BLPOP", key, other, "1");
      case 1 -> CommandMaker.line("BRPOPLPUSH", key, other, "1");
      case 2 -> CommandMaker.line("BLMOVE", key, other, "LEFT", "LEFT", "1");
      case 3 -> CommandMaker.line("BZPOPMIN", key, other, "1");
      default -> CommandMaker.line("BLMPOP", "1", "2", key, other, "LEFT", "COUNT", "3");
    };
  }

  /// What a node holds, as a real Redis sees it that gets all of it.
  private static String digest(int port, int judge) {
    ask(judge, "REPLICAOF", "NO", "ONE");
    // Else it would go on where it was.
    ask(judge, "DEBUG", "CHANGE-REPL-ID");
    follow(judge, port);
    return ask(judge, "DEBUG", "DIGEST");
  }
}
