package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/// Injects faults into a Raft group while a workload runs. (Jepsen calls this part of a test the
/// nemesis.) A fault lasts until a random number of writes has been acknowledged. The next one does
/// not wait for a restarted member, so faults also hit members that are still recovering.
///
/// Thread: one.
final class RaftNemesis {
  private static final Duration STALL = Duration.ofSeconds(2);
  private static final String LARGE = "x".repeat(100_000);

  private final RaftProcessGroup group;
  private final Disks disks;
  private final List<Duration> failovers = new ArrayList<>();
  private SplittableRandom random;
  private MixedWorkload workload;

  RaftNemesis(RaftProcessGroup group, Disks disks) {
    this.group = group;
    this.disks = disks;
  }

  /// For each killed leader, the time until another member acknowledged a write.
  List<Duration> failovers() {
    return failovers;
  }

  /// Injects one fault and heals it.
  void inject(RaftFault fault, long seed, MixedWorkload running) throws IOException {
    random = new SplittableRandom(seed);
    workload = running;
    int leader = group.leader();
    int follower = pick(group.membersExcept(leader));
    switch (fault) {
      case LEADER_KILLED -> killLeader(leader);
      case LEADER_STOPPED -> {
        group.stop(leader);
        hold();
        group.start(leader);
      }
      case LEADER_FROZEN -> {
        freeze(leader);
        sometimesTransferTo(leader);
      }
      case LEADER_CUT_OFF -> {
        partition(leader);
        sometimesTransferTo(leader);
      }
      case DEPOSED_LEADER_RESTARTED -> {
        partition(leader);
        transferTo(leader);
        hold();
        group.kill(leader);
        group.start(leader);
        transferTo(leader);
      }
      case LINK_CUT -> {
        group.cut(List.of(leader), follower);
        hold();
      }
      case FOLLOWER_KILLED -> {
        group.kill(follower);
        hold();
        group.start(follower);
      }
      case FOLLOWER_FROZEN -> freeze(follower);
      case FOLLOWER_CUT_OFF -> partition(follower);
      case ALL_KILLED -> {
        group.kill(group.members());
        start(group.members());
      }
      case TRANSFER -> transferTo(follower);
      case SNAPSHOT -> snapshot(pick(group.members()));
      case WIPED -> wipe(pick(group.members()));
      case MEMBER_REPLACED -> replace(pick(group.members()));
      case LEADER_DISK_FULL -> fillDisk(leader);
      case FOLLOWER_DISK_FULL -> fillDisk(follower);
      case LEADER_DISK_SLOW -> slowDisk(leader);
      case FOLLOWER_DISK_SLOW -> slowDisk(follower);
      case POWER_LOST -> losePower(pick(group.members()));
      case ALL_POWER_LOST -> {
        stall(random.nextBoolean() ? group.members() : group.membersExcept(leader));
        loseAllPower(leader);
      }
      case POWER_LOST_AFTER_RESTART -> {
        stall(group.members());
        group.kill(group.members());
        group.heal();
        start(group.members());
        group.awaitCaughtUp();
        loseAllPower(group.leader());
      }
      case POWER_LOST_AFTER_DUPLICATE -> {
        group.awaitCaughtUp();
        group.isolate(
            pick(group.membersExcept(leader).stream().filter(n -> n != follower).toList()));
        group.duplicateAppends(follower);
        workload.awaitWrites(5);
        stall(List.of(follower));
        loseAllPower(leader);
      }
    }
    group.heal();
    group.inEachShard(group::leader);
    workload.awaitWrites(10);
  }

