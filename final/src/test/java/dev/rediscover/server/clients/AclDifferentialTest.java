package dev.rediscover.server.clients;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The same made-up users to ours and to the real Redis, and the same commands by them: the replies must be equal to
/// the byte.
///
/// `-Drediscover.seed=…` makes up others.
final class AclDifferentialTest {
  private static final int ROUNDS = 60;
  private static final long SEED = Long.getLong("rediscover.seed", 20_262);

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer();

  @Test
  @Timeout(120)
  void madeUpUsers_mayDoTheSame() {
    List<String> differences = new ArrayList<>();
    try (Replies ours = new Replies(OURS.port());
        Replies theirs = new Replies(REDIS.port())) {
      for (int round = 0; round < ROUNDS && differences.isEmpty(); round++) {
        List<String[]> sent = new RandomUsers(new Random(SEED + round)).commands();
        // HELLO tells the connection's number, which is its own on each server.
        theirs.ask(sent.subList(0, 1));
        ours.ask(sent.subList(0, 1));
        List<String[]> rest = sent.subList(1, sent.size());
        differences.addAll(
            SameReplies.differences(ours, theirs, rest, AclDifferentialTest::withoutSanitizeFlag));
      }
    }
    assertThat(differences).as("replies that differ from the real Redis, seed " + SEED).isEmpty();
  }

  /// Redis gives every new user `sanitize-payload`. We list that flag only if a rule has set it.
  private static String withoutSanitizeFlag(String reply) {
    return reply
        .replaceAll("\\$\\d+\r\n", "\\$")
        .replaceAll("(flags\r\n[*~])\\d", "$1")
        .replaceAll(" sanitize-payload|\\$sanitize-payload\r\n", "");
  }
}
