package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.RaftCluster.happens;
import static dev.rediscover.project.harness.RaftCluster.isLeader;
import static dev.rediscover.project.harness.RaftCluster.silence;
import static dev.rediscover.project.harness.RaftCluster.term;
import static dev.rediscover.project.harness.RaftCluster.without;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.RaftCluster;
import dev.rediscover.project.harness.Rounds;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p8.4. Replacing a member of a running group: n3 has failed for good, and n4 is new. The
/// checks share the group, which works because a membership change may be repeated. The last four
/// share a second group without frequent snapshots, which would repair a wrong configuration.
@Exercise("p8.4")
class MembershipStageTest extends Stage {
  /// How long a server may take to repeat a request once the group has a leader again.
  private static final long RETRY_MILLIS = 2000;

  /// Longer than the given host keeps a request.
  private static final Duration GIVE_UP = Duration.ofSeconds(8);

  private RaftCluster cluster;
  private StageServer added;
  private List<StageServer> survivors;

  private void createGroup() {
    cluster = RaftCluster.ofStage(run, "p8.4", "--raft-snapshot-every", "20");
    added = cluster.node(4);
    survivors = List.of(cluster.node(1), cluster.node(2));
  }

  private void startGroup() {
    createGroup();
    RaftCluster.start(List.of(cluster.node(1), cluster.node(2), added));
    rule("a majority of the nodes elects one leader and accepts writes");
    survivors.forEach(node -> cluster.expect(node, OK, "SET", random.word(), "x"));
  }

  private void replaceFailedMember() {
    startGroup();
    rule("RAFT.ADD and RAFT.REMOVE succeed, also when they are repeated");
    cluster.add(cluster.node(1), added);
    cluster.remove(cluster.node(1), cluster.node(3));
  }

  @Test
  void newNode_startsNoElection() {
    createGroup();
    StageClient client = RaftCluster.start(List.of(added)).getFirst().connect();
    rule("a node that waits to be added starts no election");
    require(!happens(() -> term(client) > 1), "a constant raft_term", "a term that keeps rising");
    // Its own vote and that of n1 would look like a majority of three.
    RaftCluster.start(List.of(cluster.node(1)));
    require(!happens(() -> isLeader(client)), "raft_role:follower in INFO", "raft_role:leader");
  }

  @Test
  void newNode_waitsToBeAdded() {
    startGroup();
    rule("a node that is not in --raft-peers waits, and receives no entries");
    StageClient client = added.connect();
    client.expect(PONG, "PING");
    client.expect(integer(0), "DBSIZE");
    String role = client.info("raft_role");
    require(!role.equals("leader"), "raft_role:follower in INFO", "raft_role:" + role);
  }

  @Test
  void addedMember_receivesAllDataAndRaisesTheMajority() {
    startGroup();
    StageServer leader = cluster.awaitLeader(survivors);
    StageServer follower = without(survivors, leader).getFirst();
    silence(follower);
    rule("RAFT.ADD replies +OK only once the new configuration is committed");
    cluster.expectNoResult(
        cluster.connect(leader), "RAFT.ADD", added.name(), RaftCluster.address(added));
    RaftCluster.start(survivors);
    rule("RAFT.ADD makes a node a member, and it receives all data");
    cluster.add(follower, added);
    cluster.awaitSameSize(cluster.running());
    rule("the new member accepts commands, and adding an existing member succeeds");
    cluster.expect(added, OK, "SET", random.word(), "x");
    cluster.add(added, added);
    rule("the new member votes, so two of the four members are not a majority");
    silence(added);
    survivors.forEach(node -> cluster.expectNoResult(cluster.connect(node), "DEL", random.word()));
    RaftCluster.start(List.of(added));
  }

  @Test
  void replacedMember_countsTowardTheMajority() {
    replaceFailedMember();
    cluster.remove(added, cluster.node(3));
    rule("after RAFT.REMOVE, a majority of the new configuration is enough to commit");
    cluster.node(1).kill();
    String key = random.word();
    cluster.expect(added, OK, "SET", key, "y");
    cluster.expect(cluster.node(2), bulk("y"), "GET", key);
  }

  @Test
  void configuration_survivesSnapshotsAndRestarts() {
    replaceFailedMember();
    StageClient client = cluster.connect(cluster.awaitLeader());
    String key = random.word();
    String value = random.bytes(4000);
    for (int i = 0; i < 60; i++) {
      cluster.expect(client, OK, "SET", key, value);
    }
    cluster.running().forEach(StageServer::kill);
    rule("a restarted node takes the configuration from its log or snapshot, not from its flags");
    for (StageServer node : RaftCluster.start(List.of(cluster.node(2), added))) {
      cluster.expect(node, bulk(value), "GET", key);
      cluster.expect(node, OK, "SET", random.word(), "x");
    }
  }

  @Test
  void removedLeader_isReplaced() {
    replaceFailedMember();
    StageServer leader = cluster.awaitWritable(cluster.running());
    List<StageServer> others = without(cluster.running(), leader);
    rule("the leader can be removed, and the remaining members elect another");
    cluster.remove(others.getFirst(), leader);
    leader.kill();
    cluster.awaitWritable(others);
    rule("one of two members is not a majority");
    others.getLast().kill();
    cluster.expectNoResult(cluster.connect(others.getFirst()), "SET", random.word(), "x");
  }

