package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.ReplyRounds;
import dev.rediscover.storage.Durability;
import dev.rediscover.storage.Spool;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The leadership and snapshot lifecycle of a member, from opening its Raft log to closing it. This
/// is a state machine without I/O, so a test can drive it with events in any order.
///
/// ```
///   RECOVERING ──▶ FOLLOWER ◀──▶ LEADER ◀──▶ DRAINING ──▶ TRANSFERRING
///                    ▲  ▲                       │             │
///                    │  └───────────────────────┘             │      any state ──▶ CLOSED
///                    └────────────────────────────────────────┘
/// ```
///
/// The leader executes commands first and logs their effects afterwards, holding the replies until
/// the commit. Its engine is therefore ahead of the log, and three rules keep that safe:
///
/// - All state of a period of leadership is in one [RaftWriteBatcher]. A completion that belongs to
///   an earlier batcher is ignored.
/// - A leader that steps down with uncommitted writes closes the session. `CLOSED` is final and
///   ignores every event; a new session rebuilds the engine from the snapshot and the log.
/// - A snapshot is published only when everything in it is committed, under the position of its
///   last batch. Closing the session or installing the leader's snapshot cancels it.
///
/// Thread: engine.
/// Invariant: there is a batcher exactly in `LEADER` and `DRAINING`. In `FOLLOWER` and
/// `TRANSFERRING` the engine holds committed writes only.
@NullMarked
final class RaftSession implements Durability {
  enum State {
    /// The log is being opened and the snapshot loaded.
    RECOVERING,
    FOLLOWER,
    LEADER,
    /// Clients are paused while the last writes commit.
    DRAINING,
    /// Clients are paused while another member takes over.
    TRANSFERRING,
    CLOSED;

    boolean canBecome(State next) {
      return switch (next) {
        case RECOVERING -> false;
        case FOLLOWER -> this != FOLLOWER && this != CLOSED;
        case LEADER -> this == FOLLOWER || this == DRAINING || this == TRANSFERRING;
        case DRAINING -> this == LEADER;
        case TRANSFERRING -> this == DRAINING;
        case CLOSED -> this != CLOSED;
      };
    }
  }

  /// A sample of the Raft node's role. It may be out of date when it is delivered, but it must be
  /// delivered after all entries that the node had applied when it was taken.
  ///
  /// @param isReadyLeader whether the node leads and has applied all entries of earlier terms
  /// @param leader the leader that the node knows of
  record Status(long term, boolean isReadyLeader, @Nullable Member leader) {}

  /// What the session asks of the log, the engine and the clients. Callbacks run later, never
  /// inside the call.
  interface Effects {
    /// Appends chunks in order, and stops at the first one that is rejected.
    ///
    /// @param done receives whether all were committed, after they have been applied
    /// @return false if a chunk was rejected, in which case `done` is not called
    boolean append(List<byte[]> chunks, Consumer<Boolean> done);

    /// Runs ReadIndex. `done` is called after all entries up to the read index have been applied.
    void confirm(Consumer<Boolean> done);

    /// Asks Raft to transfer the leadership, and reports the role that results.
    void transfer(Member target, Consumer<Status> done);

    /// Executes a committed batch that the engine does not have yet.
    void apply(List<byte[]> chunks, TermIndex at);

    /// Ends an event-loop iteration after this delay even if no client is active.
    void wakeIn(long nanos);

    /// Disconnects the clients whose replies are held, because their outcome is unknown.
    void abortHeldReplies();

    /// Called before the leader gives up its term for any reason but a transfer or a shutdown.
    void onStepDown(long term, String reason);

    /// Called when the member stops serving as the leader.
    ///
    /// @param successor the target of a leadership transfer
    void onLeadershipEnded(@Nullable Member successor);

    /// Called when the state or the known leader has changed.
    void onRoleChanged();

    /// Replaces this session, which is now closed, with a new one.
    void restart(String reason);
  }

  private record Transfer(Member target, CompletableFuture<Member> result) {}

  /// How long the last leader is still reported after the node has lost it.
  private static final long LEADER_MEMORY_NANOS = 250_000_000;

