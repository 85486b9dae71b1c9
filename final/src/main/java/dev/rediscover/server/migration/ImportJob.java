package dev.rediscover.server.migration;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.InputLimits;
import dev.rediscover.engine.Engine;
import dev.rediscover.migration.SlotImport;
import dev.rediscover.migration.SlotImportEffects;
import dev.rediscover.server.migration.SlotMigration.State;
import org.jspecify.annotations.NullMarked;

/// The target's side of one migration: it connects a [SlotImport] to a connection and the keyspace.
/// The source's commands run like any client's, so they reach the AOF and the replicas.
///
/// Thread: engine.
@NullMarked
final class ImportJob implements SlotImportEffects {
  /// The error code by which a target promises that it has not taken the slots, and never will.
  static final String NOT_TAKEN = "NOTTAKEN";

  final SlotMigration migration;
  private final Client connection;
  private final long sourceEpoch;
  private final Engine engine;
  private final SlotOwnership ownership;
  private final MigratedKeyCleanup cleanup;
  private final InputLimits inputLimits;
  private final KeyspaceGeneration generation;
  private final SlotImport machine = new SlotImport(this);

  /// Not derived from the machine, because exercise 6.4 may change its state after an effect.
  private boolean hasBegun;

  /// Starts the import by deleting any keys of its slots.
  ImportJob(
      SlotMigration migration,
      Client connection,
      long sourceEpoch,
      Engine engine,
      SlotOwnership ownership,
      MigratedKeyCleanup cleanup,
      InputLimits inputLimits) {
    this.migration = migration;
    this.connection = connection;
    this.sourceEpoch = sourceEpoch;
    this.engine = engine;
    this.ownership = ownership;
    this.cleanup = cleanup;
    this.inputLimits = inputLimits;
    generation = KeyspaceGeneration.of(engine);
    setPeer(Client.Peer.SOURCE);
    machine.begin();
    hasBegun = true;
  }

  /// The limits for clients do not apply to keys that the source has accepted.
  private void setPeer(Client.Peer peer) {
    connection.peer(peer);
    if (connection.isAuthenticated()) {
      inputLimits.admit(connection);
    }
  }

  boolean uses(Client client) {
    return connection == client;
  }

  boolean isActive() {
    return machine.isComing();
  }

  /// Handles SYNCSLOTS STREAM.
  void snapshotEnded() {
    migration.transitionTo(State.STREAM);
    machine.snapshotEnded();
  }

  /// Handles SYNCSLOTS TAKE, and returns whether this node now owns the slots.
  boolean complete() {
    failIfObstructed();
    machine.given();
    return machine.state() == SlotImport.State.TAKEN;
  }

  /// Handles SYNCSLOTS OWNER. An active import fails, so that the answer stays true.
  boolean resolve() {
    fail("the source was disconnected");
    return machine.asked();
  }

  /// Deletes the imported keys, unless the import has finished.
  void fail(String reason) {
    if (isActive()) {
      machine.closed();
      finish(State.FAILED, reason);
    }
  }

  private void finish(State outcome, String reason) {
    setPeer(Client.Peer.USER);
    migration.finish(outcome, reason);
  }

  /// Fails an import that can no longer succeed.
  void failIfObstructed() {
    String obstacle = ownership.obstacle(migration.source, migration.slots);
    if (!generation.isCurrent(engine)) {
      fail("the dataset was flushed");
    } else if (obstacle != null) {
      fail(obstacle);
    } else if (ownership.foreign(migration.slots).size() < migration.slots.size()) {
      fail("this node acquired one of the slots outside the migration");
    }
  }

  /// The keys of a failed import are deleted incrementally, and not during a planned failover.
  @Override
  public void clear() {
    if (!hasBegun) {
      engine.keyspaces().remove(ownership.foreign(migration.slots));
    } else {
      cleanup.add(ownership.foreign(migration.slots));
    }
  }

  @Override
  public void take() {
    ownership.claim(migration.slots, sourceEpoch);
    finish(State.SUCCESS, "");
  }
}
