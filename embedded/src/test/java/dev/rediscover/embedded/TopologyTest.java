package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static redis.clients.jedis.params.SetParams.setParams;

import dev.rediscover.lessons.fixture.Poll;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// The clock and the fault hooks with replicas, a cluster and a Raft group. A start takes seconds,
/// so each test takes one topology through all of them.
@Timeout(180)
class TopologyTest {
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final String KEY = "{tag}key";

  @Test
  void replicas() {
    try (var redis = Rediscover.builder().replicas(2).setting("requirepass", "secret").start()) {
      RediscoverNode primary = redis.primary();
      RediscoverNode replica = redis.replicas().getFirst();
      assertThat(info(primary, "all")).contains("connected_slaves:2");
      assertClockAndDropAffectNoPeer(redis);
      freezeAndShortenTtls(redis);

      replica.partition();
      replica.restart();
      set(redis, "while cut off");
      assertThat(info(replica, "all")).contains("master_link_status:down");
      assertThat(get(replica)).isNull();
      assertThat(get(redis.replicas().getLast())).isEqualTo("while cut off");
      replica.heal();
      redis.awaitReady();
      assertThat(get(replica)).isEqualTo("while cut off");

      primary.stop();
      assertThatIllegalStateException().isThrownBy(redis::primary);
      on(replica, Jedis::replicaofNoOne);
      assertThat(redis.primary()).isSameAs(replica);

      redis.nodes().getLast().partition();
      redis.reset();
      assertThat(redis.primary()).isSameAs(primary);
      assertThat(info(primary, "all")).contains("connected_slaves:2");
      assertThat(get(replica)).isNull();
    }
  }

  @Test
  void cluster() {
    try (var redis = Rediscover.builder().cluster(3).replicas(1).start()) {
      for (RediscoverNode node : redis.nodes()) {
        assertThat(on(node, Jedis::clusterInfo))
            .contains("cluster_state:ok", "cluster_known_nodes:6", "cluster_size:3");
      }
      assertThat(redis.replicas()).isEqualTo(redis.nodes().subList(3, 6));
      assertThatIllegalStateException().isThrownBy(redis::primary).withMessageContaining("key");
      assertClockAndDropAffectNoPeer(redis);
      freezeAndShortenTtls(redis);

      assertFailsOverAndRejoins(redis);

      assertResetDiscardsDataAndFaults(redis);
      assertThat(redis.replicas()).isEqualTo(redis.nodes().subList(3, 6));
    }
  }

  /// Redisson skips a node that has no IP address in CLUSTER NODES.
  @Test
  void clusterOfOneNodeListsItsAddress() {
    try (var redis = Rediscover.builder().cluster(1).start()) {
      assertThat(on(redis.primary(), Jedis::clusterNodes))
          .contains(" " + redis.host() + ":" + redis.port() + "@");
    }
  }

  /// A node sends no PING while one is unanswered, and this timeout never ends that wait.
  @Test
  void healingRecoversFromLostPing() {
    var builder = Rediscover.builder().cluster(2).setting("cluster-node-timeout", "3600000");
    try (var redis = builder.start()) {
      RediscoverNode observer = redis.nodes().getFirst();
      RediscoverNode peer = redis.nodes().getLast();
      peer.partition();
      Poll.until("an unanswered PING", () -> pingSentAt(observer) != 0);
      long lost = pingSentAt(observer);

      peer.heal();

      Poll.until("a PONG", () -> pingSentAt(observer) != lost);
    }
  }

  /// When a node of a cluster of two sent its unanswered PING, or 0.
  private static long pingSentAt(RediscoverNode node) {
    var peer = on(node, Jedis::clusterNodes).lines().filter(line -> !line.contains("myself"));
    return Long.parseLong(peer.findFirst().orElseThrow().split(" ")[4]);
  }

  @Test
  void raft() {
    try (var redis = Rediscover.builder().raft(3).start()) {
      for (RediscoverNode node : redis.nodes()) {
        long length = on(node, jedis -> jedis.rpush("forwarded", "element"));
        assertThat(length).isEqualTo(redis.nodes().indexOf(node) + 1);
      }
      assertClockAndDropAffectNoPeer(redis);
      freezeAndShortenTtls(redis);

      assertFailsOverAndRejoins(redis);

      redis.primary().stop();
      redis.awaitReady();
      assertThat(get(redis.primary())).isEqualTo("after the failover");

      assertResetDiscardsDataAndFaults(redis);
      assertThat(redis.replicas()).hasSize(2);
    }
  }

