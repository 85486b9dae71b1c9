package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.sharding.Slots;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Two cluster nodes that pass the workload's slot back and forth. Each also has a slot of its own,
/// with which it is filled before an import.
///
/// Thread: one.
@NullMarked
final class ClusterTopology extends Topology {
  /// The first is in the lower half of the slots, and the second in the upper half.
  private static final List<String> OWN_TAGS = List.of("{b}", "{a}");

  private static final String SLOT = "" + Slots.of(Slice.of(HeavyWorkload.TAG));

  private final List<HeavyWorkload> ownData = new ArrayList<>();
  private CappedNode owner = nodes.getLast();

  ClusterTopology(Function<String, CappedNode> newNode) {
    super(List.of(newNode.apply("node-0"), newNode.apply("node-1")));
    for (CappedNode node : nodes) {
      ownData.add(new HeavyWorkload(this, () -> node, OWN_TAGS.get(nodes.indexOf(node))));
    }
  }

  @Override
  void start(List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    Collections.addAll(all, "--cluster-enabled", "yes", "--cluster-node-timeout", "600000");
    int[] ports = nodes.stream().mapToInt(CappedNode::port).toArray();
    int[] busPorts = IntStream.of(ports).map(port -> port + 10_000).toArray();
    for (CappedNode node : nodes) {
      node.writeFile("nodes.conf", NodesConf.of(nodes.indexOf(node), 2, ports, busPorts));
      node.start(all);
    }
  }

  @Override
  CappedNode writer() {
    return owner;
  }

  private CappedNode other() {
    return nodes.get(1 - nodes.indexOf(owner));
  }

  @Override
  List<Step> events(HeavyWorkload workload) {
    return List.of(
        new Step("slot import", random -> migrate(workload, random, false)),
        new Step("slot import during a script", random -> migrate(workload, random, true)),
        new Step("restart of the owner", _ -> restart(owner)),
        new Step("DEBUG RELOAD", _ -> reload(owner)));
  }

  /// The target is full until just before the import, so it has to reclaim what was deleted. It may
  /// refuse the import, and both nodes then delete more for the next attempt.
  private void migrate(HeavyWorkload workload, SplittableRandom random, boolean runsScript) {
    CappedNode target = other();
    HeavyWorkload targetData = ownData.get(nodes.indexOf(target));
    if (runsScript) {
      workload.unlink(random, 40);
    }
    targetData.fill(random);
    int[] attempts = {0};
    await(
        "the slot has moved",
        () -> {
          workload.unlink(random, attempts[0] * 15);
          BigInteger sourceDigest = number(owner.digest());
          if (attempts[0]++ == 0) {
            targetData.unlink(random, random.nextInt(60, 101));
          } else {
            targetData.flush();
          }
          BigInteger targetDigest = number(target.digest());
          String id = NodesConf.id(nodes.indexOf(target));
          owner.call("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", SLOT, SLOT, "NODE", id);
          if (runsScript) {
            await("the migration begins", () -> !migrationState().equals("connecting"));
            sourceDigest = digestAfter(workload.smallEffects(random, 0.2), sourceDigest);
          }
          await("the migration ends", () -> migrationState().matches("success|failed"));
          owner = migrationState().equals("success") ? target : owner;
          awaitCaughtUp();
          assertThat(number(owner.digest()).xor(number(other().digest())))
              .as("combined digest after a migration")
              .isEqualTo(sourceDigest.xor(targetDigest));
          return owner.equals(target);
        });
  }

  /// Runs a write on the source, unless that refuses it or has already handed the slot over.
  private BigInteger digestAfter(String[] write, BigInteger before) {
    String[][] commands = {{"MULTI"}, write, {"DEBUG", "DIGEST"}, {"EXEC"}};
    String reply = owner.send(List.of(commands)).getLast();
    return reply.startsWith("*") ? number(reply.lines().toList().getLast().substring(1)) : before;
  }

  /// A node's digest is the XOR of its keys' digests, so a migration keeps the XOR of both nodes'.
  private static BigInteger number(String digest) {
    return new BigInteger(digest, 16);
  }

  private String migrationState() {
    List<String> fields = RespValues.of(owner.ask("CLUSTER", "GETSLOTMIGRATIONS"));
    return fields.isEmpty() ? "unknown" : fields.get(fields.indexOf("state") + 1);
  }

  /// The nodes share no keys, so their digests are compared around each migration instead.
  @Override
  void checkDigests() {
    awaitCaughtUp();
  }

  @Override
  void awaitCaughtUp() {
    for (CappedNode node : nodes) {
      await(node + " serves", () -> node.ask("CLUSTER", "INFO").contains("cluster_state:ok"));
    }
    await(
        "only the owner has keys in the slot",
        () -> other().ask("CLUSTER", "COUNTKEYSINSLOT", SLOT).equals(":0\r\n"));
  }
}
