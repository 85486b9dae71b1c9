package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.Place;
import dev.rediscover.storage.GroupCommit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Batches the writes of one period of leadership, and tracks which replies may be sent. It is
/// created when the member becomes the leader and discarded when it steps down.
///
/// Replies wait for a numbered *round*. A round with writes appends a batch to the log; a round
/// with only reads confirms the leadership (ReadIndex or lease).
///
/// ```
///   round 7: SET, GET  ──▶ append a batch ──▶ committed ──▶ the replies of round 7 are sent
///   round 8: GET       ──▶ ReadIndex      ──▶ confirmed ──▶ the replies of round 8 are sent
/// ```
///
/// Normally one batch is in flight, and writes that arrive meanwhile form the next.
///
/// Thread: engine.
/// Invariant: rounds are acknowledged in order, and batches are committed in order.
@NullMarked
final class RaftWriteBatcher {
  private static final int ROUNDS_IN_FLIGHT_MAX = 8;
  private static final int NO_DATABASE = -1;

  private record Deferred(long batch, Runnable action) {}

  private final long term;
  private final EntryChunks.Writer writes = new EntryChunks.Writer();
  private final GroupCommit groupCommit = new GroupCommit();
  private final TreeSet<Long> finishedOutOfOrder = new TreeSet<>();
  private final Map<Long, CompletableFuture<Place>> commitWaiters = new HashMap<>();
  private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();

  private int database = NO_DATABASE;
  private long writeCount;
  private long lastRound;
  private long acknowledgedRound;

  /// The round whose batch is in flight, or 0.
  private long writeRound;

  private boolean isRoundPending;
  private long lastBatch;
  private long committedBatch;

  /// The size of the batches that are in flight.
  private long sentBytes;

  RaftWriteBatcher(long term) {
    this.term = term;
  }

  long term() {
    return term;
  }

  /// Adds the effect of a command that the engine has executed.
  void append(int inDatabase, Slice resp) {
    if (inDatabase != database) {
      database = inDatabase;
      byte[] select = ("SELECT " + inDatabase + "\r\n").getBytes(StandardCharsets.US_ASCII);
      writes.write(select, 0, select.length);
    }
    writes.write(resp.array(), resp.offset(), resp.length());
    writeCount++;
  }

  /// Runs an action when the batch that is being collected is committed, and never if it is not.
  void afterCommit(Runnable action) {
    deferred.add(new Deferred(lastBatch + 1, action));
  }

  /// The size of the writes that are being collected or in flight.
  long bufferedBytes() {
    return sentBytes + writes.size();
  }

  boolean hasWrites() {
    return !writes.isEmpty();
  }

  /// Whether a round can start at the end of this event-loop iteration.
  ///
  /// @param hasReplies whether clients began to wait in this iteration
  boolean isRoundDue(boolean hasReplies) {
    isRoundPending |= hasReplies || hasWrites();
    long inFlight = lastRound - acknowledgedRound - finishedOutOfOrder.size();
    return isRoundPending && (hasWrites() ? writeRound == 0 : inFlight < ROUNDS_IN_FLIGHT_MAX);
  }

  /// How long a due round should wait for clients that are about to write; not positive if it
  /// should start now.
  long delayNanos(long nowNanos) {
    return hasWrites() ? groupCommit.patienceNanos(writeCount, nowNanos) : 0;
  }

  /// Starts a round and returns its number.
  long startRound() {
    isRoundPending = false;
    return ++lastRound;
  }

  /// Takes the pending writes as the batch of the round that has just started.
  List<byte[]> takeBatch() {
    writeRound = lastRound;
    sentBytes += writes.size();
    groupCommit.begins(writeCount);
    database = NO_DATABASE;
    return writes.take(EntryChunks.authorOf(term), ++lastBatch);
  }

  void finishRound(long round, long nowNanos, long tookNanos) {
    if (round == writeRound) {
      writeRound = 0;
      sentBytes = 0;
      groupCommit.ends(writeCount, nowNanos, tookNanos);
    }
    finishedOutOfOrder.add(round);
    while (finishedOutOfOrder.remove(acknowledgedRound + 1)) {
      acknowledgedRound++;
    }
  }

  /// Whether a committed entry came from this batcher, so that the engine already has its writes.
  boolean isOwn(Place at, byte[] chunk) {
    return at.term() == term && EntryChunks.author(chunk) == EntryChunks.authorOf(term);
  }

  /// Records that the last chunk of a batch is committed.
  void onCommitted(long batch, Place at) {
    if (batch != committedBatch + 1 || batch > lastBatch) {
      throw new IllegalStateException("Batch " + batch + " committed after " + committedBatch);
    }
    committedBatch = batch;
    while (!deferred.isEmpty() && deferred.getFirst().batch() == batch) {
      deferred.removeFirst().action().run();
    }
    CompletableFuture<Place> waiter = commitWaiters.remove(batch);
    if (waiter != null) {
      waiter.complete(at);
    }
  }

  /// The log position of the newest batch, which must be uncommitted, once it is committed.
  CompletableFuture<Place> whenCommitted() {
    return commitWaiters.computeIfAbsent(lastBatch, _ -> new CompletableFuture<>()).copy();
  }

  /// Fails the futures of [#whenCommitted()].
  void abandon(Exception why) {
    List.copyOf(commitWaiters.values()).forEach(waiter -> waiter.completeExceptionally(why));
  }

  /// Whether the engine holds writes that are not committed.
  boolean isAhead() {
    return lastBatch > committedBatch || hasWrites();
  }

  /// Whether every write is committed and no reply is waiting.
  boolean isIdle() {
    return !isAhead() && !isRoundPending && acknowledgedRound == lastRound;
  }

  /// The round that replies written in this event-loop iteration wait for.
  long currentRound() {
    return isRoundPending ? lastRound + 1 : lastRound;
  }

  long acknowledgedRound() {
    return acknowledgedRound;
  }
}
