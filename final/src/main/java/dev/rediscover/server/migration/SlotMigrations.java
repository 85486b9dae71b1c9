package dev.rediscover.server.migration;

import static java.util.Objects.requireNonNull;

import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.InputLimits;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.resp.RespError;
import dev.rediscover.server.cluster.SlotMigrationHooks;
import dev.rediscover.server.core.Ids;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.Persistence;
import dev.rediscover.server.migration.SlotMigration.Operation;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.storage.SnapshotLock;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The registry of this node's atomic slot migrations. It validates and starts jobs, keeps the
/// [ImportJournal] in step with them, and remembers the latest finished ones.
///
/// Thread: engine.
@NullMarked
final class SlotMigrations implements SlotMigrationHooks {
  private static final Logger LOG = LoggerFactory.getLogger(SlotMigrations.class);
  private static final int MAX_HISTORY = 1000;

  /// Slots to export to the node with the ID `target`.
  record Request(SlotSet slots, String target) {}

  private final NodeContext context;
  private final Persistence persistence;
  private final SlotOwnership ownership;
  private final ImportJournal journal;
  private final InputLimits inputLimits;
  private final Pause pause;
  private final SlotLink.Factory links;
  private final MigratedKeyCleanup cleanup;
  private final List<ExportJob> exports = new ArrayList<>();
  private final List<ImportJob> imports = new ArrayList<>();

  /// Newest first.
  private final Deque<SlotMigration> history = new ArrayDeque<>();

  private @Nullable EventLoop loop;

  SlotMigrations(
      NodeContext context,
      Persistence persistence,
      SlotOwnership ownership,
      ImportJournal journal,
      InputLimits inputLimits,
      Pause pause,
      SlotLink.Factory links) {
    this.context = context;
    this.persistence = persistence;
    this.ownership = ownership;
    this.journal = journal;
    this.inputLimits = inputLimits;
    this.pause = pause;
    this.links = links;
    cleanup = new MigratedKeyCleanup(context, pause, ownership, this::updateJournal);
    context.writeLogs().add(new LeavingWrites(context.engine().table(), exports));
    context.engine().keyspaces().beforeEmptying(this::failRunningExports);
    context.engine().memory().countMigrations(this::bufferedBytes);
    persistence
        .snapshotLock()
        .register(
            SnapshotLock.User.SLOT_EXPORT,
            () -> exports.stream().anyMatch(ExportJob::holdsSnapshotLock));
    ownership.clients().whenGone(this::disconnected);
  }

  @Override
  public void start(EventLoop eventLoop) throws IOException {
    loop = eventLoop;
    Config config = context.config();
    journal.recoverAfterRestart(
        config.general.dir.get().resolve(config.cluster.clusterConfigFile.get()));
  }

  /// The target's copy is now stale, and an export's snapshot would keep the old dataset in memory.
  private void failRunningExports() {
    for (ExportJob job : exports) {
      if (job.forwardsWrites()) {
        job.fail("the dataset was flushed");
      }
    }
  }

  private long bufferedBytes() {
    return exports.isEmpty() ? 0 : exports.stream().mapToLong(ExportJob::bufferedBytes).sum();
  }

  /// Starts all of the exports, or throws a [RespError] and starts none.
  void startExports(List<Request> requests) {
    if (ownership.isReplica()) {
      throw new RespError("ERR Slots can only be migrated from a primary");
    }
    refuseDuringFailover();
    retireFinished();
    SlotSet requested = new SlotSet();
    requests.forEach(request -> validateExport(request, requested));
    EventLoop eventLoop = requireNonNull(loop);
    String myId = ownership.map().myself().id();
    for (Request request : requests) {
      var migration =
          new SlotMigration(
              Operation.EXPORT, Ids.next(), request.slots, myId, request.target, context.clock());
      exports.add(
          new ExportJob(
              migration,
              context,
              persistence,
              ownership,
              cleanup,
              listener -> links.create(eventLoop, listener)));
    }
  }

  /// Checks a request, and adds its slots to those of the command's earlier requests.
  private void validateExport(Request request, SlotSet requested) {
    ClusterNode target = ownership.map().find(request.target);
    if (target == null) {
      throw new RespError("ERR Unknown node " + request.target);
    } else if (target == ownership.map().myself()) {
      throw new RespError("ERR The target is this node, which already owns the slots");
    } else if (target.isReplica()) {
      throw new RespError("ERR Slots can only be migrated to a primary");
    }
    request.slots.forEach(slot -> {
      if (!ownership.table().isMine(slot)) {
        throw new RespError("ERR I'm not the owner of hash slot " + slot);
      } else if (requested.has(slot)) {
        throw new RespError("ERR Slot " + slot + " specified multiple times");
      } else if (ownership.table().migratingTo(slot) != null) {
        throw new RespError("ERR Slot " + slot + " is already being migrated key by key");
      }
      requested.add(slot);
    });
    if (exports.stream().anyMatch(job -> job.migration.overlaps(request.slots))) {
      throw new RespError("ERR One of the slots is already being migrated");
    }
  }

  private void refuseDuringFailover() {
    if (pause.isForFailover()) {
      throw new RespError("ERR Slots cannot be migrated during a failover");
    }
  }

  @Override
  public boolean stopForFailover() {
    String reason = "a planned failover has started";
    exports.forEach(job -> job.fail(reason));
    imports.forEach(job -> job.fail(reason));
    retireFinished();
    return exports.isEmpty();
  }

  void cancelExports() {
    exports.forEach(ExportJob::cancel);
    retireFinished();
  }

