package dev.rediscover.server.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.faults.HoldingMain.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// One run that kills, pauses or partitions a Raft member during its first start. After the fault,
/// it kills the leader. The other members must then accept a write, hold every acknowledged one and
/// have equal digests.
///
/// Any nine consecutive seeds combine each [Newcomer] with each [Fault]. The seed also chooses the
/// [Step] at which the fault strikes, but it does not fix the timing.
///
/// Thread: one.
public final class FirstStartRun implements AutoCloseable {
  /// What starts for the first time.
  private enum Newcomer {
    GROUP,
    /// The second of two shards.
    SHARD,
    /// A fourth member, during RAFT ADD.
    JOINING_MEMBER
  }

  private enum Fault {
    KILL,
    PAUSE,
    PARTITION
  }

  /// Half of the faults hit the first leader, because only it can have an entry that others lack.
  private static final List<Step> FOUNDING_STEPS =
      List.of(Step.LEADER, Step.LEADER, Step.LEADER, Step.CANDIDATE, Step.VOTER, Step.FOLLOWER);

  /// The others may be unable to elect a leader during the fault, because a member with a new log
  /// restricts its vote. So the fault ends after this time even without a write.
  private static final Duration FAULT_LIMIT = Duration.ofSeconds(8);

  private static final List<String> FLAGS = List.of("--raft-election-timeout", "1000");

  private final Path holds;
  private final Newcomer newcomer;
  private final Fault fault;
  private final Step step;
  private final RaftProcessGroup group;

  /// The keys of the acknowledged writes, by the key prefix of their shard.
  private final Map<String, List<String>> acknowledged = new HashMap<>();

  private int writes;

  public FirstStartRun(ServerBuild build, Path folder, long seed) throws IOException {
    holds = Files.createDirectories(folder.resolve("holds"));
    newcomer = List.of(Newcomer.values()).get(Math.floorMod(seed, 3));
    fault = List.of(Fault.values()).get(Math.floorMod(seed + Math.floorDiv(seed, 3), 3));
    step =
        newcomer == Newcomer.JOINING_MEMBER
            ? Step.FOLLOWER
            : FOUNDING_STEPS.get(new SplittableRandom(seed).nextInt(FOUNDING_STEPS.size()));
    group =
        new RaftProcessGroup(
            build.with("-D" + HoldingMain.FOLDER_PROPERTY + "=" + holds),
            HoldingMain.class,
            Disks.none(folder),
            Links.none(RaftProcessGroup.NODES),
            FLAGS,
            newcomer == Newcomer.SHARD ? 2 : 1);
    group.select(group.shards() - 1);
  }

  /// @throws AssertionError if a check fails or the group does not recover
  public void run() throws IOException {
    try {
      if (newcomer == Newcomer.JOINING_MEMBER) {
        joinWithFault();
      } else {
        requestHold(group.members());
        startMembers();
        group.await("a member is held", () -> heldNode() >= 0);
        strike(heldNode());
      }
      group.awaitCaughtUp(group.members(), () -> write(group.members()));
      int leader = group.leader();
      group.kill(leader);
      group.inEachShard(() -> check(group.membersExcept(leader)));
    } catch (AssertionError failure) {
      String logs = "\nThe logs are in " + holds.getParent();
      throw new AssertionError(
          this + ": " + failure.getMessage() + logs + group.describe(), failure);
    }
  }

  private void startMembers() throws IOException {
    for (int node : group.members()) {
      group.start(node);
    }
  }

  private void joinWithFault() throws IOException {
    startMembers();
    int spare = group.startSpare();
    requestHold(List.of(spare));
    group.awaitCaughtUp(group.members(), () -> write(group.members()));
    group.await("the spare is up", () -> group.ask(spare, "RAFT", "NODES").startsWith("*"));
    group.repeat("ADD", spare, () -> heldNode() >= 0);
    strike(spare);
    group.setMember(spare, true);
    group.repeat("ADD", spare, () -> group.isListed(spare));
  }

  private void requestHold(List<Integer> nodes) throws IOException {
    for (int node : nodes) {
      Files.createFile(HoldingMain.request(holds, step, id(node)));
    }
  }

  private String id(int node) {
    return group.address(node).replace(':', '_');
  }

  /// The node that has reached the step, or -1.
  private int heldNode() {
    Path claim = HoldingMain.claim(holds);
    String id = Files.exists(claim) ? Unchecked.get(() -> Files.readString(claim)) : "";
    return group.allAddresses().indexOf(id.replace('_', ':'));
  }

  private void strike(int victim) throws IOException {
    if (step == Step.LEADER) {
      // Only an entry on the disk survives the kill.
      group.await("the first entry is written", () -> group.hasLogEntry(victim));
    }
    switch (fault) {
      case KILL -> group.kill(victim);
      case PAUSE -> group.signal(victim, "STOP");
      case PARTITION -> group.isolate(victim);
    }
    Poll.within(FAULT_LIMIT, () -> write(group.membersExcept(victim)));
    FileTrees.empty(holds);
    switch (fault) {
      case KILL -> group.start(victim);
      case PAUSE -> group.signal(victim, "CONT");
      case PARTITION -> group.heal();
    }
  }

  /// Sends a new key to these nodes, and returns whether one has acknowledged it.
  private boolean write(List<Integer> nodes) {
    String key = group.key("written:" + ++writes);
    boolean isAcknowledged =
        nodes.stream().anyMatch(node -> group.ask(node, "SET", key, "1").equals("+OK\r\n"));
    if (isAcknowledged) {
      acknowledged.computeIfAbsent(group.key(""), _ -> new ArrayList<>()).add(key);
    }
    return isAcknowledged;
  }

  private void check(List<Integer> survivors) {
    group.await("the survivors accept a write", () -> write(survivors));
    MemberAudit.checkDigests(group.addresses(survivors));
    for (String address : group.addresses(survivors)) {
      try (var member = new MemberReader(address)) {
        assertThat(member.read("KEYS", "*"))
            .as("the keys of " + address)
            .containsAll(acknowledged.get(group.key("")));
      }
    }
  }

  @Override
  public String toString() {
    return newcomer + ", " + fault + " of a " + step;
  }

  @Override
  public void close() {
    group.close();
  }
}
