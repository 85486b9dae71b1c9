package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.LinkProxy.State.CLOSED;
import static dev.rediscover.project.harness.LinkProxy.State.STALLED;
import static dev.rediscover.project.harness.RaftCluster.TRYAGAIN;
import static dev.rediscover.project.harness.RaftCluster.silence;
import static dev.rediscover.project.harness.RaftCluster.without;
import static dev.rediscover.project.harness.RaftWorkload.Role.READER;
import static dev.rediscover.project.harness.RaftWorkload.Role.WRITER;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.LinkProxy;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.RaftNetwork;
import dev.rediscover.project.harness.RaftWorkload;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// Stage p8.5. Network partitions, and then all faults of the week under one workload.
@Exercise("p8.5")
class PartitionStageTest extends Stage {
  private RaftCluster cluster;
  private RaftNetwork network;
  private RaftWorkload workload;
  private List<StageServer> members;

  /// Starts the three members, and returns their leader.
  private StageServer startGroup() {
    cluster = RaftCluster.ofStageWithRoutes(run, "p8.5", "--raft-snapshot-every", "20");
    network = cluster.openNetwork();
    members = RaftCluster.start(cluster.founders());
    rule("the nodes elect a leader through the proxies, and reconnect when a connection closes");
    StageServer leader = cluster.awaitWritable(members);
    cluster.awaitSameSize(members);
    rule("a node connects to another through the proxy that --raft-routes lists for its address");
    require(network.hasCarriedTrafficOf(leader), "traffic through the proxies", "none");
    return leader;
  }

  @Test
  void isolatedFollower_fallsBehindAndCatchesUp() {
    StageServer leader = startGroup();
    StageServer follower = followerOf(leader);
    long size = cluster.awaitSameSize(members);
    String key = random.word();
    network.isolate(follower, CLOSED);
    rule("the majority keeps committing");
    cluster.expect(leader, OK, "SET", key, "x");
    expectCutOff(follower, size, key, "x");
    network.heal();
    rule("after the partition heals, the nodes reconnect and the follower catches up");
    cluster.connect(follower).eventually(integer(size + 1), "DBSIZE");
  }

  @Test
  void isolatedLeader_isReplacedAndServesNoStaleRead() {
    StageServer first = startGroup();
    String key = random.word();
    String counter = random.word();
    cluster.expect(first, OK, "SET", key, "old");
    long size = cluster.awaitSameSize(members);
    StageServer leader =
        cluster.cutOffLeader(members, node -> network.isolate(node, STALLED), network::heal);
    StageClient writer = cluster.connect(leader);
    writer.send("INCR", counter);
    rule("the majority replaces a leader whose messages, all sent through the proxies, are lost");
    StageServer successor = cluster.awaitLeader(without(members, leader));
    cluster.expect(successor, OK, "SET", key, "new");
    cluster.expect(successor, OK, "SET", random.word(), "x");
    StageClient reader = expectCutOff(leader, size, key, "new");
    network.heal();
    rule("after the partition heals, the old leader follows the new one");
    cluster.expect(leader, bulk("new"), "GET", key);
    rule("a client whose entry was overwritten does not get the result of another entry");
    cluster.receiveIfAny(reader, bulk("new").or(TRYAGAIN));
    if (cluster
        .receiveIfAny(writer, integer(1).or(TRYAGAIN))
        .filter(r -> !r.isError())
        .isPresent()) {
      cluster.expect(successor, bulk(1), "GET", counter);
    }
    rule("the old leader's delayed messages are rejected, so all nodes apply the same entries");
    cluster.awaitWritable(members);
    cluster.awaitSameSize(members);
  }

  @Test
  void addedMember_isReachedThroughItsRoute() {
    StageServer leader = startGroup();
    StageServer added = cluster.node(4).start();
    rule("--raft-routes also applies to a member that RAFT.ADD introduces");
    cluster.add(leader, added);
    cluster.expect(leader, OK, "SET", random.word(), "x");
    long size = cluster.awaitSameSize(cluster.running());
    network.isolate(added, CLOSED);
    cluster.expect(leader, OK, "SET", random.word(), "x");
    StageClient client = added.connect();
    require(
        !RaftCluster.happens(() -> !integer(size).accepts().test(client.call("DBSIZE"))),
        "no new key on " + added.name() + " while its proxies are closed",
        "a key that bypassed them");
    added.kill();
    rule("a majority of the members can change the configuration");
    cluster.remove(leader, added);
    cluster.emptyDirectory(added);
  }