  @Test
  void uncommittedChange_blocksTheNextAndIsUndone() {
    startSecondGroup();
    StageServer leader = leaderWithoutFollowers();
    List<StageServer> followers = without(cluster.founders(), leader);
    rule("a change waits until the previous one is committed, so a leader cannot act alone");
    for (StageServer follower : followers) {
      cluster.expectNoResult(cluster.connect(leader), "RAFT.REMOVE", follower.name());
    }
    leader.kill();
    rule("the other two members elect a leader, which overwrites the uncommitted entries");
    write(RaftCluster.start(followers));
    leader.start();
    cluster.awaitSameSize(cluster.founders());
    rule("a node whose log loses a configuration returns to the previous one");
    expectPreviousConfiguration(followers.getFirst(), followers.getLast());
  }

  /// A restart may rebuild the configuration and so hide a wrong one, so this leader only pauses.
  @Test
  void overwrittenChange_isUndoneWithoutARestart() {
    startSecondGroup();
    // If the old leader is elected again, a wrong configuration looks like a completed request.
    Rounds.atMost(3).play(1, "the change took effect after all", this::overwriteChange);
  }

  /// Returns false if the change has taken effect, so that its undoing could not be checked.
  private boolean overwriteChange() {
    StageServer leader = leaderWithoutFollowers();
    StageServer removed = without(cluster.founders(), leader).getFirst();
    StageServer other = without(cluster.founders(), leader).getLast();
    rule("RAFT.REMOVE replies +OK only once the new configuration is committed");
    StageClient client = cluster.connect(leader);
    client.send("RAFT.REMOVE", removed.name());
    // A server that has given up on the request is unlikely to pass it to the next leader.
    cluster.receiveIfAny(client, RaftCluster.TRYAGAIN, GIVE_UP);
    silence(leader);
    rule("the other two members elect a leader, which overwrites the uncommitted entries");
    write(RaftCluster.start(List.of(removed, other)));
    RaftCluster.start(List.of(leader));
    cluster.expect(leader, OK, "SET", random.word(), "x");
    if (receivesWrites(removed, leader)) {
      rule("a running node whose log loses a configuration returns to the previous one");
      expectPreviousConfiguration(removed, other);
      return true;
    }
    run.note("the request has taken effect after all, which is allowed");
    rule("RAFT.ADD makes a node a member, and it receives all data");
    cluster.add(leader, removed);
    write(cluster.founders());
    return false;
  }

  /// Whether a node is still a member, after a pending request has had time to remove it.
  private boolean receivesWrites(StageServer node, StageServer through) {
    awaitClock(System.currentTimeMillis() + RETRY_MILLIS);
    cluster.expect(through, OK, "SET", random.word(), "x");
    long size = cluster.awaitSameSize(without(cluster.running(), node));
    StageClient client = cluster.connect(node);
    // If the node is the leader, it may have applied the write before the others.
    Expected caughtUp = integerBetween(size, Long.MAX_VALUE);
    return happens(() -> caughtUp.accepts().test(client.call("DBSIZE")));
  }

  /// Kills the followers of the second group, and returns their leader.
  private StageServer leaderWithoutFollowers() {
    StageServer leader =
        cluster.cutOffLeader(
            cluster.founders(),
            node -> without(cluster.founders(), node).forEach(StageServer::kill),
            () -> RaftCluster.start(cluster.founders()));
    // These writes put the configuration at an index that the next leaders do not reach.
    for (String key : random.words(30)) {
      cluster.connect(leader).send("DEL", key);
    }
    leader.connect().expect(PONG, "PING");
    return leader;
  }

  /// After the first write only the old leader can win, with the vote of the node that it removed.
  private void expectPreviousConfiguration(StageServer removed, StageServer other) {
    removed.kill();
    write(cluster.running());
    other.kill();
    removed.start();
    write(cluster.running());
  }

  @Test
  void removedId_canReturnWithoutData() {
    startSecondGroup();
    StageServer node = cluster.node(4).start();
    rule("RAFT.ADD makes a node a member, and it receives all data");
    cluster.add(cluster.node(1), node);
    write(cluster.running());
    rule("a removed ID can be added again with an empty directory, and receives all data");
    // A new leader remembers nothing of the node, so the round is repeated after an election.
    Rounds.atMost(3).play(1, "the leader changed", () -> addAgainWithoutData(node));
  }

  /// Returns whether the term stayed the same.
  private boolean addAgainWithoutData(StageServer node) {
    StageClient witness = cluster.node(1).connect();
    long term = term(witness);
    node.kill();
    cluster.remove(cluster.node(1), node);
    cluster.emptyDirectory(node);
    cluster.add(cluster.node(1), node.start());
    cluster.awaitSameSize(cluster.running());
    return term(witness) == term;
  }

  @Test
  void memberThatMissedChanges_followsAnUnknownLeader() {
    startSecondGroup();
    rule("a majority of the members can change the configuration");
    StageServer absent = cluster.node(3);
    absent.kill();
    List<StageServer> newcomers = RaftCluster.start(List.of(cluster.node(5), cluster.node(6)));
    newcomers.forEach(node -> cluster.add(cluster.node(1), node));
    write(cluster.running());
    // n1 goes last, because a library's client may know only the nodes in --raft-peers.
    for (StageServer node : cluster.running().reversed()) {
      if (!newcomers.contains(node)) {
        cluster.remove(newcomers.getFirst(), node);
        node.kill();
      }
    }
    rule("a member that missed a change follows a leader that is not in its configuration");
    absent.start();
    cluster.awaitSameSize(cluster.running());
  }

  private void startSecondGroup() {
    cluster = RaftCluster.ofStage(run, "p8.4, second group");
    RaftCluster.start(cluster.founders());
    rule("a majority of the nodes elects one leader and accepts writes");
    write(cluster.running());
  }

  /// Sets a new key, and waits until all the nodes have applied it.
  private void write(List<StageServer> nodes) {
    StageServer leader = cluster.awaitLeader(nodes);
    cluster.expect(leader, OK, "SET", random.word(), "x");
    cluster.awaitSameSize(nodes);
  }
}
