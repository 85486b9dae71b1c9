package dev.rediscover.server.migration;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.cluster.Flags;
import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.migration.SlotExport;
import dev.rediscover.migration.SlotExportEffects;
import dev.rediscover.resp.RespValue;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.Persistence;
import dev.rediscover.server.migration.SlotMigration.State;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The source's side of one migration: it connects a [SlotExport] to a link, a snapshot and the
/// paused clients.
///
/// ```
///   SYNCSLOTS BEGIN   SET ... RESTORE ...   SYNCSLOTS STREAM   write ... write   SYNCSLOTS TAKE
///   |------------- commands before the stream ------------|   |--- counted ---|
/// ```
///
/// The target replies to every command, so the number of replies shows how many writes it has
/// applied. GIVEN is not persisted: a restarted node serves no client for two seconds, and learns
/// the owner of the slots in that time.
///
/// Thread: engine.
@NullMarked
final class ExportJob implements SlotExportEffects<byte[]>, SlotLink.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(ExportJob.class);

  /// The unacknowledged writes at which the pause begins. A target applies them in milliseconds.
  private static final int MAX_LAG = 1000;

  private static final long MAX_PAUSE_MILLIS = 1000;
  private static final long MAX_BUFFERED_BYTES = 256 << 20;

  /// The memory of a buffered write beyond its bytes.
  private static final int WRITE_OVERHEAD_BYTES = 32;

  /// A value is serialized into a buffer that doubles, then copied into a command.
  private static final int VALUE_COPIES = 3;

  private static final String TOO_SLOW = "the target is too slow, and the migration buffer is full";

  final SlotMigration migration;
  private final NodeContext context;
  private final Persistence persistence;
  private final SlotOwnership ownership;
  private final MigratedKeyCleanup cleanup;
  private final Function<SlotLink.Listener, SlotLink> links;
  private final long epoch;

  /// Receives no writes in CONNECTING, because the snapshot will contain them.
  private final SlotExport<byte[]> machine = SlotExport.begin(this, MAX_LAG, MAX_PAUSE_MILLIS);

  private final WriteThrottle throttle = new WriteThrottle(MAX_PAUSE_MILLIS);
  private final TargetShard shard;
  private SlotLink link;
  private boolean isThrottled;

  /// When the handover began, and whether clients get an error because it is overdue.
  private long givenMillis;

  private boolean isInDoubt;

  /// Present only in SNAPSHOT.
  private @Nullable SlotSnapshot snapshot;

  /// The replies on the current link.
  private long replies;

  /// The number of the reply to BEGIN, then to STREAM, and in GIVEN to TAKE or OWNER.
  private long awaitedReply = Long.MAX_VALUE;

  private long deferredWrites;

  /// The size of the largest value in the snapshot, which is buffered in one piece.
  private long largestValueBytes;

  private boolean inTransaction;
  private long transactionBytes;

  /// The target can read nothing while a transaction runs, so that is buffered whole as well.
  private long largestTransactionBytes;

  /// Starts the export by connecting to the target.
  ExportJob(
      SlotMigration migration,
      NodeContext context,
      Persistence persistence,
      SlotOwnership ownership,
      MigratedKeyCleanup cleanup,
      Function<SlotLink.Listener, SlotLink> links) {
    this.migration = migration;
    this.context = context;
    this.persistence = persistence;
    this.ownership = ownership;
    this.cleanup = cleanup;
    this.links = links;
    epoch = ownership.map().myself().configEpoch();
    shard = new TargetShard(ownership, migration.target);
    connect();
  }

  private void connect() {
    ClusterNode target = shard.primary();
    link = links.apply(this);
    if (target == null) {
      link.close();
    } else {
      link.connect(target.ip(), target.port());
    }
  }

  boolean holdsSnapshotLock() {
    return snapshot != null;
  }

  private boolean isIn(State state) {
    return migration.state() == state;
  }

  @Override
  public void connected() {
    migration.acknowledge();
    replies = 0;
    awaitedReply = link.logIn() + 1L;
    link.send(
        isIn(State.GIVEN)
            ? migration.syncCommand("OWNER")
            : migration.syncCommand("BEGIN", Long.toString(epoch)));
  }

  @Override
  public void replied(RespValue reply) {
    replies++;
    migration.acknowledge();
    if (isIn(State.GIVEN)) {
      handoverReplied(reply);
    } else if (reply instanceof RespValue.Failure(String error)) {
      fail("the target replied: " + error);
    } else if (isIn(State.CONNECTING)) {
      startSnapshotIfReady();
    } else if (!isIn(State.SNAPSHOT) && replies >= awaitedReply) {
      throttle.onApplied(replies - awaitedReply);
      machine.applied(context.nowMillis(), replies - awaitedReply);
      applyThrottle();
    }
  }

  /// Call it between commands only, because a script cannot wait halfway.
  private void applyThrottle() {
    if (machine.state() == SlotExport.State.STREAM && isThrottled != throttle.holdsWrites()) {
      if (isThrottled) {
        resume();
      } else {
        isThrottled = true;
        ownership.pause(migration.slots, false);
      }
    }
  }

  /// Only a definite answer ends the handover. A target that replies with another error, such as
  /// LOADING, may have taken the slots, so it is asked again on a new link.
  private void handoverReplied(RespValue reply) {
    if (reply instanceof RespValue.Failure(String error)) {
      if (error.startsWith(ImportJob.NOT_TAKEN)) {
        abortHandover(State.FAILED, "the target replied: " + error);
      } else {
        link.close();
      }
    } else if (replies == awaitedReply) {
      if (!(reply instanceof RespValue.Int(long taken) && taken == 0)) {
        machine.taken();
      } else if (shard.primaryId().equals(migration.target)) {
        abortHandover(State.FAILED, "the target did not take ownership of the slots");
      } else if (!ownership.owned(migration.slots).isEmpty()) {
        reclaim(State.FAILED, "the target was replaced by a replica that does not own the slots");
      }
    }
  }

  @Override
  public void ended(String reason) {
    fail(reason);
  }

  private void startSnapshotIfReady() {
    if (isIn(State.CONNECTING) && replies == awaitedReply && !persistence.snapshotLock().isHeld()) {
      snapshot =
          new SlotSnapshot(
              context,
              persistence.formats(),
              migration.slots,
              link,
              this::snapshotSent,
              this::mayBuffer,
              this::failAfterCommand);
      migration.transitionTo(State.SNAPSHOT);
    }
  }

  private void snapshotSent() {
    if (snapshot == null) {
      // Writing the last batch broke the link.
      return;
    }
    awaitedReply += snapshot.commands() + 1;
    closeSnapshot();
    migration.transitionTo(State.STREAM);
    link.send("CLUSTER", "SYNCSLOTS", "STREAM");
    machine.snapshotSent();
    migration.deferredBytes = 0;
    deferredWrites = 0;
  }

  private void closeSnapshot() {
    if (snapshot != null) {
      snapshot.close();
      snapshot = null;
    }
  }

  /// Whether writes to the slots must be passed to [#written].
  boolean forwardsWrites() {
    return isIn(State.SNAPSHOT) || isIn(State.STREAM) || isIn(State.PAUSED);
  }

  /// Marks the start or the end of a transaction's or script's writes.
  void setInTransaction(boolean begins) {
    inTransaction = begins;
    transactionBytes = 0;
  }

  /// Forwards a write to one of the slots. The bytes are valid only during the call.
  void written(Slice command) {
    if (!forwardsWrites()) {
      return;
    }
    boolean isDeferred = isIn(State.SNAPSHOT);
    if (inTransaction) {
      transactionBytes += command.length() + WRITE_OVERHEAD_BYTES;
      largestTransactionBytes = Math.max(largestTransactionBytes, transactionBytes);
    }
    if (bufferedBytes() + command.length() > bufferLimit()) {
      fail(isDeferred ? "the migration buffer overflowed during the snapshot transfer" : TOO_SLOW);
      return;
    }
    if (isDeferred) {
      migration.deferredBytes += command.length();
      deferredWrites++;
    }
    machine.written(command.toBytes());
  }

  /// Returns the memory of the snapshot and the writes that the target has not received.
  long bufferedBytes() {
    long unsent = link.unsentBytes() + (snapshot == null ? 0 : snapshot.frozenBytes());
    return migration.isFinished()
        ? 0
        : migration.deferredBytes + WRITE_OVERHEAD_BYTES * deferredWrites + unsent;
  }

  private long bufferLimit() {
    MemoryCeiling ceiling = context.engine().budget().ceiling();
    long direct = JvmMemoryLimits.ofThisJvm().directBytes();
    long limit = Math.min(MAX_BUFFERED_BYTES, Math.min(ceiling.bytes(), direct) / 4);
    // At the ceiling, it is better that the migration fails than that the script does.
    if (ceiling.usedBytes() <= ceiling.bytes()) {
      // The link's buffers may be only half full.
      limit = Math.min(limit + largestTransactionBytes, direct / 8 * 3);
    }
    return limit + largestValueBytes;
  }

  /// Returns whether a value of the snapshot may be sent. If not, the migration fails.
  private boolean mayBuffer(long valueBytes) {
    largestValueBytes = Math.max(largestValueBytes, valueBytes);
    boolean isSlow = bufferedBytes() > bufferLimit() + SlotSnapshot.UNSENT_BYTES_MAX;
    if (!isSlow && context.engine().budget().canAllocate(VALUE_COPIES * valueBytes)) {
      return true;
    }
    failAfterCommand(
        isSlow ? TOO_SLOW : "not enough memory to send a value of " + valueBytes + " bytes");
    return false;
  }

  @Override
  public void send(byte[] write) {
    throttle.onSent();
    link.write(Slice.of(write));
  }

  @Override
  public void pause() {
    migration.transitionTo(State.PAUSED);
    ownership.pause(migration.slots, false);
  }

  @Override
  public void give() {
    migration.transitionTo(State.GIVEN);
    givenMillis = context.nowMillis();
    shard.noteReplicas();
    awaitedReply = replies + 1;
    ownership.pause(migration.slots, true);
    link.send("CLUSTER", "SYNCSLOTS", "TAKE");
  }

  @Override
  public void resume() {
    isThrottled = false;
    ownership.resume(migration.slots);
  }

  @Override
  public void forget() {
    cleanup.add(migration.slots);
    ownership.release(migration.slots, shard.primaryId());
    resume();
    finish(State.SUCCESS, "");
  }

  /// Handles CANCELSLOTMIGRATIONS. In GIVEN it works only if the target has failed. That takes an
  /// operator's decision, because the target may have accepted writes that no other node has.
  void cancel() {
    ClusterNode target = shard.primary();
    if (isIn(State.GIVEN) && (target == null || target.is(Flags.FAILED))) {
      reclaim(State.CANCELLED, "the target has failed");
    } else {
      abort(State.CANCELLED, "");
    }
  }

  /// Fails the export, unless it has reached GIVEN.
  void fail(String reason) {
    abort(State.FAILED, reason);
  }

  private void failAfterCommand(String reason) {
    context.loop().nextTurn(() -> fail(reason));
  }

  private void abort(State outcome, String reason) {
    if (isIn(State.CONNECTING) || (forwardsWrites() && machine.cancel())) {
      finish(outcome, reason);
    }
  }

  /// Ends the handover without the target. If it has taken the slots, the higher epoch wins.
  private void reclaim(State outcome, String reason) {
    ownership.claim(migration.slots, epoch);
    abortHandover(outcome, reason);
  }

  private void abortHandover(State outcome, String reason) {
    machine.refused();
    finish(outcome, reason);
  }

  private void finish(State outcome, String reason) {
    migration.finish(outcome, reason);
    closeSnapshot();
    link.close();
    LOG.info("Slots {} to {}: {} {}", migration.slots, migration.target, outcome.label(), reason);
  }

  /// Starts a waiting snapshot, limits the pause, and detects timeouts and lost ownership.
  void tick(long nowMillis) {
    if (migration.isFinished()) {
      return;
    }
    startSnapshotIfReady();
    machine.tick(nowMillis);
    throttle.tick(nowMillis);
    applyThrottle();
    shard.noteReplicas();
    long timeout = context.config().cluster.clusterNodeTimeout.get();
    boolean hasTimedOut = isWaitingForTarget() && migration.millisSinceAcknowledged() > timeout;
    String obstacle = ownership.obstacle(migration.source, migration.slots);
    if (isIn(State.GIVEN)) {
      pollTarget(hasTimedOut);
    } else if (obstacle != null) {
      fail(obstacle);
    } else if (hasTimedOut) {
      fail("the target timed out");
    }
  }

  /// The target owes no reply while the job waits for the snapshot lock or scans other slots.
  private boolean isWaitingForTarget() {
    if (snapshot != null) {
      return snapshot.isFull();
    }
    return !isIn(State.CONNECTING) || replies != awaitedReply;
  }

  /// Whether this node is now the replica of a node that owns the slots and is not the target.
  private boolean hasSuccessorTakenSlots() {
    return !ownership.table().primary().equals(shard.primaryId())
        && !SlotOwnership.filter(migration.slots, ownership.table()::isCopy).isEmpty();
  }

  private void pollTarget(boolean hasTimedOut) {
    boolean isReplaced = shard.followFailover();
    if (hasSuccessorTakenSlots()) {
      abortHandover(State.FAILED, "a replica has replaced this node");
    } else if (ownership.owned(migration.slots).isEmpty()) {
      machine.taken();
    } else if (shard.primary() == null) {
      reclaim(State.FAILED, "the target is no longer in the cluster");
    } else {
      if (link.isOver() || hasTimedOut || isReplaced) {
        refuseClientsIfOverdue();
        link.close();
        connect();
        migration.acknowledge();
      }
      ownership.releaseClientsIfDown();
    }
  }

  private void refuseClientsIfOverdue() {
    if (!isInDoubt && context.nowMillis() - givenMillis > MAX_PAUSE_MILLIS) {
      isInDoubt = true;
      LOG.warn(
          "Slots {} are unavailable until {} or its successor confirms or denies their handover."
              + " If it has failed for good, run CLUSTER CANCELSLOTMIGRATIONS",
          migration.slots,
          migration.target);
      ownership.refuse(migration.slots);
    }
  }
}
