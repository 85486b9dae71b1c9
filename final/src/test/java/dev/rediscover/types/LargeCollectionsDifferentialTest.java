package dev.rediscover.types;

import static dev.rediscover.lessons.fixture.RealRedis.Release.REDIS_7_4;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that take a shortcut on some sizes reply as Redis 7.4 does on both sides of each limit.
final class LargeCollectionsDifferentialTest {
  @RegisterExtension static final RealRedis REDIS = new RealRedis(REDIS_7_4);
  @RegisterExtension static final RunningServer OURS = new RunningServer();

  private final Random random = new Random(135);
  private final StringBuilder script = new StringBuilder("FLUSHALL\n");

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
  private void add(String format, Object... arguments) {
    script.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }

  private void assertSame() {
    SameReplies.assertSame(OURS.port(), REDIS.port(), script.toString());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 33, 128, 513, 700})
  void algebraCountsAndSort(int size) {
    for (int i = 0; i < size; i++) {
      int member = i * 7919 % size;
      add("SADD a %d\nSADD b %d\nRPUSH l %d", member, member + size / 2, random.nextInt(size));
      add("ZADD z %d.25 %d", random.nextInt(size / 3 + 1), member);
    }
    add("SUNIONSTORE u b none a a\nSORT u\nOBJECT ENCODING u\nSREM u 0 %d\nSORT a", size);
    add("SINTERSTORE u a b\nSORT u\nSDIFFSTORE u a none b\nSORT u");
    add("COPY z y\nZREM y 0\nZRANGE y 0 -1 REV WITHSCORES\nZSCORE y 1\nZCARD z");
    for (int n : new int[] {0, 1, 5, size / 2, size - 1, size, size + 1}) {
      add(
          "SINTERCARD 2 a b LIMIT %1$d\nZINTERCARD 2 z b LIMIT %1$d\nZINTERCARD 2 z z LIMIT %1$d",
          n);
      add("ZCOUNT z (%1$d.25 +inf\nZCOUNT z -inf %1$d.25\nZRANK z %1$d", n / 3);
      for (String options : new String[] {"", "DESC", "ALPHA", "BY nosort", "BY nosort DESC"}) {
        add("SORT l LIMIT 2 %1$d %2$s\nSORT z LIMIT %1$d 3 %2$s", n, options);
      }
    }
    assertSame();
  }

  /// Points on a grid around the middle have equal and nearly equal distances.
  @ParameterizedTest
  @ValueSource(ints = {5, 12})
  void geoSearch_ordersTies(int reach) {
    for (int east = -reach; east <= reach; east++) {
      for (int north = -reach; north <= reach; north++) {
        add("GEOADD g %1$de-5 %2$de-5 %1$d:%2$d", east, north);
      }
    }
    for (String options : new String[] {"", "ASC", "DESC", "COUNT 30", "COUNT 17 ANY"}) {
      add("GEOSEARCH g FROMMEMBER 0:0 BYRADIUS 9 m WITHDIST %s", options);
      add("GEOSEARCH g FROMLONLAT 0 0 BYBOX 9 20 m WITHCOORD %s", options);
    }
    assertSame();
  }

  /// A copy shares the nodes of its source.
  @Test
  void copiesOfListsAndStreams_changeIndependently() {
    add("CONFIG SET list-max-listpack-size 4 stream-node-max-entries 4");
    for (int i = 1; i <= 60; i++) {
      add("RPUSH l0 %1$d\nXADD s0 %1$d f %1$d", i);
    }
    for (int round = 0; round < 30; round++) {
      add("COPY l%1$d l%2$d REPLACE\nCOPY s%1$d s%2$d REPLACE", round % 3, (round + 1) % 3);
      for (int key = 0; key < 3; key++) {
        add(
            "LREM l%1$d 0 %2$d\nLPUSH l%1$d x\nRPOP l%1$d\nXDEL s%1$d %2$d",
            key, random.nextInt(60));
        add("XADD s%d MAXLEN 55 %d f v", key, 100 + 3 * round + key);
      }
      add("LRANGE l%1$d 0 -1\nXRANGE s%1$d - +", round % 3);
    }
    add("CONFIG SET list-max-listpack-size -2 stream-node-max-entries 100");
    assertSame();
  }
}
