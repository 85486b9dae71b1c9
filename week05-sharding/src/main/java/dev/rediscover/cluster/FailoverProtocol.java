package dev.rediscover.cluster;

import dev.rediscover.cluster.BusMessage.Header;
import dev.rediscover.sharding.SlotSet;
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
    throw new UnsupportedOperationException("exercise 6.7: mark the node FAIL");
  }

  /// Exercise 6.7, step 1: the evidence against `node` has grown. `detector.hasQuorum` applies your
  /// rule from 6.6.
  void checkQuorum(ClusterNode node) {
    throw new UnsupportedOperationException(
        "exercise 6.7: declare and announce a failure that a majority has seen");
  }

  /// Exercise 6.7, step 1: a heartbeat says whether its sender has marked `node` PFAIL or FAIL.
  void onGossip(ClusterNode sender, ClusterNode node, boolean isFailing) {
    throw new UnsupportedOperationException("exercise 6.7: record or withdraw a failure report");
  }

  /// Exercise 6.7, step 2: runs ten times a second for every other node.
  void checkPingTimeout(ClusterNode node) {
    throw new UnsupportedOperationException("exercise 6.7: mark a silent node PFAIL");
  }

  /// Exercise 6.7, step 2: `node` has replied to this node's PING.
  void onPong(ClusterNode node) {
    throw new UnsupportedOperationException(
        "exercise 6.7: record the reply, and clear PFAIL or FAIL");
  }

  // Replica election and promotion.

  /// Exercise 6.7, step 3: whether this node should try to replace its primary.
  boolean isCandidate() {
    throw new UnsupportedOperationException(
        "exercise 6.7: return whether this node is a candidate");
  }

  /// Exercise 6.7, step 3: this candidate's rank among its primary's replicas. The best is 0.
  int rank() {
    throw new UnsupportedOperationException("exercise 6.7: count the better candidates");
  }

  /// Exercise 6.7, step 3: plans a new election, and tells the siblings this node's offset.
  void scheduleElection() {
    throw new UnsupportedOperationException("exercise 6.7: set the start of the election by rank");
  }

  /// Exercise 6.7, step 4: this candidate asks for votes now.
  void startElection() {
    throw new UnsupportedOperationException("exercise 6.7: request votes in a new epoch");
  }

  /// Exercise 6.7, step 4: a candidate asks for this node's vote. `votes` has your rules from 6.6.
  void onFailoverAuthRequest(ClusterNode candidate, Header request) {
    throw new UnsupportedOperationException("exercise 6.7: grant the vote, or stay silent");
  }

  /// Exercise 6.7, step 5: the timer of a candidate in an automatic failover.
  void onElectionTick() {
    throw new UnsupportedOperationException("exercise 6.7: schedule, start or retry the election");
  }

  /// Exercise 6.7, step 6: a vote arrives, with the voter's currentEpoch.
  void onFailoverAuthAck(ClusterNode voter, long voterEpoch) {
    throw new UnsupportedOperationException(
        "exercise 6.7: count the vote, and take over with a majority");
  }

  // Configuration propagation.

  /// Exercise 6.7, step 7: another primary claims these slots. `claims` has your rule from 6.6.
  @Override
  void onSlotClaim(ClusterNode claimant, long configEpoch, SlotSet slots) {
    throw new UnsupportedOperationException(
        "exercise 6.7: rebind the slots, and follow the node that has taken the last one");
  }

  /// Exercise 6.7, step 8: a heartbeat advertises slots that differ from those in `map`.
  void correctStaleClaim(ClusterNode sender, long configEpoch, SlotSet slots) {
    throw new UnsupportedOperationException(
        "exercise 6.7: send an UPDATE if the sender's configuration is stale");
  }

  /// Exercise 6.7, step 8: an UPDATE message says that `owner` is a primary with these slots.
  void onUpdate(ClusterNode owner, long configEpoch, SlotSet slots) {
    throw new UnsupportedOperationException("exercise 6.7: adopt a newer configuration");
  }
}
