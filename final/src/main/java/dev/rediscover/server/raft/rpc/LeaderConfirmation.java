package dev.rediscover.server.raft.rpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.apache.ratis.thirdparty.io.grpc.Metadata.ASCII_STRING_MARSHALLER;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Confirms before a read that this member is still the leader.
///
/// With **ReadIndex**, a majority must acknowledge a heartbeat that was sent after the read began.
/// With a **lease**, a slightly older heartbeat is enough, because [VoteGuard] makes a follower
/// withhold its vote for that long. The lease is off while any member has another election timeout
/// or doesn't report one, and for the rest of a term in which a leadership transfer began.
///
/// This replaces both checks of Ratis 3.3.0. Its lease assumes equal timeouts, and its ReadIndex
/// skips the heartbeat if the commit index is unchanged, as it is on a partitioned leader.
///
/// Thread: any.
@NullMarked
final class LeaderConfirmation {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderConfirmation.class);
  private static final Metadata.Key<String> ELECTION_TIMEOUT =
      Metadata.Key.of("raft-election-timeout", ASCII_STRING_MARSHALLER);

  /// Leaves room for clocks that run at different speeds.
  private static final double LEASE_SHARE = 0.9;

  /// A follower's latest acknowledgement, with the time at which the request was sent.
  private record Ack(long term, long sentNanos, boolean hasSameTimeout) {}

  private record Read(Division division, long term, long beganNanos, CompletableFuture<Void> done) {
    boolean isDeposed() {
      DivisionInfo info = division.getInfo();
      return !info.isLeader() || !info.isAlive() || info.getCurrentTerm() != term;
    }
  }

  private final String electionTimeout;
  private final boolean allowsLease;
  private final long leaseNanos;
  private final LongSupplier nanoClock;
  private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();
  private final Map<RaftPeerId, Ack> acks = new HashMap<>();
  private final List<Read> waiting = new ArrayList<>();
  private long transferTerm = -1;

  LeaderConfirmation(int electionTimeoutMillis, boolean allowsLease, LongSupplier nanoClock) {
    this.electionTimeout = Integer.toString(electionTimeoutMillis);
    this.allowsLease = allowsLease;
    this.leaseNanos =
        (long) (LEASE_SHARE * MILLISECONDS.toNanos(VoteGuard.holdMillis(electionTimeoutMillis)));
    this.nanoClock = nanoClock;
  }

  /// Completes when the leadership is confirmed, and fails if it ends first. On a follower it
  /// completes at once, because the leader runs this check when the follower asks it.
  CompletableFuture<Void> confirm(Division division) {
    long term = division.getInfo().getCurrentTerm();
    if (!division.getInfo().isLeader()) {
      return CompletableFuture.completedFuture(null);
    }
    var read = new Read(division, term, nanoClock.getAsLong(), new CompletableFuture<>());
    synchronized (this) {
      waiting.add(read);
    }
    settle();
    if (!read.done().isDone()) {
      appenders.values().forEach(LogAppender::triggerHeartbeat);
    }
    return read.done();
  }

  /// Tells the caller this member's election timeout.
  void describe(Metadata response) {
    response.put(ELECTION_TIMEOUT, electionTimeout);
  }

  /// Records that a follower has accepted this member as the leader of a term.
  ///
  /// @param response the headers of the stream, which ends if the follower restarts
  void acknowledged(RaftPeer follower, long term, long sentNanos, Metadata response) {
    String theirs = response.get(ELECTION_TIMEOUT);
    var ack = new Ack(term, sentNanos, electionTimeout.equals(theirs));
    Ack before;
    synchronized (this) {
      before = acks.get(follower.getId());
      if (before != null && before.sentNanos() - sentNanos > 0) {
        return;
      }
      acks.put(follower.getId(), ack);
    }
    if (allowsLease && !ack.hasSameTimeout() && (before == null || before.hasSameTimeout())) {
      LOG.warn(
          "Reads use ReadIndex instead of a lease: raft-election-timeout is {} here, but {} on {}",
          electionTimeout,
          theirs,
          follower.getClientAddress());
    }
    settle();
  }

  /// Ends the lease, because the target of a transfer may win an election at any time.
  synchronized void transferBegins(long term) {
    transferTerm = Math.max(transferTerm, term);
  }

  void wakeAppenders() {
    appenders.values().forEach(LogAppender::notifyLogAppender);
  }

  /// The leader's sender for a follower, or null if this member has none.
  @Nullable LogAppender appender(RaftPeerId follower) {
    return appenders.get(follower);
  }

  void appenderStarted(LogAppender appender) {
    appenders.put(appender.getFollowerId(), appender);
  }

  /// Ratis stops its appenders when the leader steps down or a member leaves.
  void appenderStopped(LogAppender appender) {
    appenders.remove(appender.getFollowerId(), appender);
    settle();
  }

  /// Completes the reads whose outcome is known, outside the lock because that runs callbacks.
  void settle() {
    List<Runnable> outcomes = new ArrayList<>();
    synchronized (this) {
      waiting.removeIf(read -> {
        if (read.isDeposed()) {
          var deposed = new IOException("this member is no longer the leader");
          return outcomes.add(() -> read.done().completeExceptionally(deposed));
        }
        return isConfirmed(read) && outcomes.add(() -> read.done().complete(null));
      });
    }
    outcomes.forEach(Runnable::run);
  }

  private boolean isConfirmed(Read read) {
    RaftConfiguration members = read.division().getRaftConf();
    Collection<RaftPeer> current = members.getCurrentPeers();
    Collection<RaftPeer> previous = members.getPreviousPeers();
    boolean hasLease =
        allowsLease
            && read.term() > transferTerm
            && haveSameTimeout(current)
            && haveSameTimeout(previous);
    long oldest = read.beganNanos() - (hasLease ? leaseNanos : 0);
    Predicate<RaftPeer> confirms =
        peer -> {
          Ack ack = acks.get(peer.getId());
          return peer.getId().equals(read.division().getId())
              || (ack != null && ack.term() == read.term() && ack.sentNanos() - oldest > 0);
        };
    return isMajority(current, confirms) && (previous.isEmpty() || isMajority(previous, confirms));
  }

  /// A member that has never answered doesn't count, since no lease rests on it.
  private boolean haveSameTimeout(Collection<RaftPeer> peers) {
    return peers.stream()
        .map(peer -> acks.get(peer.getId()))
        .allMatch(ack -> ack == null || ack.hasSameTimeout());
  }

  private static boolean isMajority(Collection<RaftPeer> peers, Predicate<RaftPeer> counts) {
    return 2 * peers.stream().filter(counts).count() > peers.size();
  }
}
