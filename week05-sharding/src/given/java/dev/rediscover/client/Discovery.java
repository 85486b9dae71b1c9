package dev.rediscover.client;

import dev.rediscover.resp.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Asks nodes who has which slot, until one of them knows.
///
/// Thread: any.
final class Discovery {
  private final Nodes nodes;
  private final ClientSettings settings;

  Discovery(Nodes nodes, ClientSettings settings) {
    this.nodes = nodes;
    this.settings = settings;
  }

  /// Learns the first map. Each seed gets the reply timeout, so that a dead one does not delay the
  /// others. The seeds that were too slow then share the rest of the client's timeout.
  ///
  /// @throws UnavailableException if no seed returns a map
  /// @throws ErrorReplyException if the password is wrong
  SlotMap learnFromSeeds() throws InterruptedException {
    long deadline = System.nanoTime() + settings.timeout().toNanos();
    long replyMillis = settings.replyTimeout().toMillis();
    List<String> answers = new ArrayList<>();
    List<NodeAddress> slow = new ArrayList<>();
    for (NodeAddress seed : new LinkedHashSet<>(settings.seeds())) {
      // Socket timeouts are rounded, and can end a little early.
      Patience prompt = Patience.of(replyMillis / 2);
      SlotMap map = ask(seed, replyMillis, answers);
      if (map != null) {
        return map;
      }
      if (prompt.isOver()) {
        slow.add(seed);
      }
    }
    for (int i = 0; i < slow.size(); i++) {
      long share = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()) / (slow.size() - i);
      SlotMap map = share > 0 ? ask(slow.get(i), share, answers) : null;
      if (map != null) {
        return map;
      }
    }
    throw unavailable(answers);
  }

  /// The map that the cluster has.
  ///
  /// @param known nodes of the map until now. They are asked in a random order, then the seeds
  /// @throws UnavailableException if nobody tells
  /// @throws ErrorReplyException if the password is wrong
  SlotMap learn(List<NodeAddress> known) throws InterruptedException {
    List<NodeAddress> shuffled = new ArrayList<>(known);
    Collections.shuffle(shuffled);
    Set<NodeAddress> all = new LinkedHashSet<>(shuffled);
    all.addAll(settings.seeds());
    List<String> answers = new ArrayList<>();
    for (NodeAddress node : all) {
      SlotMap map = ask(node, settings.replyTimeout().toMillis(), answers);
      if (map != null) {
        return map;
      }
    }
    throw unavailable(answers);
  }

  /// Returns a node's map, or null after adding the reason to `answers`.
  private SlotMap ask(NodeAddress node, long millis, List<String> answers)
      throws InterruptedException {
    try {
      SlotMap map = read(nodes.ask(node, Request.of("CLUSTER", "SLOTS"), millis), node);
      if (!map.nodes().isEmpty()) {
        return map;
      }
      answers.add(node + ": no slots are assigned");
    } catch (IOException | LostReplyException | IllegalArgumentException e) {
      answers.add(node + ": " + e.getMessage());
    }
    return null;
  }

  private static UnavailableException unavailable(List<String> answers) {
    return new UnavailableException("cannot load the slot map from any node: " + answers);
  }

  /// A server that isn't a member of any cluster has everything. It says `ERR`; one that can't tell at the moment says
  /// something else, such as `LOADING`.
  private static SlotMap read(RespValue reply, NodeAddress node) {
    return reply instanceof RespValue.Failure(String line) && line.startsWith("ERR ")
        ? SlotMap.of(node)
        : SlotMap.read(reply, node);
  }

  /// What the server's commands are. A server that doesn't tell has [CommandBook#EMPTY].
  CommandBook commands(SlotMap map) throws InterruptedException {
    for (NodeAddress node : map.nodes()) {
      try {
        return CommandBook.read(
            nodes.ask(node, Request.of("COMMAND"), settings.timeout().toMillis()));
      } catch (IOException | LostReplyException e) {
        // The next one will know as well.
      }
    }
    return CommandBook.EMPTY;
  }
}
