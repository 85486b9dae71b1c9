package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.RaftCluster.TRYAGAIN;
import static dev.rediscover.project.harness.RaftCluster.silence;
import static dev.rediscover.project.harness.RaftCluster.without;
import static dev.rediscover.project.harness.RaftWorkload.Role.COUNTER;
import static dev.rediscover.project.harness.RaftWorkload.Role.READER;
import static dev.rediscover.project.harness.RaftWorkload.Role.WRITER;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.RaftWorkload;
import dev.rediscover.project.harness.ServerReply;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Stage p8.2. Linearizable reads and writes while the leader fails.
@Exercise("p8.2")
class LinearizabilityStageTest extends Stage {
  private RaftCluster cluster;
  private List<StageServer> nodes;

  /// Starts the three members, and returns their leader.
  private StageServer startGroup() {
    cluster = RaftCluster.ofStage(run, "p8.2");
    nodes = RaftCluster.start(cluster.founders());
    rule("a majority of the nodes elects one leader and accepts writes");
    return cluster.awaitWritable(nodes);
  }

  @Test
  void reads_seeEveryEarlierWrite() {
    startGroup();
    List<StageClient> clients = nodes.stream().map(cluster::connect).toList();
    rule("GET on any node returns the value of the last acknowledged write");
    for (String key : random.words(20)) {
      cluster.expect(clients.get(random.between(0, 2)), OK, "SET", key, "x");
      cluster.expect(clients.get(random.between(0, 2)), bulk("x"), "GET", key);
    }
    rule("pipelined commands take effect in the order in which they were sent");
    for (StageClient client : clients) {
      run.await("a pipeline without TRYAGAIN", cluster.limit(), () -> tryPipeline(client));
    }
  }

  private String tryPipeline(StageClient client) {
    String key = random.word();
    List<String> get = List.of("GET", key);
    client.sendAll(List.of(get, List.of("SET", key, "7"), get, List.of("INCR", key), get));
    ServerReply unknown = null;
    for (Expected expected : List.of(NIL, OK, bulk(7), integer(8), bulk(8))) {
      ServerReply reply =
          client.receive(
              unknown == null ? expected.or(TRYAGAIN) : Expected.matching("a reply", _ -> true));
      unknown = reply.isError() ? reply : unknown;
    }
    return unknown == null ? null : unknown.toString();
  }

  @Test
  void history_isLinearizableWhileTheLeaderIsKilled() {
    startGroup();
    RaftWorkload workload = startWorkload(List.of(READER, WRITER, WRITER));
    StageServer leader = cluster.awaitLeader();
    leader.kill();
    workload.awaitProgress(without(nodes, leader));
    workload.awaitProgress(RaftCluster.start(nodes));
    workload.finish(nodes);
  }

  @Test
  void writesInFlight_areAppliedAtMostOnce() {
    startGroup();
    RaftWorkload workload = startWorkload(Collections.nCopies(5, COUNTER));
    // A server may retry when a connection closes, and also when a reply is overdue.
    for (int round = 0; round < 3; round++) {
      StageServer leader = cluster.awaitLeader();
      if (round == 0) {
        leader.kill();
      } else {
        silence(leader);
      }
      workload.awaitProgress(without(nodes, leader));
      workload.awaitProgress(RaftCluster.start(nodes));
    }
    workload.finish(nodes);
  }

  @Test
  void writeThatTimesOut_isAppliedAtMostOnce() {
    startGroup();
    String key = random.word();
    StageServer leader = stopFollowers(StageServer::kill);
    StageClient client = cluster.connect(leader);
    rule("a write that waits long for a majority is applied at most once");
    client.send("INCR", key);
    boolean isAnswered = client.tryReceive(Duration.ofSeconds(6)).isPresent();
    rule("a write that waits long, or outlasts its leader's term, is applied at most once");
    String recent = random.word();
    StageClient other = cluster.connect(leader);
    other.send("INCR", recent);
    other.tryReceive(Duration.ofMillis(200));
    // With only one other node, the longer log of the old leader wins any election.
    restartInALaterTerm(without(nodes, leader).getFirst(), leader);
    cluster.expect(leader, OK, "SET", random.word(), "x");
    if (!isAnswered) {
      cluster.receiveIfAny(client, integer(1).or(TRYAGAIN));
    }
    cluster.expect(leader, NIL.or(bulk(1)), "GET", key);
    cluster.expect(leader, NIL.or(bulk(1)), "GET", recent);
  }

  /// Pauses the leader until the restarted follower has begun an election. The wait may also just
  /// end, because `raft_term` is optional, and PreVote keeps the term as it is.
  private void restartInALaterTerm(StageServer follower, StageServer leader) {
    if (StageServer.canPause()) {
      long term = RaftCluster.term(cluster.connect(leader));
      leader.pause();
      StageClient client = cluster.connect(follower.start());
      RaftCluster.happens(() -> RaftCluster.term(client) > term);
    }
    RaftCluster.start(List.of(follower, leader));
  }

  /// Stops both followers, and returns the leader.
  private StageServer stopFollowers(Consumer<StageServer> stop) {
    return cluster.cutOffLeader(
        nodes, leader -> without(nodes, leader).forEach(stop), () -> RaftCluster.start(nodes));
  }

  private RaftWorkload startWorkload(List<RaftWorkload.Role> roles) {
    var workload = new RaftWorkload(cluster, random, roles);
    nodes.forEach(workload::attach);
    workload.awaitProgress(nodes);
    return workload;
  }

  @Test
  void leaderWithoutAMajority_stopsServingReads() {
    StageServer first = startGroup();
    String key = random.word();
    cluster.expect(first, OK, "SET", key, "x");
    StageServer leader = stopFollowers(RaftCluster::silence);
    rule("a leader without a majority serves no read, because it may have been replaced");
    cluster.awaitNoReads(leader, key);
    RaftCluster.start(nodes);
  }

  @Test
  void resumedLeader_servesNoStaleRead() {
    StageServer leader = startGroup();
    String key = random.word();
    List<StageClient> readers = Stream.generate(() -> cluster.connect(leader)).limit(3).toList();
    cluster.expect(leader, OK, "SET", key, "old");
    readers.forEach(reader -> cluster.expect(reader, bulk("old"), "GET", key));
    leader.pause();
    rule("the other nodes replace a leader that is paused");
    cluster.expect(cluster.awaitLeader(), OK, "SET", key, "new");
    rule("a leader that was replaced during a pause does not answer from its old state");
    readers.forEach(reader -> reader.send("GET", key));
    leader.resume();
    readers.forEach(reader -> cluster.receiveIfAny(reader, bulk("new").or(TRYAGAIN)));
  }

  @Test
  void isolatedNode_servesNoRead() {
    StageServer leader = startGroup();
    StageServer follower = without(nodes, leader).getFirst();
    String key = random.word();
    rule("a follower returns the latest value");
    cluster.expect(leader, OK, "SET", key, "x");
    cluster.expect(follower, bulk("x"), "GET", key);
    rule("a node that cannot reach a majority serves no read, because its data may be stale");
    without(nodes, follower).forEach(StageServer::kill);
    // On a busy machine, this node may have become the leader and hold a lease.
    if (cluster.connect(follower).info("raft_role").equals("leader")) {
      cluster.awaitNoReads(follower, key);
    } else {
      cluster.expectNoResult(cluster.connect(follower), "GET", key);
    }
    follower.kill();
    rule("after a restart, GET waits until the state machine has all committed entries");
    for (StageServer node : RaftCluster.start(without(nodes, leader))) {
      cluster.expect(node, bulk("x"), "GET", key);
    }
  }
}
