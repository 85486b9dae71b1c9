package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// A primary and its replica.
///
/// Thread: one.
@NullMarked
final class ReplicaTopology extends Topology {
  private final CappedNode primary = nodes.getFirst();
  private final CappedNode replica = nodes.getLast();

  ReplicaTopology(Function<String, CappedNode> newNode) {
    super(List.of(newNode.apply("primary"), newNode.apply("replica")));
  }

  @Override
  void start(List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    Collections.addAll(all, "--repl-diskless-sync-delay", "0");
    primary.start(List.copyOf(all));
    Collections.addAll(all, "--replicaof", "127.0.0.1", "" + primary.port());
    replica.start(all);
    awaitLoaded(primary);
  }

  @Override
  CappedNode writer() {
    return primary;
  }

  @Override
  List<Step> events(HeavyWorkload workload) {
    return List.of(
        new Step("full resynchronization", random -> resynchronize(workload, random)),
        new Step("restart of the primary", _ -> restart(primary)),
        new Step("restart of the replica", _ -> replica.restart()),
        new Step("DEBUG RELOAD", random -> reload(random.nextBoolean() ? primary : replica)));
  }

  /// The replica still has its data, and the primary takes writes during the transfer.
  private void resynchronize(HeavyWorkload workload, SplittableRandom random) {
    primary.call("CONFIG", "SET", "repl-diskless-sync", random.nextBoolean() ? "yes" : "no");
    String before = "sync_full:" + primary.info("stats", "sync_full");
    replica.call("REPLICAOF", "NO", "ONE");
    replica.call("REPLICAOF", "127.0.0.1", "" + primary.port());
    await("a full resynchronization begins", () -> !primary.reports("stats", before));
    workload.unlink(random, random.nextInt(20));
    workload.fill(random);
  }

  @Override
  void awaitCaughtUp() {
    await(
        "the replica has caught up",
        () ->
            replica.reports("replication", "master_link_status:up")
                && agreesOn("master_replid")
                && agreesOn("master_repl_offset"));
  }

  @Override
  void checkDigests() {
    awaitCaughtUp();
    assertThat(replica.digest()).as("digest of the replica").isEqualTo(primary.digest());
  }

  private boolean agreesOn(String field) {
    return replica.reports("replication", field + ":" + primary.info("replication", field));
  }
}
