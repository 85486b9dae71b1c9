package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Server processes that hand data to each other, and the events that make them load data again.
///
/// Thread: one.
@NullMarked
abstract class Topology {
  /// A named part of a run. It has its own random numbers, so that a refusal or a retry does not
  /// change the later steps.
  record Step(String name, Consumer<SplittableRandom> action) {}

  final List<CappedNode> nodes;

  Topology(List<CappedNode> nodes) {
    this.nodes = nodes;
  }

  /// Starts the nodes with these flags besides their own.
  abstract void start(List<String> flags);

  /// The node that takes the workload's writes.
  abstract CappedNode writer();

  /// The events to inject while the writer is full.
  abstract List<Step> events(HeavyWorkload workload);

  /// Waits until the nodes serve and have exchanged all writes.
  abstract void awaitCaughtUp();

  /// The same, and then compares their digests.
  abstract void checkDigests();

  /// Whether a write may get this error, which is not `OOM`.
  boolean isLegal(String error) {
    return false;
  }

  /// Waits for a condition, but fails at once if a node exits.
  final void await(String what, BooleanSupplier condition) {
    Poll.eventually(
        what,
        () -> {
          nodes.forEach(CappedNode::checkAlive);
          return condition.getAsBoolean();
        });
  }

  final void setPolicy(String policy) {
    nodes.forEach(node -> node.call("CONFIG", "SET", "maxmemory-policy", policy));
  }

  final void awaitLoaded(CappedNode node) {
    await(node + " has loaded its data", () -> node.reports("persistence", "loading:0"));
  }

  /// Runs DEBUG RELOAD, which must keep the data.
  final void reload(CappedNode node) {
    String digest = node.digest();
    node.call("DEBUG", "RELOAD");
    assertThat(node.digest()).as("digest of %s after DEBUG RELOAD", node).isEqualTo(digest);
  }

  /// Kills a node and starts it from its AOF, or else from an RDB file, which must keep the data.
  final void restart(CappedNode node) {
    if (node.reports("persistence", "aof_enabled:0")) {
      await(node + " saves", () -> node.ask("SAVE").startsWith("+OK"));
    }
    String digest = node.digest();
    node.restart();
    awaitLoaded(node);
    assertThat(node.digest()).as("digest of %s after a restart", node).isEqualTo(digest);
  }
}
