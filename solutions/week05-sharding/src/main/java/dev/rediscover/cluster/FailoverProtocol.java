package dev.rediscover.cluster;

import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Failure detection and failover, in the terms of the Redis Cluster specification.
///
/// Exercise 6.7. Add any private methods that you like.
///
/// Times are in milliseconds, and 0 means never. The handlers maintain these fields, which the
/// tests and the given code read:
///
/// - `node.reports`: the failure reports about a node, under their senders' `id`
/// - `node.failedAt`: when the node was last marked FAIL, which `markFail` does not record
/// - `node.pingSentAt`: when the unanswered PING was sent; given code sets it, `onPong` resets it
/// - `node.pongAt`: when the node's last PONG arrived
/// - `node.votedAt`: when this node last voted to replace that primary
/// - `node.configEpoch`: the highest configEpoch known for the node
/// - `map.currentEpoch` and `map.votedEpoch`: the specification's currentEpoch and lastVoteEpoch
///
/// They may read these:
///
/// - `node.isPfail()`, `node.isFail()` and `node.votes()`, which is true for a primary with slots
/// - `node.heardAt`: when the node's last message of any type arrived
/// - `node.primary`: a replica's primary; null for a primary, or if it is unknown
/// - `node.replicas`, `node.slots` and `node.offset`, the last replication offset that it announced
///
/// Thread: engine.
@NullMarked
final class FailoverProtocol extends AbstractFailover {
  // Volatile state of a candidate. The persistent state is in `map`.

  /// When the election is due or began, or 0 if none has been scheduled. `scheduleElection`
  /// sets it.
  long electionStart;

  /// The rank that [#electionStart] accounts for. `scheduleElection` sets it.
  int electionRank;

  /// The epoch in which this node has asked for votes, or 0 if it has not asked in the election
  /// that is scheduled.
  long electionEpoch;

  /// The IDs of the primaries that have voted for this node in [#electionEpoch]. It is empty when
  /// a request leaves.
  final Set<String> votesReceived = new HashSet<>();

  private boolean isManualElection;

  FailoverProtocol(Context context) {
    super(context);
  }

  /// Receives a message from a known node, whose epochs, role and offset are already in `map`.
  void dispatch(ClusterNode sender, Header header, BusMessage.Body message) {
    switch (message) {
      case BusMessage.Hello heartbeat -> onHeartbeat(sender, header, heartbeat);
      case BusMessage.Fail(String id) when map.find(id) != null -> onFail(map.find(id));
      case BusMessage.VoteRequest() -> onFailoverAuthRequest(sender, header);
      case BusMessage.Vote() -> onFailoverAuthAck(sender, header.currentEpoch());
      case BusMessage.Update(String id, long configEpoch, SlotSet slots)
          when map.find(id) != null ->
          onUpdate(map.find(id), configEpoch, slots);
      default -> {}
    }
  }

  private void onHeartbeat(ClusterNode sender, Header header, BusMessage.Hello heartbeat) {
    ClusterNode owner = sender.isPrimary() ? sender : sender.primary;
    if (owner != null && !owner.slots.equals(header.slots())) {
      if (sender.isPrimary()) {
        applyClaim(sender, header.configEpoch(), header.slots());
      }
      correctStaleClaim(sender, header.configEpoch(), header.slots());
    }
    for (BusMessage.Gossip gossip : heartbeat.gossip()) {
      ClusterNode node = map.find(gossip.id());
      if (node != null && node != map.myself) {
        onGossip(sender, node, (gossip.flags() & (Flags.SUSPECTED | Flags.FAILED)) != 0);
      }
    }
  }

  /// Runs ten times a second, and after a message has changed `map`.
  void checkElection() {
    if (isManualElection && !isManualFailover()) {
      isManualElection = false;
      electionStart = 0;
    }
    if (!isCandidate()) {
      return;
    }
    if (!isManualFailover()) {
      onElectionTick();
    } else if (!isManualElection || now() - electionStart > 2 * electionTimeout()) {
      isManualElection = true;
      electionStart = now();
      startElection();
    }
  }

  // Failure detection.

