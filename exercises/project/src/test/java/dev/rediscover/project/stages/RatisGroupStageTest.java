package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.RaftCluster.TRYAGAIN;
import static dev.rediscover.project.harness.RaftCluster.silence;
import static dev.rediscover.project.harness.RaftCluster.without;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.RaftCounter;
import dev.rediscover.project.harness.RestartedVoter;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Stage p8.1. A replicated state machine on three processes. GET may still read the local state,
/// so the checks read from a node only after it has applied a later write.
@Exercise("p8.1")
class RatisGroupStageTest extends Stage {
  @Test
  void loneNode_answersLocallyButDoesNotLead() {
    RaftCluster cluster = RaftCluster.ofStage(run, "p8.1");
    StageServer node = RaftCluster.start(List.of(cluster.node(1))).getFirst();
    rule("without a majority, no write is acknowledged");
    cluster.expectNoResult(cluster.connect(node), "DEL", random.word());
    rule("PING, INFO and DBSIZE are answered without a leader, and a node cannot lead alone");
    StageClient client = node.connect();
    client.expect(PONG, "PING");
    client.expect(integer(0), "DBSIZE");
    String role = client.info("raft_role");
    require(role.equals("follower"), "raft_role:follower in INFO", "raft_role:" + role);
  }

  @Test
  void termAndVote_surviveARestart() {
    rule("a restarted node keeps its term and its vote, so it never votes twice in a term");
    new RestartedVoter(RaftCluster.ofStage(run, "p8.1")).check();
  }

  @Test
  void writesOnAnyNode_reachEveryNode() {
    RaftCluster cluster = group();
    rule("the nodes elect one leader");
    cluster.awaitLeader();
    rule("any node accepts a write, and every node applies it");
    List<StageClient> clients = cluster.founders().stream().map(cluster::connect).toList();
    List<String> keys = random.words(random.between(8, 12));
    String binary = "\377\0\r\n " + random.bytes(1000);
    for (int i = 0; i < keys.size(); i++) {
      cluster.expect(clients.get(i % 3), OK, "SET", keys.get(i), binary + i);
    }
    rule("the reply to a write is the result of applying it, which may be an error");
    var counter = new RaftCounter(cluster, random.word());
    for (int i = 0; i < 3; i++) {
      StageClient client = clients.get(i);
      cluster.expect(client, error("ERR"), "INCR", keys.getFirst());
      cluster.expect(client, error("ERR"), "SET", keys.getFirst());
      counter.increment(client, 2);
      Object[] delete = {"DEL", keys.get(2 * i + 1), random.word(), keys.get(2 * i + 2)};
      if (client.expect(integer(2).or(TRYAGAIN), delete).isError()) {
        cluster.expect(client, integerBetween(0, 2), delete);
      }
    }
    rule("every node applies the same entries, and values are binary-safe");
    for (StageClient client : clients) {
      client.eventually(integer(keys.size() - 5), "DBSIZE");
      client.eventually(bulk(binary + 0), "GET", keys.getFirst());
    }
    Map<String, String> boundaries = BoundaryValues.byKey(random.word());
    boundaries.forEach((key, value) -> cluster.expect(clients.getFirst(), OK, "SET", key, value));
    boundaries.forEach((key, value) -> clients.getLast().eventually(bulk(value), "GET", key));
    rule("INFO has raft_role:follower on the nodes that do not lead");
    run.await(
        "one leader and two followers",
        cluster.limit(),
        () -> {
          var roles = clients.stream().map(client -> client.info("raft_role")).sorted().toList();
          return roles.equals(List.of("follower", "follower", "leader")) ? null : roles.toString();
        });
  }

  @Test
  void leaderWithSilentFollowers_commitsNothing() {
    RaftCluster cluster = group();
    awaitWritable(cluster, cluster.founders());
    long size = cluster.awaitSameSize(cluster.founders());
    StageServer leader =
        cluster.cutOffLeader(
            cluster.founders(),
            node -> without(cluster.founders(), node).forEach(RaftCluster::silence),
            () -> RaftCluster.start(cluster.founders()));
    rule("a write is acknowledged only after a majority has stored it, not just the leader");
    cluster.expectNoResult(cluster.connect(leader), "SET", random.word(), "x");
    rule("a write is applied only after it is committed, and DBSIZE is answered meanwhile");
    leader.connect().expect(integer(size), "DBSIZE");
    awaitWritable(cluster, RaftCluster.start(cluster.founders()));
  }

