package dev.rediscover.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.playground.LivePlayground.Node;
import dev.rediscover.sharding.Slots;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Presses the buttons of real playgrounds, whose nodes load for seconds and are suspended now and
/// then. A fixed tour of the hardest cases comes first, and `-DwalkEpisodes` random ones follow.
@Timeout(value = 30, unit = TimeUnit.MINUTES)
final class PlaygroundWalkTest {
  private static final int EPISODES = Integer.getInteger("walkEpisodes", 1);
  private static final int ACTIONS = 5;

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("seed", 1));

  @Test
  void cluster_isToldTruthfully() {
    try (Walk walk = new Walk(folder, false)) {
      walk.run(() -> {
        takenPort_isNamed_andLoadingNodeKeepsItsIdentity(walk);
        additionOutlastsAStall(walk);
        loadingReplicaIsRemoved(walk);
        wander(walk);
      });
    }
  }

  @Test
  void raftGroup_isToldTruthfully() {
    try (Walk walk = new Walk(folder, true)) {
      walk.run(() -> {
        outsidersSurviveARestart(walk);
        wander(walk);
      });
    }
  }

  private static void takenPort_isNamed_andLoadingNodeKeepsItsIdentity(Walk walk) {
    Node node = walk.look().nodes().getLast();
    int port = node.port();
    walk.press("stop", port);
    Unchecked.run(() -> {
      try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(walk.press("start", port).error()).contains(port + " is in use");
      }
    });
    walk.press("start", port);
    // The page samples once a second, so it can miss the load on a busy machine.
    walk.await(
        port + " is ready",
        page -> {
          Node now = page.node(port).orElseThrow();
          assertThat(List.of(now.id(), now.shard())).isEqualTo(List.of(node.id(), node.shard()));
          return now.fault() == null && page.headline().equals("Healthy");
        });
  }

  private static void additionOutlastsAStall(Walk walk) {
    int stalled = walk.ports(_ -> true).get(1);
    assertThat(walk.addNode().error()).isNull();
    assertThat(walk.suspend(stalled)).isTrue();
    walk.awaitFault(stalled, "not responding");
    walk.await("its peers give up on it", page -> page.node(stalled).orElseThrow().is("fail"));
    walk.settle();
    assertThat(walk.events("\\d+ has joined")).hasSize(1);
  }

  private static void loadingReplicaIsRemoved(Walk walk) {
    assertThat(walk.press("add", walk.ports(_ -> true).getFirst()).error()).isNull();
    walk.await("the replica has joined", _ -> walk.events("\\d+ has joined").size() == 2);
    int replica = walk.ports(_ -> true).getLast();
    // The replica begins to load its primary's data as soon as it has joined.
    walk.await(
        "it loads, or has loaded",
        page ->
            page.node(replica).filter(node -> node.fault() != null || node.keys() > 0).isPresent());
    walk.press("stop", replica);
    assertThat(walk.press("remove", replica).error()).isNull();
    walk.awaitEvent(replica + " was removed");
    walk.settle();
  }

  private static void outsidersSurviveARestart(Walk walk) {
    int follower = walk.ports(node -> node.role().equals("replica")).getFirst();
    walk.raftRemove(follower);
    walk.awaitEvent(follower + " has left the group");
    walk.settle();
    assertThat(walk.addNode().error()).isNull();
    walk.restart();
    List<Integer> outsiders = walk.ports(node -> node.is("outsider"));
    assertThat(outsiders).contains(follower);
    assertThat(walk.press("join", follower).error()).isNull();
    walk.awaitEvent(follower + " has joined");
    for (int port : outsiders.stream().filter(port -> port != follower).toList()) {
      walk.settle();
      assertThat(walk.press("remove", port).error()).isNull();
      walk.awaitEvent(port + " was removed");
    }
    walk.settle();
  }

  /// An episode does not wait between its actions, so faults hit the changes that it has begun.
  private void wander(Walk walk) {
    for (int episode = 0; episode < EPISODES; episode++) {
      for (int action = 0; action < ACTIONS; action++) {
        act(walk);
      }
      if (random.nextInt(6) == 0) {
        // A partition or a kill could leave the data with a primary that has been replaced.
        walk.settle();
        change(walk, pick(walk.ports(_ -> true)));
        walk.restart();
      }
      walk.settle();
    }
  }

  private void act(Walk walk) {
    int port = pick(walk.ports(_ -> true));
    Node node = walk.look().node(port).orElse(null);
    if (node == null) {
      return;
    }
    switch (random.nextInt(8)) {
      case 0 -> walk.press(node.is("stopped") ? "start" : "stop", port);
      case 1 -> walk.press(node.is("cut") ? "heal" : "cut", port);
      case 2 -> walk.press("write", port);
      case 3 -> stall(walk, port);
      case 4 -> letTimePass(walk);
      default -> change(walk, port);
    }
  }

  private void change(Walk walk, int port) {
    int nodes = walk.ports(_ -> true).size();
    boolean hasRoom = nodes < LivePlayground.NODES_MAX;
    int choice = random.nextInt(walk.isRaft ? 2 : 4);
    if (choice != 0 && walk.ports(node -> node.is("outsider")).contains(port)) {
      walk.press("join", port);
    } else if (choice == 3) {
      walk.move(random.nextInt(Slots.COUNT), port);
    } else if (!hasRoom || (choice == 0 && nodes > 2)) {
      walk.press("remove", port);
    } else if (choice == 2) {
      walk.press("add", port);
    } else {
      walk.addNode();
    }
  }

  /// Suspends a node until the page has noticed, or has no reason to.
  private static void stall(Walk walk, int port) {
    if (!walk.suspend(port)) {
      return;
    }
    walk.await(
        port + " has a fault",
        page ->
            page.node(port).filter(node -> node.fault() == null && !node.is("outsider")).isEmpty());
    walk.resume();
  }

  /// Lets a change get as far as the moment at which no node is starting.
  private static void letTimePass(Walk walk) {
    walk.await(
        "no node is starting",
        page -> page.nodes().stream().noneMatch(node -> "starting".equals(node.fault())));
  }

  private int pick(List<Integer> ports) {
    return ports.get(random.nextInt(ports.size()));
  }
}