  private static final String NO_MAJORITY = "a majority did not confirm it as the leader";

  private final Member self;
  private final Effects effects;
  private final LongSupplier nanoClock;
  private final EntryChunks.Assembler assembler;

  private State state = State.RECOVERING;
  private @Nullable RaftWriteBatcher batcher;
  private @Nullable Member otherLeader;
  private @Nullable Transfer transfer;
  private @Nullable CompletableFuture<TermIndex> snapshot;

  /// The position of the last committed batch; null if there has been none since the last load.
  private @Nullable TermIndex committed;

  /// Whether the engine has a change that could not be added to the log.
  private boolean hasUnloggedChange;

  private boolean isWakeUpScheduled;
  private long leaderSeenNanos;

  RaftSession(Member self, Effects effects, LongSupplier nanoClock, Spool spool) {
    this.self = self;
    this.effects = effects;
    this.nanoClock = nanoClock;
    this.assembler = new EntryChunks.Assembler(spool);
  }

  State state() {
    return state;
  }

  boolean leads() {
    return batcher != null;
  }

  @Nullable Member leader() {
    return leads() ? self : otherLeader;
  }

  /// Identifies the current period of leadership by reference; null on a follower.
  @Nullable Object leadership() {
    return batcher;
  }

  // Events from the Raft node

  /// Adopts the node's role. The first status ends the recovery.
  void onStatus(Status status) {
    if (state == State.CLOSED) {
      return;
    }
    Member before = otherLeader;
    if (status.leader() != null) {
      otherLeader = status.leader().equals(self) ? null : status.leader();
      leaderSeenNanos = nanoClock.getAsLong();
    } else if (nanoClock.getAsLong() - leaderSeenNanos > LEADER_MEMORY_NANOS) {
      otherLeader = null;
    }
    if (state == State.RECOVERING) {
      moveTo(State.FOLLOWER);
    }
    if (batcher != null && (!status.isReadyLeader() || status.term() != batcher.term())) {
      stepDown(status.term() > batcher.term() ? "term " + status.term() + " began" : NO_MAJORITY);
    }
    if (state == State.FOLLOWER && canLead(status)) {
      lead(status.term());
    } else if (!Objects.equals(before, otherLeader)) {
      effects.onRoleChanged();
    }
  }

  private boolean canLead(Status status) {
    return status.isReadyLeader()
        && !hasUnloggedChange
        && (committed == null || committed.getTerm() <= status.term());
  }

  private void lead(long term) {
    batcher = new RaftWriteBatcher(term, new RoundRequests());
    otherLeader = null;
    isWakeUpScheduled = false;
    moveTo(State.LEADER);
  }

  /// Takes the next committed entry.
  void onCommitted(TermIndex at, byte[] chunk) {
    if (batcher != null && batcher.isOwn(at, chunk)) {
      long batch = EntryChunks.batchNumber(chunk);
      if (batch > 0) {
        committed = at;
        batcher.onCommitted(batch, at);
      }
      return;
    }
    if (batcher != null) {
      stepDown("an entry of a later term was committed");
    }
    if (state == State.CLOSED) {
      return;
    }
    if (EntryChunks.isFenced(chunk, at.getTerm())) {
      assembler.clear();
      return;
    }
    List<byte[]> batch = assembler.add(chunk);
    if (batch != null) {
      effects.apply(batch, at);
      assembler.clear();
      committed = at;
    }
  }

  /// Prepares for a snapshot to replace the engine's data.
  ///
  /// @return whether the caller should load it, which is false once the session is closed
  boolean onLoad() {
    if (batcher != null) {
      stepDown("another leader sent a snapshot");
    }
    cancelSnapshot(new IOException("the leader's snapshot replaces it"));
    assembler.clear();
    committed = null;
    return state != State.CLOSED;
  }

  // Events from the engine

  /// Records a change that the engine has made. If it cannot be logged, the session restarts at the
  /// end of the event-loop iteration, which undoes the change before any reply is sent.
  void onWrite(int database, Slice resp) {
    if (batcher == null || hasUnloggedChange) {
      hasUnloggedChange = true;
      return;
    }
    try {
      batcher.append(database, resp);
    } catch (OutOfMemoryError _) {
      hasUnloggedChange = true;
    }
  }

