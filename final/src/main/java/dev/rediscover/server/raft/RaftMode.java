package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.consensus.Member;
import dev.rediscover.resp.RespError;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.Persistence;
import dev.rediscover.server.persistence.StorageGate;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.raft.RaftConsistencyCheck.CheckResult;
import dev.rediscover.server.raft.RaftSession.State;
import dev.rediscover.server.raft.gate.RaftGate;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.shards.RaftShard;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.raft.shards.ShardRoutes;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This server as a member of a Raft group. It opens the log, replaces the [RaftSession] whenever
/// the engine must be rebuilt from the log, and publishes the session's role to the gates.
///
/// ```
///   leader      commands ──▶ engine ──▶ one batch ──▶ committed ──▶ replies are sent
///   follower                                          └──▶ engine.apply
/// ```
///
/// Thread: engine, unless a method says otherwise.
@NullMarked
public final class RaftMode implements RaftDriver.Owner, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RaftMode.class);

  /// The Raft log holds a write in a batch, in an entry and in the messages to the followers.
  private static final int WRITE_COPIES = 3;

  /// The delay between attempts to reopen the log, for example while the disk is full.
  private static final long REOPEN_MILLIS = 1_000;

  /// The same after Ratis has stopped the node, which a removed member sees again and again.
  private static final long STOPPED_MILLIS = 5_000;

  /// Client buffers are freed within seconds, but a longer shortage of memory needs a new process.
  private static final int OUT_OF_MEMORY_ATTEMPTS = 3;

  private static final long DRAIN_MILLIS_MAX = 5_000;

  /// How long a leader that was told to stop keeps redirecting clients to its successor.
  private static final long LINGER_MILLIS = 500;

  private final NodeContext context;
  private final Persistence persistence;
  private final Pause pause;
  private final ClientIo io;
  private final BlockedClients blockedClients;
  private final ShardRoutes routes;
  private final RaftShards shards;
  private final int shard;

  private final RaftStats stats = new RaftStats();
  private final OpenLog open;
  private final RaftDisk disk;
  private final RaftSnapshotFiles snapshotFiles;
  private final RaftConsistencyCheck check;
  private final RaftWatch watch;
  private final PauseDetector pauses;
  private final Completeness completeness = new Completeness(this::updateLoading);

  private @Nullable Member self;
  private @Nullable RaftGate gate;
  private @Nullable RaftDriver driver;
  private @Nullable Member announcedLeader;

  /// Why the last attempt to reopen the log failed, so that each reason is logged once.
  private @Nullable String openFailure;

  private @Nullable String diskError;
  private int outOfMemoryFailures;
  private boolean isRestoring;
  private boolean isClosed;

  /// @param shards all groups of the process
  /// @param shard the number of this server's group

  RaftMode(
      NodeContext context,
      Persistence persistence,
      Pause pause,
      ClientIo io,
      BlockedClients blockedClients,
      Encryption encryption,
      ShardRoutes routes,
      RaftShards shards,
      int shard) {
    this.context = context;
    this.persistence = persistence;
    this.pause = pause;
    this.io = io;
    this.blockedClients = blockedClients;
    this.routes = routes;
    this.shards = shards;
    this.shard = shard;

    this.open = new OpenLog(context.config(), encryption, context.loop(), shard);
    this.disk = new RaftDisk(() -> dir().toFile().getUsableSpace(), Environment::uptimeMillis);
    this.snapshotFiles = new RaftSnapshotFiles(context, persistence, disk);
    this.check = new RaftConsistencyCheck(context, encryption);
    this.watch = new RaftWatch(context, this::driver, this::poll, this::balance, shards, shard);
    this.pauses =
        new PauseDetector(context.config().raft.raftElectionTimeout.get(), System::nanoTime);
  }

  /// Joins the group, or resumes membership.
  ///
  /// @param ownEntry this server in `raft-members`
  void start(Member ownEntry, RaftGate routing) {
    self = ownEntry;
    gate = routing;
    context
        .writeLogs()
        .addMandatory(
            new WriteLog() {
              @Override
              public boolean isOn() {
                return true;
              }

              @Override
              public void append(int database, Slice resp) {
                session().onWrite(database, resp);
              }
            },
            WRITE_COPIES,
            () -> driver == null ? 0 : session().bufferedBytes());
    if (shards.count() > 1) {
      routes.start(self);
    }

    open(why -> context.fatal().accept("The Raft log cannot be opened: " + why));
    watch.start();
    pauses.start();
  }

  private Path dir() {
    return context.config().general.dir.get();
  }

  private RaftDriver driver() {
    return Objects.requireNonNull(driver);
  }

  RaftSession session() {
    return driver().session();
  }

  /// Starts a new session. Clients get LOADING until its log is open, unless the disk is full.
  private void open(Consumer<String> onFailure) {
    if (isClosed) {
      return;
    }
    RaftDriver next =
        new RaftDriver(
            context,
            persistence.diskThread(),
            io,
            blockedClients,
            self(),
            snapshotFiles,
            stats,
            this);
    driver = next;
    io.commits().waitFor(next.session());
    onRoleChanged();
    boolean isFull = disk.isFull();
    reportFullDisk(isFull);
    if (isFull) {
      next.session().close();
      onFailure.accept(
          String.format(
              Locale.ROOT,
              "the disk is full, and %s needs %d MB of free space",
              dir(),
              RaftDisk.RESUME_BYTES >> 20));
      return;
    }
    open.open(
        self(),
        next,
        RatisNode.settings(context.engine().budget().ceiling()),
        lastIndex -> onOpened(next, lastIndex),
        why -> {
          next.session().close();
          reportFullDisk(RaftDisk.isOutOfSpace(why));
          onFailure.accept(why);
        },
        this::fatal);
  }

  /// The code is CLUSTERDOWN and not MISCONF, so that cluster clients look for the new leader.
  private void reportFullDisk(boolean isFull) {
    diskError =
        isFull ? "CLUSTERDOWN The disk of Raft member " + self().address() + " is full" : null;
    updateLoading();
    Objects.requireNonNull(gate).setOutage(diskError);
  }

  private void updateLoading() {
    persistence.loading().holdUp(isBusy() || completeness.error() != null);
    persistence
        .loading()
        .setError(diskError != null || isBusy() ? diskError : completeness.error());
  }

  /// Whether the log is being opened, or this member is running RAFT RESTORE.
  private boolean isBusy() {
    return session().state() == State.RECOVERING
        || session().state() == State.CLOSED
        || isRestoring;
  }

  /// Fails with LOADING unless a RAFT RESTORE may start, which it may on incomplete data.
  void requireIdle() {
    if (driver == null || isBusy()) {
      throw new RespError(Objects.requireNonNullElse(diskError, StorageGate.LOADING));
    }
  }

  @Override
  public Completeness completeness() {
    return completeness;
  }

  /// The error for clients while a full disk keeps the log closed, or else null.
  @Nullable String diskError() {
    return diskError;
  }

  private void onOpened(RaftDriver opened, long lastIndex) {
    if (isClosed) {
      open.close(() -> {});
      return;
    }
    if (openFailure != null) {
      openFailure = null;
      outOfMemoryFailures = 0;
      LOG.info("The Raft log is open again");
    }
    try {
      opened.onOpened(new RatisNode(open.log(), open.transport()), lastIndex);
    } catch (IOException closed) {
      opened.session().close();
    }
    if (opened.session().state() == State.CLOSED) {
      reopen();
    }
  }

  @Override
  public void onStepDown(long term, String reason) {
    long pauseMillis = pauses.recentPauseMillis();
    LOG.warn(
        "{} steps down as the leader of term {}, because {}",
        self().address(),
        term,
        pauseMillis == 0
            ? reason
            : "the JVM or the machine paused for " + pauseMillis + " ms and " + reason);
  }

  @Override
  public void restart(String reason) {
    LOG.warn("Reloading the data from the Raft snapshot and log, because {}", reason);
    reportFullDisk(disk.isFull());
    snapshotFiles.cancel();
    // A log that is still opening is reopened by onOpened.
    if (driver().hasStopped()) {
      context.loop().schedule(this::reopen, STOPPED_MILLIS);
    } else if (driver().wasOpened()) {
      reopen();
    }
  }

  /// Waits for the disk thread first, which may be publishing a snapshot of the old session.
  private void reopen() {
    if (!isClosed) {
      persistence
          .diskThread()
          .execute(() -> context.loop().execute(() -> open.close(() -> open(this::retryOpen))));
    }
  }

  private void retryOpen(String why) {
    if (why.contains("OutOfMemoryError") && ++outOfMemoryFailures == OUT_OF_MEMORY_ATTEMPTS) {
      fatal("The Raft log cannot be opened: " + why + ". Restart with a larger -Xmx");
      return;
    }
    if (!why.equals(openFailure)) {
      openFailure = why;
      LOG.warn("The Raft log cannot be opened yet: {}", why);
    }
    context.loop().schedule(() -> open(this::retryOpen), REOPEN_MILLIS);
  }

  @Override
  public void fatal(String reason) {
    context.fatal().accept(reason);
  }

  private void poll() {
    if (open.hasMoved()) {
      session().restart("this member's host name has a new address");
    } else if (!disk.isFull()) {
      driver().poll();
    } else if (snapshotFiles.isWriting()) {
      LOG.warn("The Raft snapshot does not fit on the disk of {}, so it is postponed", dir());
      snapshotFiles.cancel();
      disk.onSnapshotFailed();
    } else {
      session().restart("the disk is nearly full");
    }
    if (context.config().raftClients.prefersStaleReads()) {
      var _ = readIndex();
    }
  }

  /// Completes when the entries up to the leader's commit index are applied or queued.
  CompletableFuture<Void> readIndex() {
    return log() == null
        ? CompletableFuture.failedFuture(new IOException("the Raft log is closed"))
        : driver().staleness().refresh();
  }

  /// Whether this member's data are recent enough for a stale read.
  public boolean isWithinStaleBound() {
    return log() != null
        && driver().staleness().isWithin(context.config().raft.raftStaleReads.get());
  }

  /// Replicates the writes of this event-loop iteration, or confirms the leadership for its reads.
  void endTurn() {
    if (driver != null) {
      session().endIteration(io.commits().areBegun());
    }
  }

  @Override
  public void onRoleChanged() {
    State state = session().state();
    Member leader = leader();
    boolean holdsClients = state == State.DRAINING || state == State.TRANSFERRING;
    context.engine().housekeeping().follow(!leads());
    updateLoading();
    // The gate comes before the pause, so it must let the commands through that are held.
    Objects.requireNonNull(gate)
        .setLeader(leads() || holdsClients ? null : leader == null ? "" : leader.address());
    pause.holdForTransfer(holdsClients);
    if (!Objects.equals(leader, announcedLeader)) {
      announcedLeader = leader;
      if (leader != null) {
        stats.elected();
        LOG.info("{} leads the group", leads() ? "This server" : leader.address());
      }
      watch.look();
    }
  }

  @Override
  public void onCheckMarker(String id) {
    check.onMarker(id);
  }

  /// Followers see the message too, when they apply it.
  void onMessage(Integer database, Slice resp) {
    if (leads()) {
      session().onWrite(database, resp);
    }
  }

  /// See [RaftSession#afterCommit(Runnable)].
  void afterCommit(Runnable action) {
    session().afterCommit(action);
  }

  /// Transfers the leadership, if this member has it, before the process stops.
  ///
  /// @return completes when the process may stop, whether or not the transfer succeeded
  CompletableFuture<Void> retire() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Member successor = leads() ? successor() : null;
    if (successor == null) {
      done.complete(null);
    } else {
      transfer(successor, "this server is shutting down")
          .whenComplete(
              (_, _) -> context.loop().schedule(() -> done.complete(null), LINGER_MILLIS));
    }
    return done;
  }

  /// The reachable follower with the highest commit index, or null.
  private @Nullable Member successor() {
    try {
      AgreedLog log = Objects.requireNonNull(log());
      List<Member> alive = log.alive();
      return log.state().followers().stream()
          .filter(follower -> alive.contains(follower.member()))
          .max(Comparator.comparingLong(follower -> follower.committed()))
          .map(follower -> follower.member())
          .orElse(null);
    } catch (IOException _) {
      return null;
    }
  }

  /// Drops Raft messages from these members, to simulate a network partition.
  ///
  /// Thread: any.
  void cut(List<Member> members) {
    open.cut(members);
  }

  Member self() {
    return Objects.requireNonNull(self);
  }

  @Nullable Member leader() {
    return driver == null ? null : session().leader();
  }

  boolean leads() {
    return driver != null && session().leads();
  }

  void requireLeader() {
    if (!leads()) {
      throw new RespError("ERR Only the leader can do that, see RAFT LEADER");
    }
  }

  /// Null while the log is closed.
  public @Nullable AgreedLog log() {
    return driver == null ? null : driver.log();
  }

  /// Drains the clients' writes and transfers the leadership. Completes when `target` leads.
  CompletableFuture<Member> transfer(Member target) {
    return transfer(target, "a command asked for it");
  }

  private void balance(Member target) {
    var _ = transfer(target, "that server leads fewer groups");
  }

  private CompletableFuture<Member> transfer(Member target, String reason) {
    if (isRestoring) {
      return CompletableFuture.failedFuture(new IOException("RAFT RESTORE is in progress"));
    }
    LOG.info("Transferring the leadership to {}, because {}", target.address(), reason);
    RaftSession session = session();
    CompletableFuture<Member> result = session.transferTo(target);
    context
        .loop()
        .schedule(
            () -> {
              if (!result.isDone()) {
                session.cancelDrain();
              }
            },
            DRAIN_MILLIS_MAX);
    return result;
  }

  void requestSnapshot() {
    disk.allowSnapshot();
    driver().compaction().request();
    driver().poll();
  }

  boolean isSnapshotInProgress() {
    return driver().compaction().isInProgress();
  }

  /// The last log index in the newest snapshot, or -1.
  long snapshotIndex() {
    RatisNode node = driver().node();
    return node == null ? -1 : node.snapshotIndex();
  }

  CompletableFuture<CheckResult> check(List<Member> members) {
    return check.run(session(), self(), members);
  }

  /// This member's digest for a check, or null if it has not applied that check yet.
  @Nullable String digest(String checkId) {
    return check.digest(checkId);
  }

  /// Replaces the group's data with an RDB file in `dir`. Completes with the number of keys.
  CompletableFuture<Long> restore(String fileName) {
    var slots = shards.get(shard).slots();
    RaftRestore restore =
        new RaftRestore(
            context,
            persistence.formats(),
            session(),
            completeness,
            fileName,
            key -> slots.has(Slots.of(key)));
    isRestoring = true;
    onRoleChanged();
    return restore
        .start()
        .whenComplete((_, _) -> {
          isRestoring = false;
          onRoleChanged();
        });
  }

  RaftStats stats() {
    return stats;
  }

  List<RaftShard> shards() {
    return shards.all();
  }

  /// Closes the log. The engine's thread must still be running, because Ratis waits for it.
  ///
  /// Thread: any but the engine's.
  @Override
  public void close() {
    var logs = new CompletableFuture<@Nullable AgreedLogs>();
    context
        .loop()
        .execute(() -> {
          isClosed = true;
          watch.close();
          pauses.close();
          if (driver != null) {
            session().close();
            snapshotFiles.cancel();
          }
          AgreedLogs last = open.take();
          persistence.diskThread().execute(() -> logs.complete(last));
        });
    OpenLog.close(logs.join());
    // A log that is still opening holds the folder's lock and the Raft port.
    open.awaitIdle();
  }
}
