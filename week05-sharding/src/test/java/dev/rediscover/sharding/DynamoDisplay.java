package dev.rediscover.sharding;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.World;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Shows the version of each key that a [DynamoNode] stores.
final class DynamoDisplay implements Display {
  @Override
  public NodeView view(World world, int node) {
    var versions = new StringJoiner(", ").setEmptyValue("no data");
    new TreeMap<>(world.machine(node, DynamoMachine.class).node.data)
        .forEach((key, value) -> versions.add(key + " at version " + value.version()));
    return new NodeView("replica", versions.toString(), List.of());
  }
}
