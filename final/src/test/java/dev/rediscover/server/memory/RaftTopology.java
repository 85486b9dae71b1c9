package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A Raft group of three. On a busy machine the leader may change at any time.
///
/// Thread: one.
@NullMarked
final class RaftTopology extends Topology {
  private static final String RELOAD_MESSAGE = "Reloading the data from the Raft snapshot";
  private static final String LOAD_MESSAGE = "DB loaded from snapshot";
  private static final String PADDING = "p".repeat(30_000);
  private static final String APPLIED = "raft_applied_index:";

  private CappedNode leader = nodes.getFirst();

  RaftTopology(Function<String, CappedNode> newNode) {
    super(Stream.of("member-0", "member-1", "member-2").map(newNode).toList());
  }

  @Override
  void start(List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    Collections.addAll(all, "--raft-members", CappedNode.addresses(nodes));
    // A member never loads its AOF.
    Collections.addAll(all, "--raft-election-timeout", "1000", "--appendonly", "no");
    nodes.forEach(node -> node.start(all));
  }

  @Override
  CappedNode writer() {
    await(
        "a member leads",
        () -> {
          boolean leads = leader.reports("raft", "raft_leads:1");
          leader = leads ? leader : after(leader);
          return leads;
        });
    return leader;
  }

  private CappedNode after(CappedNode node) {
    return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
  }

  @Override
  boolean isLegal(String error) {
    return error.matches("-(MOVED|CLUSTERDOWN|READONLY|LOADING|TRYAGAIN) .*");
  }

  @Override
  List<Step> events(HeavyWorkload workload) {
    return List.of(
        new Step("leader deposed with a write in flight", _ -> depose()),
        new Step("snapshot sent to a full follower", random -> leaveBehind(workload, random)),
        new Step("restart of a follower", _ -> after(writer()).restart()));
  }

  /// The deposed leader holds all its data when it reloads its snapshot.
  private void depose() {
    snapshot();
    await(
        "a leader is deposed with a write in flight",
        () -> {
          CappedNode deposed = writer();
          long before = deposed.countInLog(RELOAD_MESSAGE);
          isolate(deposed);
          // PUBLISH goes through the log like a write, but a full member does not refuse it.
          await("the leader steps down", () -> !deposed.ask("PUBLISH", "c", "m").startsWith(":"));
          heal();
          awaitCaughtUp();
          return deposed.countInLog(RELOAD_MESSAGE) > before;
        });
  }

  /// The leader replaces half of its data and compacts its log while a follower is cut off.
  private void leaveBehind(HeavyWorkload workload, SplittableRandom random) {
    await(
        "a follower installs a snapshot",
        () -> {
          CappedNode follower = after(writer());
          long before = follower.countInLog(LOAD_MESSAGE);
          isolate(follower);
          workload.unlink(random, 50);
          workload.fill(random);
          // The log is compacted only up to its open segment, so this completes one.
          writer().send(Collections.nCopies(100, new String[] {"PUBLISH", "c", PADDING}));
          snapshot();
          heal();
          awaitCaughtUp();
          return follower.countInLog(LOAD_MESSAGE) > before;
        });
  }

  private void isolate(CappedNode member) {
    List<CappedNode> others = List.of(after(member), after(after(member)));
    member.ignore(others);
    others.forEach(other -> other.ignore(List.of(member)));
  }

  private void heal() {
    nodes.forEach(node -> node.ignore(List.of()));
  }

  private void snapshot() {
    await("the leader starts a snapshot", () -> writer().ask("RAFT", "SNAPSHOT").startsWith("+"));
    await("the snapshot ends", () -> leader.reports("raft", "raft_snapshot_in_progress:0"));
  }

  @Override
  void awaitCaughtUp() {
    await(
        "every member has applied the leader's log",
        () -> {
          String info = writer().ask("INFO", "raft");
          List<String> index = info.lines().filter(line -> line.startsWith(APPLIED)).toList();
          return !index.isEmpty()
              && nodes.stream().allMatch(node -> node.reports("raft", index.getFirst()));
        });
  }

  @Override
  void checkDigests() {
    await(
        "every member has a digest",
        () -> {
          awaitCaughtUp();
          String reply = leader.ask("RAFT", "CHECK");
          assertThat(reply).as("RAFT CHECK").doesNotContain("mismatch");
          return reply.contains("\nok\r");
        });
  }
}
