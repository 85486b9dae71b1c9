package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.MOVING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerContents;
import dev.rediscover.sharding.Slots;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A client of the moving slot. It repeats each acknowledged request on the model, and requires the
/// same replies and the same data.
///
/// Thread: the test's.
final class ModelClient {
  /// A request that a node holds or blocks, on a connection of its own.
  record Pending(List<String[]> request, Wire wire) {}

  /// A write to each slot, which changes nothing.
  private static final List<String[]> PROBES = probes();

  private final MigrationCluster cluster;

  ModelClient(MigrationCluster cluster) {
    this.cluster = cluster;
  }

  /// Runs the requests on the slot's owner, one after the other.
  void run(List<String[]> commands) {
    finish(send(cluster.owner(), commands));
  }

  /// Sends a request without waiting for its replies.
  Pending send(int node, List<String[]> request) {
    return new Pending(request, cluster.node(node).connect().send(Replies.frames(request)));
  }

  /// Waits for the replies. A request that was redirected, or whose node has stopped before running
  /// it, is sent to the slot's owner.
  void finish(Pending pending) {
    List<String> replies = replies(pending);
    if (replies.isEmpty() || replies.stream().anyMatch(ModelClient::isRedirect)) {
      replies = replies(send(cluster.owner(), pending.request));
    }
    expectFromModel(pending.request, replies);
  }

  private static boolean isRedirect(String reply) {
    return reply.startsWith("-MOVED") || reply.startsWith("-UNBLOCKED");
  }

  private static List<String> replies(Pending pending) {
    try (Wire wire = pending.wire) {
      return pending.request.stream().map(_ -> wire.reply()).toList();
    } catch (UncheckedIOException | AssertionError disconnected) {
      return List.of();
    }
  }

  /// Runs a script that writes to an undeclared key. It must be refused or take effect.
  void writeUndeclared(int node) {
    List<String[]> request = List.<String[]>of(MigrationWorkload.undeclaredWrite());
    List<String> replies = replies(send(node, request));
    if (!replies.getFirst().startsWith("-ERR Script attempted to access")) {
      expectFromModel(request, replies);
    }
  }

  /// Blocks a client on an empty list.
  Pending block(int node) {
    String[] move = {"BLMOVE", MOVING + "jobs", MOVING + "done", "LEFT", "RIGHT", "0"};
    Pending blocked = send(node, List.<String[]>of(move));
    Poll.until("the client blocks", () -> cluster.node(node).info("blocked_clients").equals("1"));
    return blocked;
  }

  /// Pushes an element, which the blocked client must move exactly once.
  void unblock(Pending blocked) {
    run(List.<String[]>of(new String[] {"RPUSH", MOVING + "jobs", "job"}));
    finish(blocked);
  }

  private void expectFromModel(List<String[]> request, List<String> replies) {
    Wire model = cluster.model.connect().send(Replies.frames(request));
    assertThat(replies)
        .as("the replies to %s", request.stream().map(List::of).toList())
        .isEqualTo(replies(new Pending(request, model)));
  }

  private static List<String[]> probes() {
    Map<Integer, String[]> bySlot = new HashMap<>();
    for (int i = 0; bySlot.size() < Slots.COUNT; i++) {
      bySlot.putIfAbsent(Slots.of(Slice.of("p" + i)), new String[] {"DEL", "p" + i});
    }
    return List.copyOf(bySlot.values());
  }

  /// Requires that exactly one primary accepts a write to each slot.
  void checkEverySlotAnswers() {
    cluster.owner();
    Poll.until(
        "every slot answers",
        () -> {
          List<String> first = replies(send(cluster.primaryOf(0), PROBES));
          List<String> second = replies(send(cluster.primaryOf(1), PROBES));
          assertThat(first.size() + second.size()).as("replies").isEqualTo(2 * Slots.COUNT);
          return IntStream.range(0, Slots.COUNT)
              .allMatch(i -> first.get(i).startsWith(":") != second.get(i).startsWith(":"));
        });
  }

  /// Requires the model's data on both nodes of the owning shard, and no key on the other two.
  void checkAllNodes() {
    int owner = cluster.owner();
    cluster.awaitStable();
    List<String> expected = contents(cluster.model);
    for (int node : List.of(owner, MigrationCluster.partner(owner))) {
      assertThat(contents(cluster.node(node))).as("the data of node %d", node).isEqualTo(expected);
      int other = node ^ 1;
      Poll.until("node " + other + " has deleted the keys", () -> cluster.movingKeys(other) == 0);
    }
  }

  private static List<String> contents(RunningServer server) {
    try (Wire wire = server.connect()) {
      wire.ask("READONLY");
      return RespValues.of(wire.ask("KEYS", MOVING + "*")).stream()
          .sorted()
          .map(key -> ServerContents.describe(wire, key))
          .toList();
    }
  }
}
