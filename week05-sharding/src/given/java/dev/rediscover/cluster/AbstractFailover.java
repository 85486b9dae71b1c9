package dev.rediscover.cluster;

import dev.rediscover.sharding.SlotSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/// What a [FailoverProtocol] can read and do. Times are in milliseconds.
///
/// Messages are queued until the handler returns, and leave after `nodes.conf` has been saved.
///
/// Thread: engine.
@NullMarked
abstract class AbstractFailover {
  /// The rest of the node.
  record Context(
      ClusterMap map,
      Courier courier,
      Handover handover,
      Roles roles,
      MembershipEffects effects,
      RandomGenerator random) {}

  private static final long MIN_ELECTION_TIMEOUT = 2000;

  /// This node's view of the cluster.
  final ClusterMap map;

  final RandomGenerator random;

  // The rules of exercise 6.6.
  final Detector detector;
  final Votes votes;
  final Claims claims;

  private final Courier courier;
  private final Handover handover;
  private final Roles roles;
  private final MembershipEffects effects;

  AbstractFailover(Context context) {
    map = context.map();
    random = context.random();
    courier = context.courier();
    handover = context.handover();
    roles = context.roles();
    effects = context.effects();
    detector = new Detector(map, courier, effects);
    votes = new Votes(map, courier);
    claims = new Claims(map, courier, roles, effects);
  }

  final long now() {
    return courier.now();
  }

  final long nodeTimeout() {
    return courier.settings().nodeTimeout();
  }

  /// How long a candidate waits for votes: two node timeouts, but at least two seconds.
  final long electionTimeout() {
    return Math.max(MIN_ELECTION_TIMEOUT, 2 * nodeTimeout());
  }

  /// This node's own replication offset. `map.myself.offset` is not kept up to date.
  final long replicationOffset() {
    return effects.offset();
  }

  /// Whether an operator's `CLUSTER FAILOVER` has reached the point of asking for votes.
  final boolean isManualFailover() {
    return handover.isReady();
  }

  /// False if `cluster-replica-no-failover` is set, or if this replica's data is older than
  /// `cluster-replica-validity-factor` permits.
  final boolean allowsAutomaticFailover() {
    MembershipSettings settings = courier.settings();
    long age = effects.dataAge();
    long ageAtFailure = age > nodeTimeout() ? age - nodeTimeout() : age;
    long maxAge = settings.replicationPing() + nodeTimeout() * settings.validityFactor();
    return !settings.neverTakesOver() && (settings.validityFactor() <= 0 || ageAtFailure <= maxAge);
  }

  /// The setting `cluster-allow-replica-migration`.
  final boolean allowsReplicaMigration() {
    return courier.settings().mayChangePrimary();
  }

  /// Whether a slot is being migrated to this node.
  final boolean isImporting(int slot) {
    return map.table().importingFrom(slot) != null;
  }

  final void markPfail(ClusterNode node) {
    node.set(Flags.SUSPECTED, true);
  }

  /// Sets FAIL and clears PFAIL.
  final void markFail(ClusterNode node) {
    node.set(Flags.SUSPECTED, false);
    node.set(Flags.FAILED, true);
    courier.learned();
  }

  /// Clears PFAIL and FAIL.
  final void markReachable(ClusterNode node) {
    if (node.isFail()) {
      log("Clear FAIL state for node " + node.id + ": it is reachable again.");
      courier.learned();
    }
    node.set(Flags.SUSPECTED | Flags.FAILED, false);
  }

  /// Records that another node is a primary. It has no effect on this node's own role.
  final void markPrimary(ClusterNode node) {
    if (node != map.myself) {
      roles.isPrimary(node);
    }
  }

  /// Changes a slot's owner, and saves that.
  final void assignSlot(int slot, ClusterNode owner) {
    map.give(slot, owner);
    saveConfig();
  }

  /// Stops replicating, makes this node a primary with this configEpoch, and saves that. It assigns
  /// no slots.
  final void becomePrimary(long configEpoch) {
    log("Failover election won: this node is a primary now.");
    map.myself.configEpoch = Math.max(map.myself.configEpoch, configEpoch);
    roles.isPrimary(map.myself);
    effects.lead();
    handover.end();
    saveConfig();
  }

  /// Makes this node a replica of `primary`, and saves that.
  final void becomeReplicaOf(ClusterNode primary) {
    log("Configuration change: this node is a replica of " + primary.id + " now");
    roles.follow(primary);
  }

  /// Writes the epochs, roles and slots to `nodes.conf` before any queued message is sent.
  final void saveConfig() {
    courier.mapChanged();
  }

  /// Sends every node a heartbeat with this node's slots, epochs and gossip as they are now.
  final void broadcastPong() {
    courier.pongAll();
  }

  /// Sends a heartbeat to the other replicas of this node's primary.
  final void sendPongToSiblings() {
    courier.pongSiblings();
  }

  final void broadcastFail(ClusterNode failed) {
    courier.broadcast(new BusMessage.Fail(failed.id), 0);
  }

  /// Asks for votes in `map.currentEpoch`. The request is forced during a manual failover.
  final void broadcastFailoverAuthRequest() {
    log("Starting a failover election for epoch " + map.currentEpoch + ".");
    courier.broadcast(new BusMessage.VoteRequest(), isManualFailover() ? BusMessage.FORCED : 0);
  }

  final void sendFailoverAuthAck(ClusterNode candidate) {
    courier.send(candidate.link, new BusMessage.Vote());
  }

  /// Tells `receiver` the slots and the configEpoch of `owner`.
  final void sendUpdate(ClusterNode receiver, ClusterNode owner) {
    courier.update(receiver.link, owner);
  }

  /// Writes a line to the server's log.
  final void log(String line) {
    effects.note(line);
  }

  /// Calls [#onSlotClaim] unless the claim is this node's own. It also notes which slots the
  /// claimant has given up, and deletes the keys of lost slots if this node remains a primary.
  final void applyClaim(ClusterNode claimant, long configEpoch, SlotSet slots) {
    ClusterNode myself = map.myself;
    if (claimant == myself) {
      return;
    }
    // Clients are redirected to the last owner of an unclaimed slot until another node claims it.
    claimant.slots.forEach(slot -> {
      if (slots.has(slot)) {
        map.unclaimed.remove(slot);
      } else {
        map.unclaimed.add(slot);
      }
    });
    ClusterNode primary = myself.primary;
    SlotSet lost = myself.slots.copy();
    onSlotClaim(claimant, configEpoch, slots);
    if (myself.primary != primary) {
      return;
    }
    myself.slots.forEach(lost::remove);
    if (primary != null && primary.primary != null && primary.primary != myself) {
      // Redis Cluster has no chained replication.
      roles.follow(primary.primary);
    } else if (!lost.isEmpty()) {
      effects.deleteKeys(lost);
    }
  }

  abstract void onSlotClaim(ClusterNode claimant, long configEpoch, SlotSet slots);
}
