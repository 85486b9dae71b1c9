package dev.rediscover.design.leaderboard;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.ServerMeter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Four shards, and a record of the submitted scores from which the true ranks follow.
final class Season implements AutoCloseable {
  private final List<LabServer> servers =
      IntStream.range(0, 4).mapToObj(_ -> new LabServer()).toList();
  private final Map<String, Long> best = new HashMap<>();
  private final Set<LabServer> contacted = new HashSet<>();
  private final Leaderboard writer = open();

  /// Starts another instance of the service.
  Leaderboard open() {
    return new Leaderboard(
        servers.stream().map(server -> server.connect(_ -> contacted.add(server))).toList());
  }

  /// Submits a result, and returns the shards that received a command.
  Set<LabServer> submit(String player, long score) {
    return submit(writer, player, score);
  }

  Set<LabServer> submit(Leaderboard instance, String player, long score) {
    contacted.clear();
    instance.submit(player, score);
    best.merge(player, score, Math::max);
    return Set.copyOf(contacted);
  }

  /// Gives the numbered players distinct scores, in a seeded random order.
  void play(int players) {
    List<Integer> scores = new ArrayList<>(IntStream.range(0, players).boxed().toList());
    Collections.shuffle(scores, new Random(1));
    for (int i = 0; i < players; i++) {
      submit("player" + i, 10L * scores.get(i));
    }
  }

  /// A diagram of the instances A and B, and the shards S0 to S3.
  SequenceDiagram diagram() {
    var diagram = new SequenceDiagram(Leaderboard.class, "A", "S0", "S1", "S2", "S3", "B");
    for (int i = 0; i < servers.size(); i++) {
      diagram.name(servers.get(i).redis().primary(), "S" + i);
    }
    return diagram;
  }

  void advance(Duration duration) {
    servers.forEach(server -> server.clock().advance(duration));
  }

  Leaderboard.Row trueRow(String player) {
    long score = best.get(player);
    long higher = best.values().stream().filter(other -> other > score).count();
    return new Leaderboard.Row(higher + 1, player, score);
  }

  List<Leaderboard.Row> trueTop(int count) {
    return best.keySet().stream()
        .sorted(Comparator.<String, Long>comparing(best::get).reversed())
        .limit(count)
        .map(this::trueRow)
        .toList();
  }

  /// The bytes that all shards send while a query runs.
  long replyBytes(Runnable query) {
    List<ServerMeter> meters = servers.stream().map(ServerMeter::new).toList();
    query.run();
    return meters.stream().mapToLong(ServerMeter::replyBytes).sum();
  }

  @Override
  public void close() {
    servers.forEach(LabServer::close);
  }
}
