package dev.rediscover.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealCluster;
import dev.rediscover.resp.RespValue;
import dev.rediscover.sharding.Slots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/// What a program expects of the client, whoever the cluster is made of: three primaries with the password `secret`,
/// and a replica of each.
@Timeout(60)
@TestInstance(Lifecycle.PER_CLASS)
abstract class ClusterRules {
  static final String PASSWORD = "secret";
  private static final int KEYS = 1_000;

  /// Longer than a busy machine needs.
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private ClusterClient redis;

  RealCluster cluster;

  /// Starts one.
  abstract RealCluster start();

  ClientSettings settings() {
    String[] nodes = new String[cluster.size()];
    Arrays.setAll(nodes, node -> "127.0.0.1:" + cluster.port(node));
    return ClientSettings.of(nodes).password(PASSWORD).timeout(PATIENCE).replyTimeout(PATIENCE);
  }

  @BeforeAll
  @Timeout(60)
  void startAndConnect() {
    cluster = start();
    redis = ClusterClient.connect(settings());
  }

  @AfterAll
  void closeAndStop() {
    if (redis != null) {
      redis.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void pipeline_isSharedOutAmongTheNodes() {
    List<Request> requests = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      requests.add(Request.of("SET", "key:" + i, "" + i));
      requests.add(Request.of("INCR", "key:" + i));
    }
    List<Reply> replies = redis.callAll(requests);
    for (int i = 0; i < KEYS; i++) {
      assertThat(replies.get(2 * i).text()).isEqualTo("OK");
      assertThat(replies.get(2 * i + 1).number()).isEqualTo(i + 1);
      if (i % 50 == 0) {
        assertThat(redis.call("GET", "key:" + i).text()).isEqualTo("" + (i + 1));
      }
    }
    assertThat(redis.primaries()).hasSize(3);
    assertThat(redis.primaries())
        .allMatch(node -> redis.callOn(node, "DBSIZE").number() > KEYS / 4, "has some of the keys");
  }

  @Test
  void pipeline_ofLargeValues_doesNotBlockItself() {
    Slice large = Slice.of(new byte[3 << 20]);
    List<Request> requests = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      requests.add(Request.of(Slice.of("SET"), Slice.of("{large}" + i), large));
      requests.add(Request.of("GET", "{large}" + i));
    }
    List<Reply> replies = redis.callAll(requests);
    assertThat(replies.get(11).bytes()).hasSize(3 << 20);
    assertThat(redis.call("DEL", "{large}0", "{large}1", "{large}2").number()).isEqualTo(3);
  }

  @Test
  void replies_haveTheTypesOfProtocol3() {
    redis.call("DEL", "{types}hash", "{types}set", "{types}sorted");
    redis.call("HSET", "{types}hash", "a", "1", "b", "2");
    assertThat(redis.call("HGETALL", "{types}hash").value()).isInstanceOf(RespValue.Map.class);
    assertThat(redis.call("HGETALL", "{types}hash").texts()).containsExactly("a", "1", "b", "2");
    redis.call("SADD", "{types}set", "x");
    assertThat(redis.call("SMEMBERS", "{types}set").texts()).containsExactly("x");
    redis.call("ZADD", "{types}sorted", "1.5", "x");
    assertThat(redis.call("ZSCORE", "{types}sorted", "x").text()).isEqualTo("1.5");
    assertThat(redis.call("GET", "none").isNil()).isTrue();
    assertThat(redis.call("GET", "none").text()).isNull();
    byte[] bytes = {0, 13, 10, -1};
    redis.call(Request.of(Slice.of("SET"), Slice.of("bytes"), Slice.of(bytes)));
    assertThat(redis.call("GET", "bytes").bytes()).isEqualTo(bytes);
  }

  @Test
  void error_isThrownByItsOwnRequestOnly() {
    redis.call("SET", "text", "x");
    assertThatThrownBy(() -> redis.call("INCR", "text"))
        .isInstanceOf(ErrorReplyException.class)
        .hasMessageContaining("not an integer");
    List<Reply> replies =
        redis.callAll(List.of(Request.of("INCR", "text"), Request.of("GET", "text")));
    assertThat(replies.get(0).failure()).isInstanceOf(ErrorReplyException.class);
    assertThatThrownBy(replies.get(0)::number).isInstanceOf(ErrorReplyException.class);
    assertThat(replies.get(1).text()).isEqualTo("x");
    assertThatThrownBy(() -> redis.call("MSET", "a", "1", "b", "2"))
        .isInstanceOfSatisfying(
            ErrorReplyException.class, e -> assertThat(e.code()).isEqualTo("CROSSSLOT"));
  }

  @Test
  void key_isFoundWhereverItStands() {
    redis.call("SET", "{far}a", "1");
    assertThat(redis.call("OBJECT", "ENCODING", "{far}a").text()).isEqualTo("int");
    assertThat(redis.call("BITOP", "NOT", "{far}b", "{far}a").number()).isEqualTo(1);
    redis.call("ZADD", "{far}c", "1", "x");
    assertThat(redis.call("ZUNION", "1", "{far}c").texts()).containsExactly("x");
  }

