package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.ReplyRounds;
import dev.rediscover.storage.GroupCommit;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;

/// Batches the writes of one period of leadership, whose [ReplyRounds] decide when a batch is
/// appended. It is created when the member becomes the leader and discarded when it steps down.
///
/// Normally one batch is in flight, and writes that arrive meanwhile form the next.
///
/// Thread: engine.
/// Invariant: batches are committed in order.
@NullMarked
final class RaftWriteBatcher {
  private static final int NO_DATABASE = -1;

  private record Deferred(long batch, Runnable action) {}

  private final long term;
  private final ReplyRounds rounds;
  private final EntryChunks.Writer writes = new EntryChunks.Writer();
  private final GroupCommit groupCommit = new GroupCommit();
  private final Map<Long, CompletableFuture<TermIndex>> commitWaiters = new HashMap<>();
  private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();

  private int database = NO_DATABASE;
  private long writeCount;
  private long lastBatch;
  private long committedBatch;

  /// The size of the batches that are in flight.
  private long sentBytes;

  RaftWriteBatcher(long term, ReplyRounds.Raft raft) {
    this.term = term;
    this.rounds = new ReplyRounds(raft);
  }

  ReplyRounds rounds() {
    return rounds;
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

  /// How long a due round should wait for clients that are about to write; not positive if it
  /// should start now.
  long delayNanos(long nowNanos) {
    return hasWrites() ? groupCommit.patienceNanos(writeCount, nowNanos) : 0;
  }

  /// Takes the pending writes as the batch of the round that has just started.
  List<byte[]> takeBatch() {
    sentBytes += writes.size();
    groupCommit.begins(writeCount);
    database = NO_DATABASE;
    return writes.take(EntryChunks.authorOf(term), ++lastBatch);
  }

  /// The number of the newest batch that was taken.
  long lastBatch() {
    return lastBatch;
  }

  /// Records that the round of a batch has succeeded.
  void finishBatch(long batch, long nowNanos, long tookNanos) {
    if (batch == lastBatch) {
      sentBytes = 0;
      groupCommit.ends(writeCount, nowNanos, tookNanos);
    }
  }

  /// Whether a committed entry came from this batcher, so that the engine already has its writes.
  boolean isOwn(TermIndex at, byte[] chunk) {
    return at.getTerm() == term && EntryChunks.author(chunk) == EntryChunks.authorOf(term);
  }

  /// Records that the last chunk of a batch is committed.
  void onCommitted(long batch, TermIndex at) {
    if (batch != committedBatch + 1 || batch > lastBatch) {
      throw new IllegalStateException("Batch " + batch + " committed after " + committedBatch);
    }
    committedBatch = batch;
    while (!deferred.isEmpty() && deferred.getFirst().batch() == batch) {
      deferred.removeFirst().action().run();
    }
    CompletableFuture<TermIndex> waiter = commitWaiters.remove(batch);
    if (waiter != null) {
      waiter.complete(at);
    }
  }

  /// The log position of the newest batch, which must be uncommitted, once it is committed.
  CompletableFuture<TermIndex> whenCommitted() {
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
    return !isAhead() && rounds.isIdle();
  }
}
