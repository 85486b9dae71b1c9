package dev.rediscover.web;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One node in the [ClusterModel]: the facts about its process, and what it last believed.
///
/// @param line its own line of CLUSTER NODES, or a peer's line if it has not answered
/// @param group the number of its Raft group, and 0 in other modes
/// @param misses how many questions in a row its process has left unanswered
/// @param belief its latest answer, which outlives its process
@NullMarked
public record NodeState(
    NodeLine line, int group, Facts facts, Status status, int misses, @Nullable Belief belief) {
  /// A busy machine delays single answers, which is not worth a headline.
  static final int MISSES_MAX = 4;

  public enum Status {
    STOPPED,
    /// Its process has not been ready since it was started.
    STARTING,
    /// The same, and it says that it is loading its data.
    LOADING_AT_START,
    RUNNING,
    /// It has been ready, and is loading its data again.
    LOADING,
    SILENT;

    boolean isStarting() {
      return this == STARTING || this == LOADING_AT_START;
    }

    boolean isLoading() {
      return this == LOADING || this == LOADING_AT_START;
    }
  }

  public enum Membership {
    JOINING,
    /// A cluster node whose addition was interrupted. It may own slots.
    UNFINISHED,
    /// In Raft mode, the group's configuration decides whether it is a member.
    MEMBER,
    LEAVING;

    boolean isChanging() {
      return this == JOINING || this == LEAVING;
    }
  }

  /// What the playground knows without asking the node.
  ///
  /// @param pid the process ID, or 0 if the node has no process or is not the playground's
  public record Facts(long pid, boolean isPartitioned, Membership membership) {}

  /// A playground node that has never answered. Its address stands in for its ID.
  public static NodeState unknown(String host, int port, int group) {
    List<String> flags = List.of();
    String id = host + ":" + port;
    var line =
        new NodeLine(
            id, host, port, true, true, null, flags, 0, false, List.of(), List.of(), List.of());
    return new NodeState(
        line, group, new Facts(0, false, Membership.MEMBER), Status.STOPPED, 0, null);
  }

  /// A node that is known only from a peer's line.
  public static NodeState hearsay(NodeLine line, int group, boolean isSilent) {
    boolean isJoining = line.flags().contains("handshake");
    var facts = new Facts(0, false, isJoining ? Membership.JOINING : Membership.MEMBER);
    return new NodeState(line, group, facts, isSilent ? Status.SILENT : Status.RUNNING, 0, null);
  }

  /// The state of a playground node after the next question.
  ///
  /// @param answer null if the current process gave none
  public NodeState next(Facts now, @Nullable NodeReport answer) {
    if (now.pid() == 0) {
      return new NodeState(line, group, now, Status.STOPPED, 0, belief);
    }
    Status known = now.pid() == facts.pid() ? status : Status.STARTING;
    if (answer != null) {
      return new NodeState(line, group, now, known, 0, belief).answering(answer);
    }
    boolean isSilent = known != Status.STARTING && misses + 1 >= MISSES_MAX;
    return new NodeState(line, group, now, isSilent ? Status.SILENT : known, misses + 1, belief);
  }

  /// As it will be once a delay is over.
  NodeState withoutDelay() {
    return status == Status.STOPPED
        ? this
        : new NodeState(line, group, facts, Status.RUNNING, 0, belief);
  }

  NodeState answering(NodeReport answer) {
    boolean isLoading = "1".equals(answer.info().get("loading"));
    Status atStart = isLoading ? Status.LOADING_AT_START : status;
    Status unready = status.isStarting() ? atStart : Status.LOADING;
    Belief fresh = Belief.of(answer);
    if (fresh == null) {
      // A new Raft member is ready before it is in any configuration.
      boolean isNew = belief == null && answer.number("raft_term") != null;
      return new NodeState(line, group, facts, isNew ? Status.RUNNING : unready, 0, belief);
    }
    return new NodeState(
        fresh.self(), group, facts, isLoading ? unready : Status.RUNNING, 0, fresh);
  }

  public String id() {
    return line.id();
  }

  public int port() {
    return line.port();
  }

  /// Whether it is ready and can reach its peers.
  public boolean isConnected() {
    return status == Status.RUNNING && !facts.isPartitioned();
  }

  /// What it believes at present, or null if it cannot say.
  public @Nullable Belief current() {
    return status == Status.RUNNING ? belief : null;
  }

  /// Whether it called itself a primary or a leader when it last answered.
  public boolean leads() {
    return belief == null ? !line.isReplica() : belief.leads();
  }

  /// The ID of its primary or leader when it last answered.
  @Nullable String follows() {
    return belief == null ? line.of() : belief.follows();
  }

  long term() {
    return belief == null ? line.epoch() : belief.term();
  }

  /// What is wrong with it, in words that follow "is", or null if it is connected.
  public @Nullable String fault() {
    if (facts.isPartitioned()) {
      return "partitioned";
    }
    return switch (status) {
      case STOPPED -> "stopped";
      case STARTING -> "starting";
      case LOADING, LOADING_AT_START -> "loading data";
      case SILENT -> "not responding";
      case RUNNING -> null;
    };
  }
}
