package dev.rediscover.consensus;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Decides when a leader may send its replies. The engine executes each command at once, but its
/// reply is held for a **round**, numbered from 1. Each period of leadership has its own instance.
///
/// ```
///   round 7: SET, GET ──▶ append the writes      ──▶ committed ──▶ round 7 is released
///   round 8: GET      ──▶ confirm the leadership ──▶ confirmed ──▶ round 8 is released
/// ```
///
/// Thread: the engine's, including all callbacks.
/// Invariant: a round is released only if it and all earlier rounds have succeeded.
@NullMarked
public final class ReplyRounds {
  /// What a round asks of Raft. `done` is called later, with whether the request has succeeded.
  public interface Raft {
    /// Appends the collected writes to the log. It succeeds when they are committed.
    void append(Consumer<Boolean> done);

    /// Checks with a majority that this server is still the leader.
    void confirmLeadership(Consumer<Boolean> done);

    /// Ends the leadership, and disconnects the clients whose replies are held.
    void stepDown();
  }

  /// With this many rounds in flight, a round with only reads has to wait.
  public static final int IN_FLIGHT_MAX = 8;

  private final Raft raft;

  /// The rounds that have succeeded, but wait for an earlier one.
  private final Set<Long> finished = new HashSet<>();

  /// The newest round that has started, or 0.
  private long lastRound;

  /// The newest round that is released, or 0.
  private long releasedRound;

  /// The newest round with writes while it is in flight, otherwise 0.
  private long writeRound;

  /// Whether replies or writes wait for a round that has not started.
  private boolean isPending;

  public ReplyRounds(Raft raft) {
    this.raft = raft;
  }

  /// Exercise 8.6, step 1: ends an event-loop iteration, and tells whether a round may start.
  ///
  /// @param hasReplies whether this iteration has produced replies, which are reported only once
  /// @param hasWrites whether there are writes that no round has appended yet
  public boolean isDue(boolean hasReplies, boolean hasWrites) {
    throw new UnsupportedOperationException(
        "exercise 8.6: remember pending work, and tell whether its round may start");
  }

  /// Exercise 8.6, step 1: starts the next round. A snapshot may start one that is not due.
  public void start(boolean hasWrites) {
    throw new UnsupportedOperationException(
        "exercise 8.6: start a round that commits the writes or confirms the leadership");
  }

  /// Exercise 8.6, step 1: takes the outcome of a round. Outcomes arrive in any order.
  private void finish(long round, boolean succeeded) {
    throw new UnsupportedOperationException(
        "exercise 8.6: release the rounds in order, or step down");
  }

  /// Exercise 8.6, step 1: returns the round that the newest replies wait for.
  public long currentRound() {
    throw new UnsupportedOperationException(
        "exercise 8.6: return the round that the newest replies wait for");
  }

  /// Exercise 8.6, step 1: tells whether nothing is pending and every round is released.
  public boolean isIdle() {
    throw new UnsupportedOperationException(
        "exercise 8.6: tell whether no reply or write is waiting");
  }

  /// The server sends the replies of all rounds up to this one.
  public long releasedRound() {
    return releasedRound;
  }
}
