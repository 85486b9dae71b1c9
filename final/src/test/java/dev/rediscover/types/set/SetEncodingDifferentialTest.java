package dev.rediscover.types.set;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Sets change between intset, listpack and hash table at the same points as in Redis 7.4.
final class SetEncodingDifferentialTest {
  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer();

  @Test
  void randomUpdates() {
    Random random = new Random(11290);
    StringBuilder script =
        new StringBuilder(
            "CONFIG SET set-max-intset-entries 4 set-max-listpack-entries 6"
                + " set-max-listpack-value 5\n");
    for (int i = 0; i < 1000; i++) {
      String command = random.nextInt(3) == 0 ? "SREM" : "SADD";
      script.append(random.nextInt(8) == 0 ? "DEL s\n" : "").append(command).append(" s");
      for (int members = random.nextInt(1, 4); members > 0; members--) {
        String prefix = new String[] {"", "", "", "m", "m", "12345"}[random.nextInt(6)];
        script.append(' ').append(prefix).append(random.nextInt(5));
      }
      script.append("\nCOPY s t REPLACE\nOBJECT ENCODING t\nSORT t ALPHA\nSISMEMBER t m1\n");
    }
    SameReplies.assertSame(OURS.port(), REDIS.port(), script.toString());
  }
}
