package dev.rediscover.web;

import static java.util.Comparator.comparing;

import dev.rediscover.web.NodeState.Status;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The members of one Raft group, and whether they can commit.
///
/// @param isCommitted false while a change of the members may still be discarded
@NullMarked
public record Quorum(List<NodeState> members, boolean isCommitted) {
  /// Selects the nodes that are in the configuration of the most up-to-date one.
  static Quorum of(List<NodeState> group) {
    Optional<NodeReport> newest =
        group.stream()
            .map(NodeState::belief)
            .filter(Objects::nonNull)
            .map(Belief::report)
            .max(
                comparing(MemberLog::of, MemberLog.UP_TO_DATE)
                    .thenComparing(NodeReport::isConfigCommitted));
    return new Quorum(
        group.stream()
            .filter(node ->
                newest
                    .map(report -> report.groupMembers().contains(node.line().name()))
                    .orElse(true))
            .toList(),
        newest.map(NodeReport::isConfigCommitted).orElse(false));
  }

  public boolean has(int port) {
    return members.stream().anyMatch(node -> node.port() == port);
  }

  public Quorum without(List<Integer> ports) {
    return new Quorum(
        members.stream().filter(node -> !ports.contains(node.port())).toList(), false);
  }

  int needed() {
    return members.size() / 2 + 1;
  }

  public boolean hasMajority() {
    return connected().size() >= needed();
  }

  /// The member that leads the latest term and can reach a majority.
  public Optional<NodeState> leader() {
    List<NodeState> connected = connected();
    long term = connected.stream().mapToLong(NodeState::term).max().orElse(0);
    return connected.stream()
        .filter(node -> node.leads() && node.term() == term)
        .findFirst()
        .filter(_ -> hasMajority());
  }

  /// For example, "1 of 3 members is running, and 2 are needed".
  public String count() {
    int running = running().size();
    int connected = connected().size();
    boolean isAnySlow =
        members.stream()
            .anyMatch(node -> node.status() == Status.SILENT || node.status().isLoading());
    String first =
        String.format(
            Locale.ROOT,
            "%d of %s %s %s",
            running,
            Words.count(members.size(), "member"),
            Words.is(running),
            isAnySlow ? "ready" : "running");
    if (running >= needed() && connected < needed()) {
      return first + ", but no " + needed() + " of them can reach each other";
    }
    boolean isSplit = connected < running && hasMajority();
    String second = isSplit ? ", " + connected + " can reach each other" : "";
    return first + second + ", and " + needed() + " " + Words.is(needed()) + " needed";
  }

  private List<NodeState> running() {
    return members.stream().filter(node -> node.status() == Status.RUNNING).toList();
  }

  /// A partition does not harm a group of one.
  private List<NodeState> connected() {
    return running().stream()
        .filter(node -> !node.facts().isPartitioned() || members.size() == 1)
        .toList();
  }
}
