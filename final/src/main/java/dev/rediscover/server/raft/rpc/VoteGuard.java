package dev.rediscover.server.raft.rpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.apache.ratis.thirdparty.io.grpc.Metadata.ASCII_STRING_MARSHALLER;

import java.util.function.LongSupplier;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.jspecify.annotations.NullMarked;

/// The follower's side of a leader lease: it gives no vote for a short time after a heartbeat.
///
/// The time has a fixed upper limit, and a member waits that long after it starts. So the promise
/// also holds across a restart, whatever the election timeout was before.
///
/// Thread: any.
@NullMarked
final class VoteGuard {
  /// The first election timeout must not be shorter, because a candidate votes for itself.
  static final int HOLD_MAX_MILLIS = 500;

  private static final Metadata.Key<String> TRANSFER_TERM =
      Metadata.Key.of("raft-transfer-term", ASCII_STRING_MARSHALLER);

  private final long holdNanos;
  private final LongSupplier nanoClock;
  private long heldUntilNanos;
  private volatile long transferTerm = -1;

  VoteGuard(int electionTimeoutMillis, LongSupplier nanoClock) {
    this.holdNanos = MILLISECONDS.toNanos(holdMillis(electionTimeoutMillis));
    this.nanoClock = nanoClock;
    this.heldUntilNanos = nanoClock.getAsLong() + MILLISECONDS.toNanos(HOLD_MAX_MILLIS);
  }

  /// How long a member with this election timeout withholds its vote after a heartbeat.
  static int holdMillis(int electionTimeoutMillis) {
    return Math.min(electionTimeoutMillis, HOLD_MAX_MILLIS);
  }

  /// Call before a request of the current leader is acknowledged.
  synchronized void heardFromLeader() {
    long until = nanoClock.getAsLong() + holdNanos;
    if (until - heldUntilNanos > 0) {
      heldUntilNanos = until;
    }
  }

  /// Records that the leader of a term has given up its lease and asked this member to take over.
  void askedToLead(long leaderTerm) {
    transferTerm = leaderTerm + 1;
  }

  /// Tells voters the term in which they need not wait for a lease to end.
  void describe(Metadata request) {
    if (transferTerm >= 0) {
      request.put(TRANSFER_TERM, Long.toString(transferTerm));
    }
  }

  /// Whether a lease may rest on this member.
  synchronized boolean isHolding() {
    return nanoClock.getAsLong() - heldUntilNanos < 0;
  }

  /// Runs `vote` unless a lease may rest on this member. No heartbeat is accepted meanwhile.
  ///
  /// @return whether it ran
  synchronized boolean tryVote(long candidateTerm, Metadata request, Runnable vote) {
    boolean isTransfer = Long.toString(candidateTerm).equals(request.get(TRANSFER_TERM));
    if (!isTransfer && isHolding()) {
      return false;
    }
    vote.run();
    return true;
  }
}