  /// The node may still forward commands to another node's client port, so a current value passes.
  /// Returns the client whose GET may still be waiting.
  private StageClient expectCutOff(StageServer node, long size, String key, String value) {
    rule("a node that is cut off serves no stale read, even if it believes that it leads");
    StageClient client = cluster.connect(node);
    client.send("GET", key);
    cluster.receiveIfAny(client, bulk(value).or(TRYAGAIN));
    rule("a node that is cut off applies no new entries, because they pass through the proxies");
    node.connect().expect(integer(size), "DBSIZE");
    return client;
  }

  @Test
  void history_isLinearizableUnderAllFaults() {
    startGroup();
    workload = new RaftWorkload(cluster, random, List.of(READER, WRITER, WRITER));
    members.forEach(workload::attach);
    workload.awaitProgress(members);
    var faults =
        new ArrayList<Consumer<StageServer>>(
            List.of(
                leader -> isolate(leader, STALLED),
                leader -> isolate(leader, CLOSED),
                this::isolateFollowerThenLeader,
                this::cutOneLink,
                this::pauseFollowerThenLeader,
                this::killLeader,
                this::killAll,
                this::replaceMember));
    Collections.shuffle(faults, new Random(random.between(0, 1_000_000)));
    for (Consumer<StageServer> fault : faults) {
      fault.accept(cluster.awaitLeader(members));
      workload.awaitProgress(RaftCluster.start(members));
    }
    workload.finish(members);
  }

  private void isolate(StageServer node, LinkProxy.State cut) {
    network.isolate(node, cut);
    workload.awaitProgress(without(members, node));
    network.heal();
  }

  /// The follower returns with a high term and an old log, just as its vote becomes necessary.
  private void isolateFollowerThenLeader(StageServer leader) {
    StageServer follower = followerOf(leader);
    network.isolate(follower, anyCut());
    workload.awaitProgress(without(members, follower));
    isolate(leader, anyCut());
  }

  /// Without PreVote the two nodes may depose each other forever, so no progress is required.
  private void cutOneLink(StageServer leader) {
    network.separate(leader, followerOf(leader), anyCut());
    StageRun.pause(1500);
    network.heal();
  }

  private void pauseFollowerThenLeader(StageServer leader) {
    for (StageServer node : List.of(followerOf(leader), leader)) {
      RaftCluster.start(members);
      silence(node);
      workload.awaitProgress(without(members, node));
    }
  }

  private void killLeader(StageServer leader) {
    leader.kill();
    workload.awaitProgress(without(members, leader));
  }

  private void killAll(StageServer leader) {
    without(members, leader).forEach(StageServer::kill);
    leader.kill();
  }

  /// One member misses both changes, and may have to learn them from a snapshot.
  private void replaceMember(StageServer leader) {
    StageServer absent = followerOf(leader);
    List<StageServer> present = without(members, absent);
    StageServer removed = present.get(random.between(0, 1));
    StageServer staying = without(present, removed).getFirst();
    StageServer added = cluster.node(4).start();
    network.isolate(absent, anyCut());
    rule("a majority of the members can change the configuration under load");
    cluster.add(staying, added);
    workload.attach(added);
    workload.detach(removed);
    cluster.remove(staying, removed);
    removed.kill();
    members = List.of(absent, staying, added);
    workload.awaitProgress(without(members, absent));
    network.heal();
    awaitCaughtUp(absent);
  }

  /// Ratis votes only for members that it knows, so the next fault must wait for the node to learn
  /// the configuration. The writes that it acknowledges prove nothing, because it may forward them.
  private void awaitCaughtUp(StageServer node) {
    rule("a member that missed a change catches up after the partition heals");
    StageServer leader = cluster.awaitLeader(without(members, node));
    long size = cluster.awaitSameSize(List.of(leader));
    // The workload's DEL commands lower DBSIZE by less than this.
    int margin = 6;
    for (String key : random.words(2 * margin)) {
      cluster.expect(leader, OK, "SET", key, "x");
    }
    cluster.connect(node).eventually(integerBetween(size + margin, Long.MAX_VALUE), "DBSIZE");
  }

  private StageServer followerOf(StageServer leader) {
    return without(members, leader).get(random.between(0, 1));
  }

  private LinkProxy.State anyCut() {
    return random.between(0, 1) == 0 ? STALLED : CLOSED;
  }
}