  /// The memory of the writes that are not committed yet.
  long bufferedBytes() {
    return batcher == null ? 0 : batcher.bufferedBytes();
  }

  /// Runs an action once the change that the engine has just made is committed. A follower makes
  /// committed changes only.
  void afterCommit(Runnable action) {
    if (batcher == null) {
      action.run();
    } else {
      batcher.afterCommit(action);
    }
  }

  /// Ends an event-loop iteration.
  ///
  /// @param hasReplies whether clients began to wait in it
  void endIteration(boolean hasReplies) {
    restartIfUnlogged();
    if (batcher != null && batcher.rounds().isDue(hasReplies, batcher.hasWrites())) {
      long delay = batcher.delayNanos(nanoClock.getAsLong());
      if (delay <= 0) {
        startRound(batcher);
      } else if (!isWakeUpScheduled) {
        isWakeUpScheduled = true;
        effects.wakeIn(delay);
      }
    }
    // This iteration's replies get their round only after this call, so they need the batcher.
    if (state == State.DRAINING && !hasReplies && batcher != null && batcher.isIdle()) {
      handOver(Objects.requireNonNull(transfer).target());
    }
  }

  private void restartIfUnlogged() {
    if (hasUnloggedChange) {
      restart("a change could not be written to the Raft log");
    }
  }

  private void startRound(RaftWriteBatcher owner) {
    isWakeUpScheduled = false;
    owner.rounds().start(owner.hasWrites());
  }

  /// Carries out the requests of the current batcher's rounds, and drops an outcome that arrives
  /// after its leadership has ended.
  private final class RoundRequests implements ReplyRounds.Raft {
    @Override
    public void append(Consumer<Boolean> done) {
      RaftWriteBatcher owner = Objects.requireNonNull(batcher);
      long startNanos = nanoClock.getAsLong();
      boolean accepted;
      try {
        List<byte[]> chunks = owner.takeBatch();
        long batch = owner.lastBatch();
        accepted =
            effects.append(
                chunks,
                succeeded -> {
                  if (succeeded) {
                    long now = nanoClock.getAsLong();
                    owner.finishBatch(batch, now, now - startNanos);
                  }
                  report(owner, done, succeeded);
                });
      } catch (OutOfMemoryError _) {
        accepted = false;
      }
      if (!accepted) {
        restart("the Raft log rejected a write");
      }
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> done) {
      RaftWriteBatcher owner = Objects.requireNonNull(batcher);
      effects.confirm(succeeded -> report(owner, done, succeeded));
    }

    private void report(RaftWriteBatcher owner, Consumer<Boolean> done, boolean succeeded) {
      if (owner.equals(batcher)) {
        done.accept(succeeded);
      }
    }

    @Override
    public void stepDown() {
      RaftSession.this.stepDown(NO_MAJORITY);
    }
  }

  /// The log position that matches the engine's data at this moment. The future completes when that
  /// position is committed, and fails if the session closes first.
  CompletableFuture<TermIndex> position() {
    restartIfUnlogged();
    if (batcher != null && batcher.hasWrites()) {
      startRound(batcher);
    }
    if (batcher != null && batcher.isAhead()) {
      return batcher.whenCommitted();
    }
    return state == State.CLOSED || committed == null
        ? CompletableFuture.failedFuture(new IOException("no new entry has been applied"))
        : CompletableFuture.completedFuture(committed);
  }

  // Snapshots

  /// Takes a snapshot of the engine's data at this moment.
  ///
  /// @param write starts writing the file, and returns a future that completes when it is durable
  /// @return the position to publish the file under; fails if the file must not be published
  CompletableFuture<TermIndex> snapshot(Supplier<CompletableFuture<?>> write) {
    if (snapshot != null && !snapshot.isDone()) {
      return CompletableFuture.failedFuture(new IOException("another one is in progress"));
    }
    CompletableFuture<TermIndex> position = position();
    snapshot =
        position.isCompletedExceptionally() ? position : write.get().thenCompose(_ -> position);
    return snapshot;
  }

