package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.RESIDENT;
import static dev.rediscover.server.migration.MigrationCluster.partner;
import static dev.rediscover.server.migration.MigrationWorkload.SESSION_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.migration.ModelClient.Pending;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One round of the fault test for atomic slot migration: a migration with a fault at a chosen
/// stage, and then one without. Each migration stops at every stage, where clients write and the
/// clock passes the deadlines that the target has received. A [ModelClient] checks the result.
///
/// Thread: the test's.
final class MigrationRound {
  /// Where a migration stops.
  enum Stage {
    /// The target has a part of the snapshot.
    SNAPSHOT,
    /// The target has the whole snapshot, and none of the later writes.
    STREAM,
    /// The source has paused writes.
    PAUSED,
    /// The handover is in transit.
    GIVEN,
    /// The target owns the slot, and its reply is in transit.
    TAKEN
  }

  enum Fault {
    NONE(Stage.TAKEN),
    CANCEL(Stage.TAKEN),
    DISCONNECT(Stage.TAKEN),
    SOURCE_EVICTS(Stage.STREAM),
    TARGET_EVICTS(Stage.GIVEN),
    /// CLUSTER FAILOVER.
    SOURCE_FAILS_OVER(Stage.TAKEN),
    TARGET_FAILS_OVER(Stage.TAKEN),
    /// CLUSTER FAILOVER TAKEOVER while the primary runs.
    SOURCE_REPLACED(Stage.TAKEN),
    TARGET_REPLACED(Stage.TAKEN),
    /// The primary stops, and its replica takes over. It returns without data, but only after the
    /// migration has ended.
    SOURCE_LOST(Stage.TAKEN),
    TARGET_LOST(Stage.TAKEN);

    /// The fault can occur at this stage and the earlier ones.
    final Stage lastStage;

    Fault(Stage lastStage) {
      this.lastStage = lastStage;
    }
  }

  private static final int REQUESTS_PER_STEP = 15;

  private final MigrationCluster cluster;
  private final SplittableRandom random;
  private final MigrationWorkload workload;
  private final ModelClient client;

  /// Writes that the source holds during the pause.
  private final List<Pending> held = new ArrayList<>();

  private int source;
  private int target;

  private MigrationRound(MigrationCluster cluster, long seed) {
    this.cluster = cluster;
    random = new SplittableRandom(seed);
    workload = new MigrationWorkload(random);
    client = new ModelClient(cluster);
  }

  /// Runs a round on a new cluster.
  static void run(Path folder, long seed, Fault fault, Stage stage)
      throws IOException, InterruptedException {
    try (var cluster = new MigrationCluster(folder)) {
      var round = new MigrationRound(cluster, seed);
      round.write(8 * REQUESTS_PER_STEP);
      round.migrate(fault, stage);
      round.migrate(Fault.NONE, Stage.TAKEN);
      round.checkActiveExpiration();
    }
  }

  private void write(int requests) {
    List<String[]> commands = new ArrayList<>(workload.renewals());
    Stream.generate(workload::next).limit(requests).forEach(commands::addAll);
    client.run(commands);
    client.writeUndeclared(cluster.owner());
  }

  private void migrate(Fault fault, Stage faultStage) throws InterruptedException {
    source = cluster.owner();
    target = cluster.primaryOf(1 - source % 2);
    MigrationRelay relay = cluster.relay(target);
    Pending blocked = client.block(source);
    boolean isInterrupted = false;
    for (Stage stage : Stage.values()) {
      relay.runUntil(startOf(stage));
      if (stage == Stage.SNAPSHOT) {
        assertThat(cluster.migrate(source, target)).isEqualTo("OK");
      }
      relay.awaitStop();
      if (stage.compareTo(Stage.PAUSED) < 0 && random.nextBoolean()) {
        client.unblock(blocked);
        blocked = client.block(source);
      }
      work(stage);
      isInterrupted = stage == faultStage && inject(fault);
      if (isInterrupted) {
        break;
      }
    }
    relay.resume();
    cluster.awaitMigrationsEnded();
    cluster.awaitStable();
    finishHeldWrites();
    checkReportedOutcome(isInterrupted);
    client.unblock(blocked);
    client.checkAllNodes();
    client.checkEverySlotAnswers();
  }

  private Predicate<String> startOf(Stage stage) {
    // BEGIN and up to five keys, which is fewer than the workload keeps alive.
    AtomicInteger commandsLeft = new AtomicInteger(1 + random.nextInt(6));
    return switch (stage) {
      case SNAPSHOT -> _ -> commandsLeft.getAndDecrement() == 0;
      case STREAM -> MigrationRelay.sync("STREAM");
      case PAUSED -> _ -> true;
      case GIVEN -> MigrationRelay.sync("TAKE");
      case TAKEN -> MigrationRelay.TAKEN::equals;
    };
  }