  @Test
  void transaction_runsAsOne() {
    redis.call("SET", "{t}text", "x");
    redis.call("DEL", "{t}sum");
    List<Reply> replies =
        redis
            .call(
                Request.transaction(
                    Request.of("INCRBY", "{t}sum", "5"),
                    Request.of("INCR", "{t}text"),
                    Request.of("GET", "{t}sum")))
            .replies();
    assertThat(replies.get(0).number()).isEqualTo(5);
    assertThat(replies.get(1).failure()).isInstanceOf(ErrorReplyException.class);
    assertThat(replies.get(2).text()).isEqualTo("5");
    assertThatThrownBy(() ->
            redis.call(
                Request.transaction(
                    Request.of("INCR", "{t}sum"), Request.of("INCR", "{elsewhere}"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("tag");
    assertThat(redis.call("GET", "{t}sum").text()).isEqualTo("5");
  }

  @Test
  void commandsOfOneConnection_areRefused() {
    for (String command : List.of("MULTI", "SELECT", "subscribe", "WATCH")) {
      assertThatThrownBy(() -> redis.call(command, "1"))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(command);
    }
  }

  private void assertRefused(String... words) {
    assertThatThrownBy(() -> redis.call(words), String.join(" ", words))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(words[0], "callOn");
  }

  @Test
  void commandsOfOneNode_areRefused_andNothingIsSent() {
    for (String line :
        List.of("DBSIZE", "keys *", "SCAN 0", "SAVE", "PUBSUB CHANNELS", "DEBUG OBJECT k")) {
      assertRefused(line.split(" "));
    }
    Request write = Request.of("SET", "unsent", "1");
    Request flush = Request.of("FLUSHALL");
    assertThatThrownBy(() -> redis.callAll(List.of(write, flush))).hasMessageContaining("callOn");
    assertThatThrownBy(() -> redis.call(Request.transaction(write, flush)))
        .hasMessageContaining("callOn");
    assertThat(redis.call("MEMORY", "USAGE", "unsent").isNil()).isTrue();
    assertThat(redis.call("PING").text()).isEqualTo("PONG");
    assertThat(redis.call("CLUSTER", "KEYSLOT", "a").number()).isEqualTo(Slots.of(Slice.of("a")));
  }

  @Test
  void wait_isRefused_becauseAnotherConnectionMayHaveWritten() {
    NodeAddress node = redis.primaries().getFirst();
    assertThatThrownBy(() -> redis.callOn(node, "WAIT", "1", "1"))
        .hasMessageContaining("dedicated connection");
    assertThatThrownBy(() -> redis.call("WAITAOF", "0", "1", "1"))
        .hasMessageContaining("dedicated connection");
  }

  @Test
  void commandsThatTheServerMarksForAllNodes_areRefused() {
    List<RespValue> rows = new ArrayList<>(Shape.elements(redis.call("COMMAND").value()));
    List<String> marked = new ArrayList<>();
    while (!rows.isEmpty()) {
      List<RespValue> columns = Shape.elements(rows.removeLast());
      rows.addAll(Shape.elements(columns.get(9)));
      if (Shape.elements(columns.get(7)).stream()
          .anyMatch(tip -> Shape.text(tip).matches("request_policy:(all_.*|special)"))) {
        marked.add(Shape.text(columns.getFirst()));
      }
    }
    marked.removeAll(List.of("ping", "wait", "waitaof"));

    assertThat(marked).contains("dbsize", "script|load", "function|load");
    marked.forEach(name -> assertRefused(name.split("\\|")));
  }

  @Test
  void info_countsTheConnectionsOfTheBus() {
    NodeAddress node = redis.primaries().getFirst();
    String line = "cluster_connections:" + 2 * (cluster.size() - 1) + "\r";
    Poll.until(line, () -> redis.callOn(node, "INFO", "clients").text().contains(line));
  }

  @Test
  void blockingCommand_hasAllTheTimeThatThereIs() throws Exception {
    ClientSettings settings = settings().replyTimeout(Duration.ofSeconds(1));
    try (ClusterClient patient = ClusterClient.connect(settings);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<List<String>> popped =
          threads.submit(() -> patient.call("BLPOP", "queue", "10").texts());
      Thread.sleep(1_100);
      redis.call("RPUSH", "queue", "job");
      assertThat(popped.get()).containsExactly("queue", "job");
    }
  }

  @Test
  void lateReply_isNobodyElsesReply() {
    ClientSettings settings = settings().connections(1);
    try (ClusterClient hasty = ClusterClient.connect(settings)) {
      hasty.call("SET", "late", "right");
      assertThatThrownBy(
              () -> hasty.within(Duration.ofSeconds(1)).call("BLPOP", "{late}queue", "0"))
          .isInstanceOf(LostReplyException.class)
          .hasMessageContaining("a reply was lost, so the command may have run");
      // On the same connection, GET would wait behind BLPOP.
      assertThat(hasty.call("GET", "late").text()).isEqualTo("right");
    }
  }

  @Test
  void manyThreads_shareOneClient() throws Exception {
    Map<String, Long> last = new ConcurrentHashMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int thread = 0; thread < 50; thread++) {
        threads.submit(() -> {
          for (int i = 0; i < 40; i++) {
            last.merge("count:" + i, redis.call("INCR", "count:" + i).number(), Math::max);
          }
        });
      }
    }
    assertThat(new TreeSet<>(last.values())).containsExactly(50L);
  }

  @Test
  void slotOnItsWay_losesNothing() throws Exception {
    Reply slots = redis.callOn(redis.primaries().getFirst(), "CLUSTER", "SLOTS");
    SlotMap map = SlotMap.read(slots.value(), redis.primaries().getFirst());
    NodeAddress source = map.shard(Slots.of(Slice.of("{moved}"))).primary();
    NodeAddress target =
        redis.primaries().stream().filter(node -> !node.equals(source)).findFirst().orElseThrow();
    String sourceId = redis.callOn(source, "CLUSTER", "MYID").text();
    String targetId = redis.callOn(target, "CLUSTER", "MYID").text();
    String slot = "" + Slots.of(Slice.of("{moved}"));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Long> written =
          threads.submit(() -> {
            long sum = 0;
            for (int i = 0; i < 2_000; i++) {
              sum = redis.call("INCR", "{moved}" + i % 10).number();
            }
            return sum;
          });
      redis.callOn(target, "CLUSTER", "SETSLOT", slot, "IMPORTING", sourceId);
      redis.callOn(source, "CLUSTER", "SETSLOT", slot, "MIGRATING", targetId);
      List<String> keys;
      do {
        keys = redis.callOn(source, "CLUSTER", "GETKEYSINSLOT", slot, "3").texts();
        for (String key : keys) {
          redis.callOn(
              source,
              "MIGRATE",
              target.host(),
              "" + target.port(),
              key,
              "0",
              "1000",
              "AUTH",
              PASSWORD);
        }
      } while (!keys.isEmpty());
      redis.callOn(target, "CLUSTER", "SETSLOT", slot, "NODE", targetId);
      redis.callOn(source, "CLUSTER", "SETSLOT", slot, "NODE", targetId);
      assertThat(written.get()).isEqualTo(200);
    }
    assertThat(redis.call("GET", "{moved}0").text()).isEqualTo("200");
  }

  /// The replicas that the cluster tells of. Redis does so once they have got a write, and everybody has heard of that.
  private List<NodeAddress> replicas() {
    for (int i = 0; i < 100; i++) {
      redis.call("SET", "key:" + i, "1");
    }
    Poll.until("the slot map lists every node", () -> slotMap().nodes().size() == cluster.size());
    SlotMap map = slotMap();
    return map.nodes().stream().filter(each -> !map.primaries().contains(each)).toList();
  }

  private SlotMap slotMap() {
    NodeAddress node = redis.primaries().getFirst();
    return SlotMap.read(redis.callOn(node, "CLUSTER", "SLOTS").value(), node);
  }

  @Test
  void reads_goToReplicas_ifAllowed() throws InterruptedException {
    List<NodeAddress> replicas = replicas();
    try (ClusterClient reader = ClusterClient.connect(settings().readFromReplicas())) {
      long before = replicas.stream().mapToLong(this::reads).sum();
      for (int i = 0; i < 300; i++) {
        reader.call("GET", "key:" + i);
      }
      assertThat(replicas.stream().mapToLong(this::reads).sum()).isGreaterThan(before + 200);
    }
  }

  /// How many GETs a node has served.
  private long reads(NodeAddress node) {
    String calls = redis.callOn(node, "INFO", "commandstats").text();
    return calls.contains("cmdstat_get:")
        ? Long.parseLong(calls.split("cmdstat_get:calls=")[1].split(",")[0])
        : 0;
  }

  @Test
  void deadPrimary_isReplaced_andItsKeysAreServedAgain() {
    cluster.kill(0);
    List<Request> writes =
        IntStream.range(0, 100).mapToObj(i -> Request.of("SET", "again:" + i, "x")).toList();
    assertThat(redis.callAll(writes)).allMatch(reply -> reply.text().equals("OK"));
    cluster.start(0);
  }

  @Test
  void wrongPassword_isToldAtOnce() {
    assertThatThrownBy(() -> ClusterClient.connect(settings().password("wrong")))
        .isInstanceOf(ErrorReplyException.class)
        .hasMessageContaining("WRONGPASS");
    assertThat(settings().toString()).doesNotContain(PASSWORD);
  }
}
