package dev.rediscover.types.geo;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Distances that are kept as scores, with all their digits. The last one is up to the C library that Redis
/// runs with, so most must be the same to the digit, and none may be off by more than the last two.
@Timeout(60)
final class GeoDistanceDifferentialTest {
  private static final long SEED = 20_266;
  private static final int PLACES = 2_000;

  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer();

  private static String[] distances(int port, List<String[]> commands) {
    try (Replies replies = new Replies(port)) {
      return replies.ask(commands).getLast().split("\r\n");
    }
  }

  @Test
  void keptDistances_haveRedisDigits() {
    Random random = new Random(SEED);
    List<String[]> commands = new ArrayList<>();
    for (int i = 0; i < PLACES; i++) {
      String longitude = "" + (random.nextDouble() * 360 - 180);
      String latitude = "" + (random.nextDouble() * 170 - 85);
      commands.add(new String[] {"GEOADD", "places", longitude, latitude, "m" + i});
    }
    commands.add("GEORADIUS places 13 38 19000 km STOREDIST near".split(" "));
    commands.add("ZSCORE near m0".split(" "));
    String[] scores = new String[PLACES + 1];
    scores[0] = "ZMSCORE";
    scores[1] = "near";
    for (int i = 2; i < scores.length; i++) {
      scores[i] = "m" + i;
    }
    commands.add(scores);
    String[] expected = distances(REDIS.port(), commands);
    String[] got = distances(OURS.port(), commands);
    assertThat(got).hasSameSizeAs(expected);
    int same = 0;
    for (int i = 0; i < got.length; i++) {
      same += got[i].equals(expected[i]) ? 1 : 0;
      if (got[i].contains(".")) {
        double theirs = Double.parseDouble(expected[i]);
        assertThat(Double.parseDouble(got[i]))
            .isBetween(theirs * (1 - 1e-14), theirs * (1 + 1e-14));
      }
    }
    assertThat(same).as("lines alike of " + got.length).isGreaterThan(got.length * 9 / 10);
  }
}