  private void cancelSnapshot(IOException why) {
    if (snapshot != null) {
      snapshot.completeExceptionally(why);
      snapshot = null;
    }
  }

  // Leadership transfer

  /// Pauses clients, waits for their writes to commit, and makes another member the leader.
  ///
  /// @return completes with `target` when it leads
  CompletableFuture<Member> transferTo(Member target) {
    if (state != State.LEADER) {
      return CompletableFuture.failedFuture(
          new IOException("this member is not the leader, or a transfer is in progress"));
    }
    CompletableFuture<Member> result = new CompletableFuture<>();
    transfer = new Transfer(target, result);
    moveTo(State.DRAINING);
    return result;
  }

  /// Resumes clients if the transfer is still waiting for their writes.
  void cancelDrain() {
    if (state == State.DRAINING) {
      moveTo(State.LEADER);
      endTransfer("the pending writes did not commit in time");
    }
  }

  private void handOver(Member target) {
    batcher = null;
    moveTo(State.TRANSFERRING);
    effects.onLeadershipEnded(target);
    effects.transfer(target, status -> onTransferEnded(target, status));
  }

  private void onTransferEnded(Member target, Status status) {
    if (state != State.TRANSFERRING) {
      return;
    }
    if (canLead(status)) {
      lead(status.term());
    } else {
      otherLeader = self.equals(status.leader()) ? null : status.leader();
      moveTo(State.FOLLOWER);
    }
    endTransfer(target.equals(leader()) ? null : target.address() + " did not become the leader");
  }

  private void endTransfer(@Nullable String failure) {
    Transfer ended = transfer;
    transfer = null;
    if (ended != null && failure == null) {
      ended.result().complete(ended.target());
    } else if (ended != null) {
      ended.result().completeExceptionally(new IOException(failure));
    }
  }

  // Stepping down and closing

  private void stepDown(String reason) {
    if (hasUnloggedChange || Objects.requireNonNull(batcher).isAhead()) {
      restart(reason);
      return;
    }
    effects.onStepDown(Objects.requireNonNull(batcher).term(), reason);
    effects.abortHeldReplies();
    batcher = null;
    moveTo(State.FOLLOWER);
    effects.onLeadershipEnded(null);
    endTransfer(reason);
  }

  /// Closes the session and asks for a new one.
  void restart(String reason) {
    if (state == State.CLOSED) {
      return;
    }
    boolean isAhead = batcher != null && batcher.isAhead();
    if (batcher != null) {
      effects.onStepDown(batcher.term(), reason);
    }
    close();
    effects.restart(isAhead ? "this member has uncommitted writes and " + reason : reason);
  }

  /// Closes the session. From now on it does not touch the engine.
  void close() {
    if (state == State.CLOSED) {
      return;
    }
    assembler.clear();
    RaftWriteBatcher last = batcher;
    effects.abortHeldReplies();
    batcher = null;
    otherLeader = null;
    moveTo(State.CLOSED);
    IOException why = new IOException("the Raft log was closed");
    cancelSnapshot(why);
    if (last != null) {
      last.abandon(why);
      effects.onLeadershipEnded(null);
    }
    endTransfer(why.getMessage());
  }

  private void moveTo(State next) {
    boolean needsBatcher = next == State.LEADER || next == State.DRAINING;
    if (!state.canBecome(next) || needsBatcher != leads()) {
      throw new IllegalStateException("Illegal Raft session transition: " + state + " to " + next);
    }
    state = next;
    effects.onRoleChanged();
  }

  // What replies wait for

  @Override
  public boolean isAwaited() {
    return leads();
  }

  /// A read may have seen uncommitted writes, and it is stale if another member leads by now.
  @Override
  public boolean coversReads() {
    return true;
  }

  @Override
  public long appended() {
    return batcher == null ? 0 : batcher.rounds().currentRound();
  }

  /// Without a batcher, every reply that is still held was acknowledged before a transfer.
  @Override
  public long acknowledged() {
    return batcher == null ? Long.MAX_VALUE : batcher.rounds().releasedRound();
  }
}