  private static void assertClockAndDropAffectNoPeer(Rediscover redis) {
    RediscoverNode primary = redis.primary(KEY);
    on(primary, jedis -> jedis.set(KEY, "value", setParams().ex(3600)));
    redis.awaitReady();
    List<List<String>> before = linksAndElections(redis);
    try (var connected = new Jedis(primary.uri(), TIMEOUT_MILLIS)) {
      connected.configSet("timeout", "600");

      redis.clock().advance(Duration.ofHours(1));

      // Two rounds of every node's periodic tasks, which would notice a timeout.
      connected.blpop(0.25, "{tag}empty");
      redis.awaitReady();
      for (RediscoverNode node : redis.nodes()) {
        assertThat(info(node, "keyspace")).doesNotContain("expires=1");
      }
      redis.dropConnections();
      assertThatThrownBy(connected::ping).isInstanceOf(JedisConnectionException.class);
    }
    assertThat(linksAndElections(redis)).isEqualTo(before);
  }

  /// Leaves the clock frozen, so that the failovers and restarts that follow must work without it.
  private static void freezeAndShortenTtls(Rediscover redis) {
    redis.clock().freeze();
    // These hash tags belong to three different primaries.
    List<String> tags = List.of("{a}", "{b}", "{c}");
    for (String tag : tags) {
      on(
          redis.primary(tag),
          jedis -> {
            jedis.set(tag + "due", "value", setParams().ex(60));
            jedis.hset(tag, "field", "value");
            jedis.hexpire(tag, 100, "field");
            return jedis.expire(tag, 200);
          });
    }

    redis.shortenTtls(Duration.ofSeconds(60));

    for (String tag : tags) {
      RediscoverNode primary = redis.primary(tag);
      List<Long> fieldTtls = on(primary, jedis -> jedis.hpttl(tag, "field"));
      assertThat(fieldTtls).containsExactly(40_000L);
      assertThat((long) on(primary, jedis -> jedis.pttl(tag))).isEqualTo(140_000);
    }
    redis.awaitReady();
    for (RediscoverNode node : redis.nodes()) {
      // The average is measured from the next millisecond.
      Poll.until("the new TTLs", () -> info(node, "keyspace").contains("avg_ttl=139999"));
    }
    redis.shortenTtls(Duration.ofSeconds(40));
    for (RediscoverNode node : redis.nodes()) {
      Poll.until(
          "the empty hashes to be deleted",
          () -> !keyCounts(node).matches("(?s).*expires=[1-9].*"));
    }
  }

  /// The counters that a resynchronization, a failover or an election would change.
  private static List<List<String>> linksAndElections(Rediscover redis) {
    return redis.nodes().stream()
        .map(node -> info(node, "all").lines())
        .map(lines ->
            lines
                .filter(line -> line.matches("(role|sync_\\w+|raft_term|master_link_status):.*"))
                .toList())
        .toList();
  }

  private static void assertFailsOverAndRejoins(Rediscover redis) {
    RediscoverNode old = redis.primary(KEY);
    set(redis, "before the failover");

    old.partition();
    redis.awaitReady();

    assertThat(redis.primary(KEY)).isNotSameAs(old);
    assertThat(get(redis.primary(KEY))).isEqualTo("before the failover");
    set(redis, "after the failover");
    old.heal();
    redis.awaitReady();
    assertThat(redis.replicas()).contains(old);
    assertThat(keyCounts(old)).isEqualTo(keyCounts(redis.primary(KEY)));

    old.stop();
    on(redis.primary(KEY), jedis -> jedis.set("{tag}missed", "value"));
    old.restart();
    redis.awaitReady();
    Poll.until("the missed write", () -> keyCounts(old).equals(keyCounts(redis.primary(KEY))));
  }

  private static void assertResetDiscardsDataAndFaults(Rediscover redis) {
    redis.primary(KEY).partition();

    redis.reset();

    assertThat(redis.nodes()).allMatch(RediscoverNode::isRunning);
    assertThat(redis.nodes()).allSatisfy(node -> assertThat(keyCounts(node)).doesNotContain("db0"));
    set(redis, "after the reset");
    assertThat(get(redis.primary(KEY))).isEqualTo("after the reset");
  }

  private static String info(RediscoverNode node, String section) {
    return on(node, jedis -> jedis.info(section));
  }

  private static String keyCounts(RediscoverNode node) {
    return info(node, "keyspace").replaceAll("avg_ttl=\\d+", "");
  }

  private static void set(Rediscover redis, String value) {
    on(redis.primary(KEY), jedis -> jedis.set(KEY, value));
    redis.awaitReady();
  }

  private static String get(RediscoverNode node) {
    return on(node, jedis -> jedis.get(KEY));
  }

  private static <T> T on(RediscoverNode node, Function<Jedis, T> command) {
    try (var jedis = new Jedis(node.uri(), TIMEOUT_MILLIS)) {
      return command.apply(jedis);
    }
  }
}
