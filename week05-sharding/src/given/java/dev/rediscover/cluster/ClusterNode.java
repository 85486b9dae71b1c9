package dev.rediscover.cluster;

import dev.rediscover.sharding.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A node of the cluster as this one sees it: what it says of itself, and when it was heard.
///
/// Times are milliseconds since 1970, 0 for never. Only this package changes a node.
///
/// Thread: engine.
public final class ClusterNode {
  final SlotSet slots = new SlotSet();
  final List<ClusterNode> replicas = new ArrayList<>();
  final FailureReports reports = new FailureReports();
  final long createdAt;
  String id;
  int flags;
  String ip = "";
  int port;
  int busPort;
  String hostname = "";
  long configEpoch;
  ClusterNode primary;
  long offset;

  /// When the PING left that has no PONG yet.
  long pingSentAt;

  long pongAt;
  long heardAt;
  long failedAt;

  /// When this node voted for one of its replicas.
  long votedAt;

  /// Since when it is a primary without a replica that works.
  long orphanedAt;

  /// Whether it may not know this node yet, although this one knows it: its side of the handshake took too long.
  boolean mayBeStranger;

  /// Whether its host name led to another node at the last attempt.
  boolean isMisrouted;

  /// The link that this node made to it, or null.
  Link link;

  /// The link that it made to this node, or null.
  Link inbound;

  ClusterNode(String id, int flags, long now) {
    this.id = id;
    this.flags = flags;
    this.createdAt = now;
  }

  public String id() {
    return id;
  }

  public String ip() {
    return ip;
  }

  public int port() {
    return port;
  }

  public int busPort() {
    return busPort;
  }

  /// A name for its address, or "".
  public String hostname() {
    return hostname;
  }

  /// The number of the configuration that it has its slots by: of two that claim one, the higher wins.
  public long configEpoch() {
    return configEpoch;
  }

  /// How far it is in its stream of writes.
  public long offset() {
    return offset;
  }

  /// The node that it follows, or null.
  public ClusterNode primary() {
    return primary;
  }

  public List<ClusterNode> replicas() {
    return Collections.unmodifiableList(replicas);
  }

  /// The slots that it owns. Don't change it.
  public SlotSet slots() {
    return slots;
  }

  /// The links to it and from it, each null if there is none.
  public Link link() {
    return link;
  }

  public Link inbound() {
    return inbound;
  }

  /// Whether it has one of these [Flags].
  public boolean is(int anyOf) {
    return (flags & anyOf) != 0;
  }

  public boolean isPrimary() {
    return is(Flags.PRIMARY);
  }

  public boolean isReplica() {
    return is(Flags.REPLICA);
  }

  boolean isPfail() {
    return is(Flags.SUSPECTED);
  }

  boolean isFail() {
    return is(Flags.FAILED);
  }

  /// Whether it counts where a majority is needed.
  boolean votes() {
    return isPrimary() && !slots.isEmpty();
  }

  void set(int flag, boolean yes) {
    flags = yes ? flags | flag : flags & ~flag;
  }

  /// Replicas that a majority can reach.
  int workingReplicas() {
    return (int) replicas.stream().filter(replica -> !replica.is(Flags.FAILED)).count();
  }

  void follow(ClusterNode another) {
    if (primary != null) {
      primary.replicas.remove(this);
      primary.set(Flags.MIGRATE_TO, !primary.replicas.isEmpty());
    }
    primary = another;
    if (another != null && !another.replicas.contains(this)) {
      another.replicas.add(this);
      another.set(Flags.MIGRATE_TO, true);
    }
  }

  @Override
  public String toString() {
    String role = Flags.text(flags) + (primary == null ? "" : " of " + primary.id);
    return "ClusterNode[" + id + ", " + role + ", epoch=" + configEpoch + ", slots=" + slots + "]";
  }
}
