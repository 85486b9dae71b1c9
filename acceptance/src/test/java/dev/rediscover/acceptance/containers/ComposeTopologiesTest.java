package dev.rediscover.acceptance.containers;

import static dev.rediscover.acceptance.containers.ContainerNetwork.address;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Runs each compose file, and changes the IP addresses of its members. This class takes the
/// longest and often waits, so it starts first.
@Order(1)
class ComposeTopologiesTest {
  private static final List<String> NODES =
      List.of("node-1", "node-2", "node-3", "node-4", "node-5", "node-6");
  private static final List<String> MEMBERS = List.of("raft-1", "raft-2", "raft-3");

  /// One key for each third of the hash slots.
  private static final List<String> KEYS = List.of("b", "c", "a");

  /// Starts the services on consecutive addresses, each shifted to that of a later service.
  private static void up(ComposeProject project, List<String> services, int shift)
      throws IOException {
    for (int i = 0; i < services.size(); i++) {
      project.network.register(services.get(i), address(10 + (i + shift) % services.size()));
    }
    for (int i = 0; i < services.size(); i++) {
      project.start(services.get(i), 10 + (i + shift) % services.size());
    }
  }

  @Test
  void singleNode_keepsItsDataInTheVolume() throws IOException {
    try (var project = new ComposeProject("single.yaml")) {
      project.upAndWait(10);
      assertThat(project.ask("rediscover", "SET k kept")).isEqualTo("OK");
      project.down(List.of("rediscover"));
      project.up("rediscover", 11).awaitReady();
      assertThat(project.ask("rediscover", "GET k")).isEqualTo("kept");
    }
  }

  @Test
  void replicas_waitForThePrimarysName_andFollowItToANewAddress() throws IOException {
    try (var project = new ComposeProject("replication.yaml")) {
      List<String> replicas = List.of("replica-1", "replica-2");
      up(project, replicas, 0);
      project.container("replica-1").running().awaitOutput("cannot resolve primary");
      project.assertLiveButNotHealthy("replica-1");
      project.upAndWait(18);
      for (String replica : replicas) {
        assertThat(project.ask(replica, "INFO replication")).contains("master_link_status:up");
      }
      assertThat(project.ask("primary", "SET k before")).isEqualTo("OK");
      replicas.forEach(replica -> project.awaitReply(replica, "GET k", "before"));

      project.down(List.of("primary"));
      project.up("primary", 21).awaitReady();
      assertThat(project.ask("primary", "APPEND k -after")).isEqualTo("12");
      replicas.forEach(replica -> project.awaitReply(replica, "GET k", "before-after"));
    }
  }

  @Test
  void cluster_formsItself_andSurvivesNewAddressesForOneNodeAndForAll() throws IOException {
    try (var project = new ComposeProject("cluster.yaml")) {
      project.up("node-1", 10);
      project.assertLiveButNotHealthy("node-1");
      project.upAndWait(10);
      for (String key : KEYS) {
        assertThat(project.ask("node-1", "SET " + key + " value-of-" + key)).isEqualTo("OK");
      }
      awaitWholeCluster(project);

      project.down(List.of("node-2"));
      project.up("node-2", 20);
      awaitWholeCluster(project);

      project.down(NODES);
      Container creation = project.up("create-cluster", 30);
      up(project, NODES, 1);
      creation.running().awaitExit().successfulOutput();
      awaitWholeCluster(project);
      String view = project.ask("node-1", "CLUSTER NODES");
      for (int i = 0; i < NODES.size(); i++) {
        assertThat(view).contains(address(10 + (i + 1) % 6) + ":6379@16379," + NODES.get(i));
      }
      assertThat(view.lines().filter(line -> line.contains("slave"))).hasSize(3);
    }
  }

  /// Every node is ready, sees no failure, holds the one key of its shard, and can read all keys.
  private static void awaitWholeCluster(ComposeProject project) {
    for (String node : NODES) {
      project.container(node).awaitReady();
      project.network.await(
          node + " to reach all nodes",
          () -> !project.ask(node, "CLUSTER NODES").matches("(?s).*(fail|noaddr|disconnected).*"));
      project.network.await(
          node + " to hold one key", () -> project.ask(node, "DBSIZE").equals("1"));
      KEYS.forEach(key -> project.awaitReply(node, "GET " + key, "value-of-" + key));
    }
  }

  @Test
  void raftGroup_isMonitored_andSurvivesNewAddresses() throws IOException {
    Prerequisites.program("promtool");
    try (var project = new ComposeProject("raft.yaml")) {
      project.up("prometheus", 30);
      project.up("raft-1", 10);
      project.assertLiveButNotHealthy("raft-1");
      project.up("raft-2", 11);
      project.start("raft-3", 12).running().awaitOutput("Waiting up to .* for raft-3");
      project.network.register("raft-3", address(12));
      writeThroughEveryMember(project, "first");
      assertMonitored(project);

      // A live change leaves the leader with a connection that is silent but not closed.
      boolean firstLeads = project.ask("raft-1", "INFO raft").contains("raft_role:leader");
      String follower = firstLeads ? "raft-2" : "raft-1";
      project.container(follower).changeAddress(address(20));
      project.network.register(follower, address(20));
      project.container(follower).running().awaitOutput("host name has a new address");
      writeThroughEveryMember(project, "second");

      project.down(MEMBERS);
      up(project, MEMBERS, 1);
      writeThroughEveryMember(project, "third");
      for (String key : List.of("first", "second")) {
        project.awaitReply("raft-3", "GET " + key, "from-raft-3");
      }
      assertThat(project.container("raft-1").exec("cat", "/proc/1/maps").successfulOutput())
          .contains("/native/liborg_apache_ratis_thirdparty_netty_transport_native_epoll");
    }
  }

  private static void writeThroughEveryMember(ComposeProject project, String key) {
    for (String member : MEMBERS) {
      project.awaitReply(member, "SET " + key + " from-" + member, "OK");
      project.network.await(member + " to be healthy", () -> project.isHealthy(member));
    }
  }

  /// Prometheus scrapes all members, has every metric of the alerts, and fills every panel.
  private static void assertMonitored(ComposeProject project) throws IOException {
    List<String> metrics = Matches.of("(redis_\\w+)", monitoring("alerts.yml"));
    List<String> panels =
        children(JsonParser.parseString(monitoring("grafana/dashboard.json")), "panels")
            .flatMap(panel -> children(panel, "targets"))
            .map(target -> target.getAsJsonObject().get("expr").getAsString())
            .toList();
    assertThat(metrics).isNotEmpty();
    assertThat(panels).isNotEmpty();
    for (List<String> queries : List.of(List.of("sum(up) == 3"), metrics, panels)) {
      for (String query : queries) {
        project.network.await("data for " + query, () -> hasData(project, query));
      }
    }
  }

  private static String monitoring(String file) throws IOException {
    return Files.readString(Checkout.root().resolve("deploy/monitoring").resolve(file));
  }

  private static Stream<JsonElement> children(JsonElement parent, String name) {
    return parent.getAsJsonObject().getAsJsonArray(name).asList().stream();
  }

  private static boolean hasData(ComposeProject project, String query) {
    return project
        .network
        .client("promtool", "query", "instant", "http://" + address(30) + ":9090", query)
        .env("NO_PROXY", "*")
        .run()
        .output()
        .contains(" => ");
  }
}