  @Test
  void writes_needAMajorityAndSurviveARestart() {
    RaftCluster cluster = group();
    String key = random.word();
    String value = random.bytes(100);
    var counter = new RaftCounter(cluster, random.word());
    StageServer leader = awaitWritable(cluster, cluster.founders());
    StageClient client = cluster.connect(leader);
    counter.increment(client, random.between(3, 9));
    cluster.expect(client, OK, "SET", key, value);
    rule("without a majority, no write is acknowledged");
    List<StageServer> followers = without(cluster.founders(), leader);
    followers.forEach(StageServer::kill);
    cluster.expectNoResult(client, "SET", random.word(), "x");
    leader.kill();
    restartWithWaitingClient(cluster, followers, key);
    rule("any two nodes recover all acknowledged writes from their directories, each once");
    for (StageServer node : followers) {
      cluster.connect(node).eventually(bulk(value), "GET", key);
      counter.expectValue(node);
    }
    rule("a node that returns catches up, and discards entries that were never committed");
    awaitCurrent(cluster, followers);
    // The next leader starts beyond the conflicting entry, and has to search backward for it.
    cluster.awaitLeader().kill();
    leader.start();
    awaitCurrent(cluster, cluster.running());
    cluster.awaitSameSize(cluster.running());
  }

  /// The command arrives before the node has a majority, and so before it replays its log.
  private void restartWithWaitingClient(RaftCluster cluster, List<StageServer> nodes, String key) {
    silence(nodes.getLast().start());
    StageClient client = cluster.connect(nodes.getFirst().start());
    client.send("INCR", key);
    awaitWritable(cluster, RaftCluster.start(nodes));
    rule("a client never gets the result of an entry from before its node restarted");
    cluster.receiveIfAny(client, error("ERR").or(TRYAGAIN));
  }

  @Test
  void nodeThatMissedAWrite_cannotWinAnElection() {
    RaftCluster cluster = group();
    StageServer leader = awaitWritable(cluster, cluster.founders());
    StageServer stale = without(cluster.founders(), leader).get(random.between(0, 1));
    stale.kill();
    // The node that has the write can win by luck, so there are two elections.
    for (int round = 0; round < 2; round++) {
      List<StageServer> current = cluster.running();
      String key = random.word();
      cluster.expect(awaitWritable(cluster, current), OK, "SET", key, "x");
      current.forEach(StageServer::kill);
      rule("without a majority, no write is acknowledged");
      cluster.expectNoResult(cluster.connect(stale.start()), "DEL", random.word());
      rule("no write is lost, because a node refuses its vote to a candidate with an older log");
      current.getFirst().start();
      awaitCurrent(cluster, cluster.running());
      cluster.running().forEach(node -> cluster.expect(node, bulk("x"), "GET", key));
      stale = current.getLast();
    }
  }

  @Test
  void emptiedDirectories_leaveNoData() {
    RaftCluster cluster = RaftCluster.ofStage(run, "p8.1");
    List<StageServer> nodes = cluster.running().size() < 2 ? cluster.founders() : cluster.running();
    String key = random.word();
    cluster.expect(awaitWritable(cluster, RaftCluster.start(nodes)), OK, "SET", key, "x");
    nodes.forEach(StageServer::kill);
    cluster.founders().forEach(cluster::emptyDirectory);
    rule("all Raft data is under --dir, so nodes with empty directories start with no keys");
    awaitCurrent(cluster, RaftCluster.start(nodes));
    nodes.forEach(node -> cluster.expect(node, NIL, "GET", key));
  }

  private RaftCluster group() {
    RaftCluster cluster = RaftCluster.ofStage(run, "p8.1");
    RaftCluster.start(cluster.founders());
    return cluster;
  }

  private StageServer awaitWritable(RaftCluster cluster, List<StageServer> nodes) {
    rule("a majority of the nodes elects one leader and accepts writes");
    return cluster.awaitWritable(nodes);
  }

  /// Sets a new key and waits until the nodes have applied it, and with it all earlier writes.
  private void awaitCurrent(RaftCluster cluster, List<StageServer> nodes) {
    String marker = random.word();
    cluster.expect(cluster.awaitLeader(nodes), OK, "SET", marker, "x");
    for (StageServer node : nodes) {
      run.await(
          node.name() + " applies SET " + marker,
          cluster.limit(),
          () ->
              cluster.expect(node, bulk("x").or(NIL), "GET", marker).text() == null ? "nil" : null);
    }
  }
}
