package dev.rediscover.engine;

import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.command.Databases;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.RecordCompaction;
import dev.rediscover.store.RecordCompaction.MoveListener;
import org.jspecify.annotations.NullMarked;

/// Runs [RecordCompaction] on the databases, and updates everything that refers to a key by its
/// handle. It may only run between commands.
///
/// Thread: engine.
@NullMarked
final class KeyspaceCompaction {
  /// Bounds the pause before one batch of commands. The remaining steps wait for the next batch.
  private static final int BATCH_STEPS_MAX = 8192;

  private final Databases databases;
  private final Housekeeping housekeeping;
  private final RemovalCounter removals;

  /// The number of removals whose steps were taken.
  private long removalsSeen;

  KeyspaceCompaction(Databases databases, Housekeeping housekeeping, RemovalCounter removals) {
    this.databases = databases;
    this.housekeeping = housekeeping;
    this.removals = removals;
  }

  /// Returns whether keys were removed that [#keepPace()] has not made up for.
  boolean isBehind() {
    return removals.keys() != removalsSeen;
  }

  /// Takes the steps that the latest removals have caused.
  void keepPace() {
    long owed = (removals.keys() - removalsSeen) * RecordCompaction.STEPS_PER_REMOVAL;
    int steps = (int) Math.min(owed, BATCH_STEPS_MAX);
    removalsSeen += steps / RecordCompaction.STEPS_PER_REMOVAL;
    if (!step(steps)) {
      removalsSeen = removals.keys();
    }
  }

  /// Takes up to `steps` steps in each database, and returns whether more can be taken now.
  boolean step(int steps) {
    boolean more = false;
    for (int i = 0; i < databases.count(); i++) {
      Keyspace keyspace = databases.get(i);
      if (RecordCompaction.isDue(keyspace)) {
        more |= RecordCompaction.compact(keyspace, steps, moveListener(keyspace));
        FieldExpiry.of(keyspace).trimSchedule();
      }
    }
    return more;
  }

  private MoveListener moveListener(Keyspace keyspace) {
    MoveListener expiryAndEviction = housekeeping.moveListener(keyspace);
    return (from, to) -> {
      if (keyspace.index() instanceof SlotIndex index) {
        index.moved(to);
      }
      expiryAndEviction.moved(from, to);
    };
  }

  /// Returns the bytes of free records that compaction has yet to release.
  long pendingBytes() {
    long bytes = 0;
    for (int i = 0; i < databases.count(); i++) {
      bytes += RecordCompaction.surplusBytes(databases.get(i));
    }
    return bytes;
  }
}
