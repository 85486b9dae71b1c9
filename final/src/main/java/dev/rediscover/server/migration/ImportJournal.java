package dev.rediscover.server.migration;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.ClusterMap;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.SlotIndex;
import dev.rediscover.resp.Words;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.sharding.SlotSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the slots of which this node has partial data, and recovers them after a restart or a
/// failover. These are the slots being imported, and exported slots whose keys are being deleted.
///
/// Each change goes to `nodes.conf.incoming`, a slot bitmap that exists only while it is not empty,
/// then to the [SlotIndex], which hides the keys, and then to the replicas, as `CLUSTER SYNCSLOTS
/// COMING first last ...`.
///
/// A record describes one dataset. A demoted primary therefore keeps its record until its new
/// primary sends another one, or until a full resync replaces the dataset.
///
/// Thread: engine.
@NullMarked
final class ImportJournal {
  private static final Logger LOG = LoggerFactory.getLogger(ImportJournal.class);

  /// The primary's latest record, and the dataset that it applies to.
  private record Replicated(SlotSet slots, KeyspaceGeneration generation) {}

  private final Engine engine;
  private final SlotOwnership ownership;
  private final Replication replication;
  private @Nullable Path file;
  private @Nullable Replicated replicated;
  private SlotSet recordedAsPrimary = new SlotSet();
  private long fullSyncsAtLastRecord;

  ImportJournal(Engine engine, SlotOwnership ownership, Replication replication) {
    this.engine = engine;
    this.ownership = ownership;
    this.replication = replication;
  }

  /// Reads the file. A primary deletes its partial data, and a replica keeps it hidden.
  void recoverAfterRestart(Path nodesFile) throws IOException {
    file = nodesFile.resolveSibling(nodesFile.getFileName() + ".incoming");
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    SlotSet partial = bytes.length == SlotSet.BYTES ? SlotSet.of(bytes) : new SlotSet();
    if (ownership.isReplica()) {
      follow(partial);
      return;
    }
    if (!partial.isEmpty()) {
      LOG.info("The import of slots {} was incomplete when this node stopped", partial);
      engine.keyspaces().remove(ownership.foreign(partial));
    }
    write(new SlotSet(), false);
  }

  /// Resolves the previous primary's imports, and returns whether there were any. A slot that its
  /// owner still claims is incomplete. Otherwise the owner has handed it over, and only this node
  /// has its keys. A slot without an owner, as after CLUSTER RESET, is left alone.
  boolean recoverAfterPromotion() {
    if (replicated == null) {
      return false;
    }
    ClusterMap map = ownership.map();
    SlotSet pending =
        replicated.generation().isCurrent(engine)
            ? ownership.foreign(replicated.slots())
            : new SlotSet();
    SlotSet incomplete = SlotOwnership.filter(pending, map::isClaimed);
    SlotSet handedOver =
        SlotOwnership.filter(pending, slot -> !map.isClaimed(slot) && map.owner(slot) != null);
    LOG.info("The previous primary's import of slots {} was incomplete", incomplete);
    engine.keyspaces().remove(incomplete);
    if (!handedOver.isEmpty() || !incomplete.isEmpty()) {
      // Even without new slots, this raises the epoch. The old primary may have saved a claim with
      // the epoch of the election, and could win that collision when it returns.
      ownership.claim(handedOver, map.currentEpoch());
    }
    replicated = null;
    return true;
  }

  /// Replaces the record on a primary. An import must be recorded with `fsync` before its first key
  /// arrives. A finished one need not be, because recovery keeps the slots that this node owns.
  void record(SlotSet partial, boolean fsync) throws IOException {
    write(partial, fsync);
    hide(partial);
    replicate(partial);
    recordedAsPrimary = partial;
  }

  /// Treats this node's own record like a primary's, so that a later promotion resolves it.
  void demoted() {
    if (!recordedAsPrimary.isEmpty()) {
      replicated = new Replicated(recordedAsPrimary, KeyspaceGeneration.of(engine));
      recordedAsPrimary = new SlotSet();
    }
  }

  /// Whether this replica has a record of partial slots.
  boolean hasReplicatedRecord() {
    return replicated != null;
  }

  /// Replaces the record on a replica with its primary's.
  void follow(SlotSet partial) throws IOException {
    write(partial, false);
    hide(partial);
    replicated = partial.isEmpty() ? null : new Replicated(partial, KeyspaceGeneration.of(engine));
  }

  /// Repeats the record after a full resync, because an RDB file does not contain it. Only
  /// a copy that is sent after the snapshot has started reaches the replica.
  void informNewReplicas(SlotSet partial) {
    if (!partial.isEmpty() && fullSyncsAtLastRecord != replication.replicas().fullSyncs()) {
      replicate(partial);
    }
  }

  private void hide(SlotSet partial) {
    SlotIndex.of(engine.databases().get(0)).hide(partial);
  }

  private void replicate(SlotSet partial) {
    List<String> words = new ArrayList<>(List.of("CLUSTER", "SYNCSLOTS", "COMING"));
    partial.forEachRange((first, last) -> words.addAll(List.of("" + first, "" + last)));
    if (!replication.replicas().isSnapshotPending()) {
      fullSyncsAtLastRecord = replication.replicas().fullSyncs();
    }
    replication.published(0, Words.of(words.stream().map(Slice::of).toArray(Slice[]::new)));
  }

  private void write(SlotSet partial, boolean fsync) throws IOException {
    Path path = requireNonNull(file);
    if (partial.isEmpty()) {
      Files.deleteIfExists(path);
      return;
    }
    try (FileChannel channel = FileChannel.open(path, CREATE, WRITE)) {
      ByteBuffer bytes = ByteBuffer.wrap(partial.toBytes());
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      if (fsync) {
        channel.force(true);
      }
    }
  }
}
