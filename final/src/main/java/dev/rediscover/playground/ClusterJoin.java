package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Makes a running node a member of a cluster playground. Until that is done, the node's folder has
/// a marker with the ID of the primary that it is to replicate, which is empty for a new primary.
///
/// Thread: one at a time.
@NullMarked
final class ClusterJoin {
  private static final String MARKER = "joining";

  private final Playground playground;
  private final Operator operator;
  private final NodeProcess node;
  private final SlotMover mover;
  private final String primary;

  private volatile @Nullable String metId;

  ClusterJoin(Playground playground, NodeProcess node, SlotMover mover) throws IOException {
    this.playground = playground;
    this.operator = playground.operator;
    this.node = node;
    this.mover = mover;
    this.primary = isMarked(node) ? Files.readString(marker(node.folder())).strip() : "";
  }

  /// @param folder of the node, which need not exist yet
  static void mark(Path folder, @Nullable NodeState primary) throws IOException {
    Files.writeString(marker(Files.createDirectories(folder)), primary == null ? "" : primary.id());
  }

  static boolean isMarked(NodeProcess node) {
    return Files.exists(marker(node.folder()));
  }

  private static Path marker(Path folder) {
    return folder.resolve(MARKER);
  }

  void run() throws IOException {
    playground.awaitAnswer(node);
    String id = operator.retry("its ID", () -> operator.ask(node.port(), "CLUSTER", "MYID"));
    metId = id;
    operator.await("the nodes to meet", () -> meet(id));
    if (primary.isEmpty()) {
      mover.fill(node.port(), id);
    } else {
      operator.retry(
          "the node to become a replica",
          () -> operator.ask(node.port(), "CLUSTER", "REPLICATE", currentPrimary()));
    }
  }

  /// Returns whether the node and the members know each other. A handshake can time out.
  private boolean meet(String id) throws IOException {
    List<Integer> members =
        playground.members().stream()
            .filter(each -> each.isRunning() && !each.isCut())
            .map(NodeProcess::port)
            .toList();
    if (operator.view(node.port()).size() == 1) {
      for (int member : members) {
        operator.ask(node.port(), "CLUSTER", "MEET", Operator.HOST, "" + member);
      }
    }
    return operator.allReport(members, "NODES", id)
        && operator.ask(node.port(), "CLUSTER", "INFO").contains("cluster_state:ok");
  }

  /// A failover may have replaced the chosen primary.
  private String currentPrimary() {
    ClusterModel model = playground.watch().latest();
    return model
        .find(primary)
        .map(model::primaryOf)
        .orElseThrow(() -> new Refusal("The primary that it was to replicate has been removed."))
        .id();
  }

  void finish() throws IOException {
    Files.deleteIfExists(marker(node.folder()));
    node.membership(Membership.MEMBER);
  }

  boolean mayOwnSlots() {
    return mover.hasOrdered();
  }

  /// The node's ID, from the moment at which another node may know it.
  @Nullable String metId() {
    return metId;
  }
}