  /// Exercise 6.7, step 1: a FAIL message says that a majority cannot reach `node`.
  void onFail(ClusterNode node) {
    // exercise 6.7 begin: mark the node FAIL
    if (node != map.myself && !node.isFail()) {
      markFail(node);
      node.failedAt = now();
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 1: the evidence against `node` has grown. `detector.hasQuorum` applies your
  /// rule from 6.6.
  void checkQuorum(ClusterNode node) {
    // exercise 6.7 begin: declare and announce a failure that a majority has seen
    if (detector.hasQuorum(node)) {
      log("Marking node " + node.id + " as failing (quorum reached).");
      onFail(node);
      broadcastFail(node);
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 1: a heartbeat says whether its sender has marked `node` PFAIL or FAIL.
  void onGossip(ClusterNode sender, ClusterNode node, boolean isFailing) {
    // exercise 6.7 begin: record or withdraw a failure report
    if (sender.isPrimary() && isFailing) {
      node.reports.add(sender.id, now());
      checkQuorum(node);
    } else if (sender.isPrimary()) {
      node.reports.remove(sender.id);
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 2: runs ten times a second for every other node.
  void checkPingTimeout(ClusterNode node) {
    // exercise 6.7 begin: mark a silent node PFAIL
    long silence = now() - Math.max(node.pingSentAt, node.heardAt);
    if (node.pingSentAt != 0 && silence > nodeTimeout() && !node.isPfail() && !node.isFail()) {
      markPfail(node);
      checkQuorum(node);
      if (node.isPfail()) {
        broadcastPong();
      }
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 2: `node` has replied to this node's PING.
  void onPong(ClusterNode node) {
    // exercise 6.7 begin: record the reply, and clear PFAIL or FAIL
    node.pongAt = now();
    node.pingSentAt = 0;
    boolean isBeingReplaced =
        node.isFail() && node.votes() && now() - node.failedAt <= 2 * nodeTimeout();
    if (!isBeingReplaced) {
      markReachable(node);
    }
    // exercise 6.7 end
  }

  // Replica election and promotion.

  /// Exercise 6.7, step 3: whether this node should try to replace its primary.
  boolean isCandidate() {
    // exercise 6.7 begin: return whether this node is a candidate
    ClusterNode primary = map.myself.primary;
    return primary != null
        && !primary.slots.isEmpty()
        && (isManualFailover() || (primary.isFail() && allowsAutomaticFailover()));
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 3: this candidate's rank among its primary's replicas. The best is 0.
  int rank() {
    // exercise 6.7 begin: count the better candidates
    return (int)
        map.myself.primary.replicas.stream()
            .filter(replica -> replica != map.myself && !replica.is(Flags.NO_FAILOVER))
            .filter(replica -> replica.offset > replicationOffset())
            .count();
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 3: plans a new election, and tells the siblings this node's offset.
  void scheduleElection() {
    // exercise 6.7 begin: set the start of the election by rank
    electionEpoch = 0;
    electionRank = rank();
    long jitter = map.myself.primary.replicas.size() == 1 ? 0 : random.nextLong(500);
    electionStart = now() + 1000L * electionRank + jitter;
    log("Start of election delayed for " + (electionStart - now()) + " milliseconds");
    sendPongToSiblings();
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 4: this candidate asks for votes now.
  void startElection() {
    // exercise 6.7 begin: request votes in a new epoch
    electionEpoch = ++map.currentEpoch;
    map.votedEpoch = electionEpoch;
    votesReceived.clear();
    saveConfig();
    if (now() - map.myself.primary.failedAt < nodeTimeout()) {
      // A voter that has not heard of the failure yet would refuse.
      broadcastFail(map.myself.primary);
    }
    broadcastFailoverAuthRequest();
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 4: a candidate asks for this node's vote. `votes` has your rules from 6.6.
  void onFailoverAuthRequest(ClusterNode candidate, Header request) {
    // exercise 6.7 begin: grant the vote, or stay silent
    if (votes.mayVote(request) && votes.mayWin(candidate, request) && votes.isUpToDate(request)) {
      map.votedEpoch = map.currentEpoch;
      candidate.primary.votedAt = now();
      saveConfig();
      sendFailoverAuthAck(candidate);
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 5: the timer of a candidate in an automatic failover.
  void onElectionTick() {
    // exercise 6.7 begin: schedule, start or retry the election
    if (now() - electionStart > 2 * electionTimeout()) {
      scheduleElection();
    }
    if (electionEpoch == 0) {
      int placesLost = Math.max(0, rank() - electionRank);
      electionRank += placesLost;
      electionStart += 1000L * placesLost;
      if (now() >= electionStart && now() - electionStart <= electionTimeout()) {
        startElection();
      }
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 6: a vote arrives, with the voter's currentEpoch.
  void onFailoverAuthAck(ClusterNode voter, long voterEpoch) {
    // exercise 6.7 begin: count the vote, and take over with a majority
    boolean isOpen = electionEpoch != 0 && now() - electionStart <= electionTimeout();
    if (!isOpen || !isCandidate() || !voter.votes() || voterEpoch < electionEpoch) {
      return;
    }
    votesReceived.add(voter.id);
    if (votesReceived.size() >= map.majority()) {
      SlotSet slots = map.myself.primary.slots.copy();
      becomePrimary(electionEpoch);
      slots.forEach(slot -> assignSlot(slot, map.myself));
      broadcastPong();
      electionStart = 0;
    }
    // exercise 6.7 end
  }

  // Configuration propagation.

  /// Exercise 6.7, step 7: another primary claims these slots. `claims` has your rule from 6.6.
  @Override
  void onSlotClaim(ClusterNode claimant, long configEpoch, SlotSet slots) {
    // exercise 6.7 begin: rebind the slots, and follow the node that has taken the last one
    ClusterNode shardPrimary = map.myself.isPrimary() ? map.myself : map.myself.primary;
    SlotSet before = shardPrimary == null ? new SlotSet() : shardPrimary.slots.copy();
    slots.forEach(slot -> {
      if (!isImporting(slot) && claims.wins(configEpoch, slot)) {
        assignSlot(slot, claimant);
      }
    });
    boolean hasLostLastSlot = !before.isEmpty() && shardPrimary.slots.isEmpty();
    if (hasLostLastSlot && (before.equals(slots) || allowsReplicaMigration())) {
      becomeReplicaOf(claimant);
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 8: a heartbeat advertises slots that differ from those in `map`.
  void correctStaleClaim(ClusterNode sender, long configEpoch, SlotSet slots) {
    // exercise 6.7 begin: send an UPDATE if the sender's configuration is stale
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      ClusterNode owner = slots.has(slot) && map.isClaimed(slot) ? map.owner(slot) : null;
      if (owner != null && owner != sender && owner.configEpoch > configEpoch) {
        sendUpdate(sender, owner);
        return;
      }
    }
    // exercise 6.7 end
  }

  /// Exercise 6.7, step 8: an UPDATE message says that `owner` is a primary with these slots.
  void onUpdate(ClusterNode owner, long configEpoch, SlotSet slots) {
    // exercise 6.7 begin: adopt a newer configuration
    if (configEpoch > owner.configEpoch) {
      markPrimary(owner);
      owner.configEpoch = configEpoch;
      saveConfig();
      applyClaim(owner, configEpoch, slots);
    }
    // exercise 6.7 end
  }
}