  private void work(Stage stage) {
    if (stage.compareTo(Stage.PAUSED) < 0) {
      for (int step = 0; step < 2; step++) {
        write(REQUESTS_PER_STEP);
        cluster.advance(SESSION_MILLIS * 5 / 8);
      }
      return;
    }
    if (stage == Stage.PAUSED) {
      Poll.until("the source pauses", () -> cluster.migration(source, "state").equals("paused"));
      held.add(client.send(source, workload.nextWrite()));
    }
    client.writeUndeclared(source);
  }

  private void finishHeldWrites() {
    held.forEach(client::finish);
    held.clear();
  }

  /// Returns whether the fault may have ended the migration.
  private boolean inject(Fault fault) throws InterruptedException {
    switch (fault) {
      case NONE -> {}
      case CANCEL -> cluster.ask(source, "CLUSTER", "CANCELSLOTMIGRATIONS");
      case DISCONNECT -> cluster.relay(target).disconnect();
      case SOURCE_EVICTS -> evictOnSource();
      case TARGET_EVICTS -> evictOnTarget();
      case SOURCE_FAILS_OVER -> failOver(source);
      case TARGET_FAILS_OVER -> failOver(target);
      case SOURCE_REPLACED -> takeOver(source, false);
      case TARGET_REPLACED -> takeOver(target, false);
      case SOURCE_LOST -> takeOver(source, true);
      case TARGET_LOST -> takeOver(target, true);
    }
    return fault != Fault.NONE && fault != Fault.SOURCE_EVICTS && fault != Fault.TARGET_EVICTS;
  }

  /// The source and the model evict every key that has a TTL.
  private void evictOnSource() {
    evictAll(cluster.node(source), RESIDENT.get(source % 2), EvictionPolicy.VOLATILE_LRU);
    evictAll(cluster.model, RESIDENT.get(source % 2), EvictionPolicy.VOLATILE_LRU);
  }

  /// The target must evict all of its own keys, and none of the imported ones.
  private void evictOnTarget() {
    String tag = RESIDENT.get(target % 2);
    for (int i = 0; i < 20; i++) {
      assertThat(cluster.ask(target, "SET", tag + i, "own", "EX", "3600")).isEqualTo("OK");
    }
    EvictionPolicy[] policies = EvictionPolicy.values();
    evictAll(cluster.node(target), tag, policies[random.nextInt(1, policies.length)]);
    assertThat(cluster.ask(target, "DBSIZE")).as("the target's own keys").isEqualTo("0");
  }

  private static void evictAll(RunningServer server, String tag, EvictionPolicy policy) {
    try (Wire wire = server.connect()) {
      wire.ask("CONFIG", "SET", "maxmemory-policy", policy.redisName(), "maxmemory", "1");
      Poll.until(
          "no key is left to evict",
          () -> wire.ask("SET", tag + "probe", "", "EX", "3600").startsWith("-OOM"));
      wire.ask("CONFIG", "SET", "maxmemory", "0");
    }
  }

  /// A source may delay the failover until the handover has ended.
  private void failOver(int primary) throws InterruptedException {
    cluster.owner();
    cluster.awaitElectable(primary);
    cluster.requestFailover(primary);
    if (cluster.isPausedForFailover(primary) || !cluster.isPrimary(primary)) {
      writeAfterPromotion(primary);
    } else {
      cluster.relay(target).resume();
      cluster.awaitPromotion(partner(primary));
    }
  }

  /// Replication is asynchronous, so the replica catches up first.
  private void takeOver(int primary, boolean isLost) throws InterruptedException {
    cluster.owner();
    cluster.awaitElectable(primary);
    if (isLost) {
      cluster.stop(primary);
    }
    assertThat(cluster.ask(partner(primary), "CLUSTER", "FAILOVER", "TAKEOVER")).isEqualTo("OK");
    writeAfterPromotion(primary);
    if (isLost) {
      cluster.relay(target).disconnect();
      cluster.awaitMigrationsEnded();
      client.checkEverySlotAnswers();
      cluster.start(primary);
    }
  }

  /// The source's successor accepts writes, which a late handover must not discard.
  private void writeAfterPromotion(int primary) {
    cluster.awaitPromotion(partner(primary));
    if (primary == source) {
      finishHeldWrites();
      write(REQUESTS_PER_STEP);
    }
  }

  private void checkReportedOutcome(boolean mayHaveFailed) {
    boolean hasMoved = cluster.owner() % 2 == target % 2;
    String state = cluster.migration(source, "state");
    String message = cluster.migration(source, "message");
    assertThat(hasMoved || mayHaveFailed).as("the slot has moved (%s)", message).isTrue();
    if (!state.isEmpty()) {
      assertThat(state.equals("success")).as("the source reports %s", state).isEqualTo(hasMoved);
    }
  }

  /// The new owner must expire the imported keys although no client reads them.
  private void checkActiveExpiration() {
    int owner = cluster.owner();
    int before = cluster.movingKeys(owner);
    cluster.advanceLazily(3L * SESSION_MILLIS);
    Poll.until(
        "the owner expires the keys that the model expires",
        () -> {
          int keys = cluster.movingKeys(owner);
          return keys < before && cluster.model.info("db0").startsWith("keys=" + keys + ",");
        });
  }
}