  /// Handles SYNCSLOTS BEGIN. It replaces any import of the same slots or on the same connection.
  void startImport(Client client, String name, String source, long epoch, SlotSet slots) {
    refuseDuringFailover();
    validateImport(source, slots);
    // A client that still waits for a key of these slots must not consume what arrives.
    ownership.cluster().redirectWaiting();
    if (journal.recoverAfterPromotion()) {
      updateJournal();
    }
    for (ImportJob job : imports) {
      if (job.uses(client) || job.migration.overlaps(slots)) {
        job.fail("another migration has started");
      }
    }
    cleanup.finish();
    SlotSet partial = partialSlots();
    slots.forEach(partial::add);
    try {
      journal.record(partial, true);
    } catch (IOException failed) {
      throw new RespError("ERR Cannot save the slot import state: " + failed.getMessage());
    }
    String myId = ownership.map().myself().id();
    var migration = new SlotMigration(Operation.IMPORT, name, slots, source, myId, context.clock());
    imports.add(
        new ImportJob(migration, client, epoch, context.engine(), ownership, cleanup, inputLimits));
    retireImports();
  }

  private void validateImport(String source, SlotSet slots) {
    ClusterNode node = ownership.map().find(source);
    if (ownership.isReplica() || node == null || node == ownership.map().myself()) {
      throw new RespError("ERR Cannot import slots from " + source);
    }
    slots.forEach(slot -> {
      if (!ownership.isOwnedBy(source, slot)) {
        throw new RespError("ERR Slot " + slot + " is not owned by the source in this node's view");
      } else if (ownership.table().importingFrom(slot) != null) {
        throw new RespError("ERR Slot " + slot + " is already being imported key by key");
      }
    });
  }

  /// Returns the active import on a connection, or throws a [RespError].
  ImportJob importOn(Client client) {
    for (ImportJob job : imports) {
      if (job.uses(client) && job.isActive()) {
        return job;
      }
    }
    throw new RespError(ImportJob.NOT_TAKEN + " No slot import is in progress on this connection");
  }

  /// Handles SYNCSLOTS TAKE.
  void completeImport(Client client) {
    if (!importOn(client).complete()) {
      throw new RespError(ImportJob.NOT_TAKEN + " The slot import is incomplete");
    }
    retireImports();
  }

  /// Handles SYNCSLOTS OWNER: returns whether this node has taken the slots. If not, it never will.
  boolean resolveImport(String name, String source, SlotSet slots) {
    for (ImportJob job : imports) {
      if (job.migration.name.equals(name)) {
        return job.resolve();
      }
    }
    if (!ownership.isReplica() && journal.recoverAfterPromotion()) {
      updateJournal();
    }
    SlotSet notTaken = SlotOwnership.filter(slots, slot -> ownership.isOwnedBy(source, slot));
    if (!ownership.isReplica()) {
      // The target's successor may hold keys of an import that only the target saw succeed.
      cleanup.add(SlotOwnership.filter(ownership.foreign(notTaken), slot -> !isMigrating(slot)));
    }
    return notTaken.isEmpty();
  }

  /// Handles SYNCSLOTS COMING from this node's primary.
  void followPrimary(SlotSet partial) {
    try {
      journal.follow(partial);
    } catch (IOException failed) {
      LOG.warn("Cannot save the primary's slot import state: {}", failed.getMessage());
    }
  }

  /// Discards the record of the dataset that a full resync has replaced.
  void fullResyncCompleted() {
    if (journal.hasReplicatedRecord()) {
      followPrimary(new SlotSet());
    }
  }

  private void disconnected(Client client) {
    for (ImportJob job : imports) {
      if (job.uses(client)) {
        job.fail("the connection to the source was lost");
      }
    }
  }

  /// Returns the exports, the imports and the finished migrations, each newest first.
  List<SlotMigration> list() {
    retireFinished();
    List<SlotMigration> all = new ArrayList<>();
    exports.reversed().forEach(job -> all.add(job.migration));
    imports.reversed().forEach(job -> all.add(job.migration));
    all.addAll(history);
    return all;
  }

  @Override
  public boolean isMigrating(int slot) {
    return imports.stream().anyMatch(job -> job.migration.isMoving(slot))
        || exports.stream().anyMatch(job -> job.migration.isMoving(slot));
  }

  @Override
  public void finishCleanup() {
    cleanup.finish();
  }

  @Override
  public void tick(long nowMillis) {
    exports.forEach(job -> job.tick(nowMillis));
    imports.forEach(ImportJob::failIfObstructed);
    retireImports();
    if (!ownership.isReplica()) {
      if (journal.recoverAfterPromotion()) {
        updateJournal();
      }
      journal.informNewReplicas(partialSlots());
    }
    retireFinished();
  }

  private void retireFinished() {
    exports.removeIf(job -> job.migration.isFinished() && addToHistory(job.migration));
    retireImports();
  }

  private void retireImports() {
    if (imports.removeIf(job -> !job.isActive() && addToHistory(job.migration))) {
      updateJournal();
    }
  }

  private boolean addToHistory(SlotMigration migration) {
    if (history.size() == MAX_HISTORY) {
      history.removeLast();
    }
    return history.offerFirst(migration);
  }

  private SlotSet partialSlots() {
    SlotSet partial = cleanup.slots();
    for (ImportJob job : imports) {
      if (job.isActive()) {
        job.migration.slots.forEach(partial::add);
      }
    }
    return partial;
  }

  private void updateJournal() {
    // A job can end after a demotion, when only the new primary may change the record.
    if (ownership.isReplica()) {
      return;
    }
    try {
      journal.record(partialSlots(), false);
    } catch (IOException failed) {
      LOG.warn("Cannot save the slot import state: {}", failed.getMessage());
    }
  }
}