  private int pick(List<Integer> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  /// Most faults are short, but some last for several election timeouts.
  private void hold() {
    workload.awaitWrites(random.nextInt(5, random.nextInt(4) == 0 ? 200 : 40));
  }

  private void holdWithout(int node) {
    group.inEachShard(() -> group.leaderAmong(group.membersExcept(node)));
    hold();
  }

  private void start(List<Integer> nodes) throws IOException {
    for (int node : nodes) {
      group.start(node);
    }
  }

  /// Lets fsync hang for long enough that a write would be acknowledged if nothing waited for it.
  private void stall(List<Integer> nodes) throws IOException {
    // A member that is still starting has nothing to lose.
    group.awaitCaughtUp(nodes);
    for (int node : nodes) {
      disks.stall(node);
    }
    int before = workload.acknowledged();
    Poll.within(STALL, () -> workload.acknowledged() >= before + 20);
  }

  /// A member that loses the header of a new segment withholds its vote, so this waits for it.
  private void losePower(int node) throws IOException {
    stall(List.of(node));
    group.losePower(List.of(node));
    group.heal();
    group.start(node);
    group.awaitCaughtUp(List.of(node));
  }

  /// The leader's own disk would hide a loss on the followers, so it returns last.
  private void loseAllPower(int leader) throws IOException {
    List<Integer> followers = group.membersExcept(leader);
    group.losePower(group.members());
    group.heal();
    start(followers);
    group.inEachShard(() ->
        group.await(
            "the followers elect a leader",
            () ->
                followers.stream().anyMatch(n -> group.acceptsWrite(n) || group.withholdsVote(n))));
    group.start(leader);
    group.awaitCaughtUp();
  }

  private void killLeader(int leader) throws IOException {
    long start = System.nanoTime();
    group.kill(leader);
    group.leader();
    failovers.add(Duration.ofNanos(System.nanoTime() - start));
    hold();
    group.start(leader);
  }

  private void freeze(int node) throws IOException {
    group.signal(node, "STOP");
    holdWithout(node);
    group.signal(node, "CONT");
  }

  /// An isolated leader goes on executing writes that never commit. A snapshot must not keep them.
  private void partition(int node) throws IOException {
    group.isolate(node);
    if (random.nextInt(3) == 0) {
      jitter(100);
      group.ask(node, "RAFT", "SNAPSHOT");
    }
    holdWithout(node);
    group.heal();
  }

  private void sometimesTransferTo(int node) {
    if (random.nextBoolean()) {
      transferTo(node);
    }
  }

  /// Makes a member the leader.
  void transferTo(int node) {
    group.awaitCaughtUp(List.of(node));
    group.repeat("TRANSFER", node, () -> group.acceptsWrite(node));
  }

  private void snapshot(int node) throws IOException {
    group.await(
        "node " + node + " starts a snapshot",
        () -> group.ask(node, "RAFT", "SNAPSHOT").startsWith("+"));
    if (random.nextInt(4) == 0) {
      jitter(40);
      group.kill(node);
      group.start(node);
    }
  }

  /// Raft tolerates a lost disk only if the other members have every committed entry, and if no
  /// other member fails before this one has caught up.
  private void wipe(int node) throws IOException {
    group.kill(node);
    holdWithout(node);
    group.wipe(node);
    group.start(node);
    group.awaitCaughtUp();
  }

  private void replace(int old) throws IOException {
    int spare = group.startSpare();
    // It may lead one shard before it has joined the next.
    group.setMember(spare, true);
    group.inEachShard(() -> {
      group.await("the spare is up", () -> group.ask(spare, "RAFT", "NODES").startsWith("*"));
      group.repeat("ADD", spare, () -> group.isListed(spare));
    });
    group.awaitCaughtUp();
    if (random.nextBoolean()) {
      int leader = group.leader();
      group.ask(leader, "RAFT", "REMOVE", group.address(old));
      interruptRemoval(leader);
    }
    group.inEachShard(() -> group.repeat("REMOVE", old, () -> !group.isListed(old)));
    group.setMember(old, false);
    // This write commits the new configuration too, so the old member is no longer needed.
    group.inEachShard(group::leader);
    group.kill(old);
  }

  /// Cuts the leader off while the configuration changes. Which members can elect a successor
  /// depends on how far the change got, so this does not wait for one.
  private void interruptRemoval(int leader) throws IOException {
    group.isolate(leader);
    jitter(1_000);
    group.heal();
  }

  /// Writes 3 MB, which is more than the log has preallocated.
  private void fillDisk(int node) throws IOException {
    // A member that is still starting would exit, as it should on a full disk.
    group.awaitCaughtUp(List.of(node));
    disks.fill(node);
    for (int i = 0; i < 30; i++) {
      group.ask(group.leader(), "SET", group.key("large"), LARGE);
    }
    holdWithout(node);
  }

  private void slowDisk(int node) throws IOException {
    disks.slow(node);
    workload.awaitWrites(100);
  }

  /// Varies the point at which the next step hits the server.
  private void jitter(int maxMillis) {
    LockSupport.parkNanos(Duration.ofMillis(random.nextInt(maxMillis)).toNanos());
  }
}
