package dev.rediscover.server.memory;

import dev.rediscover.server.memory.Topology.Step;
import dev.rediscover.server.testing.ServerBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that whatever one node accepts fits on another node with the same heap. Server processes
/// with the launcher's JVM flags are kept at their memory ceiling while they resynchronize, lose
/// their leadership, import a slot or restart. No process may exit, and their digests must agree.
///
/// A seed fixes the topology, the settings and the steps, but not their timing. `-DmemorySeeds=50`
/// runs more seeds, `-Dseed` sets the first, and `-DserverJar` tests another build. `.ci/soak`
/// has the options that run one seed on each core.
///
/// Thread: one.
@NullMarked
final class ReplicatedMemoryTest {
  private static final String SERVER_JAR = System.getProperty("serverJar", "");

  /// In the first three, a replica full of hashes resynchronizes, a leader full of hashes is
  /// deposed, and a replica applies a large script. The last one runs a cluster. Choose them again
  /// after changing how a seed is used.
  private static final long[] DEFAULT_SEEDS = {185, 442, 344, 3};

  static LongStream seeds() {
    if (System.getProperty("seed") == null && System.getProperty("memorySeeds") == null) {
      return LongStream.of(DEFAULT_SEEDS);
    }
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("memorySeeds", 1));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Execution(ExecutionMode.CONCURRENT)
  @Timeout(900)
  void nodesAtTheCeiling_surviveAndAgree(
      long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) {
    var random = new SplittableRandom(seed);
    String heap = "-Xmx" + (random.nextInt(8) == 0 ? 96 : 64) + "m";
    Function<String, CappedNode> newNode =
        name -> new CappedNode(() -> build().with(heap), folder.resolve(name));
    Topology topology =
        switch (Math.floorMod(seed, 4)) {
          case 2 -> new RaftTopology(newNode);
          case 3 -> new ClusterTopology(newNode);
          default -> new ReplicaTopology(newNode);
        };
    String aof = random.nextBoolean() ? "yes" : "no";
    String compression = random.nextInt(4) == 0 ? "yes" : "no";
    String policy = random.nextInt(3) == 0 ? "allkeys-lru" : "noeviction";
    List<String> flags =
        List.of("--appendonly", aof, "--rdbcompression", compression, "--maxmemory-policy", policy);
    List<String> done = new ArrayList<>();
    try {
      done.add("start with " + heap + " " + String.join(" ", flags));
      topology.start(flags);
      topology.awaitCaughtUp();
      for (Step step : steps(topology, policy, random)) {
        done.add(step.name());
        step.action().accept(random.split());
      }
      topology.nodes.forEach(CappedNode::checkAlive);
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(report(seed, failure, done, topology), failure);
    } finally {
      topology.nodes.forEach(CappedNode::kill);
    }
  }

  private static ServerBuild build() {
    ServerBuild build = SERVER_JAR.isEmpty() ? ServerBuild.cached() : ServerBuild.of(SERVER_JAR);
    return build.with("@jvm-flags");
  }

  /// Every kind of write and every event runs once, in a random order. The digests are compared
  /// before each event too, because a full resynchronization would hide a difference. Eviction is
  /// off during comparisons and events, where it would change the digests.
  private static List<Step> steps(Topology topology, String policy, SplittableRandom random) {
    var workload = new HeavyWorkload(topology, topology::writer, HeavyWorkload.TAG);
    List<Step> writes = new ArrayList<>(workload.writes());
    List<Step> events = new ArrayList<>(topology.events(workload));
    Collections.shuffle(writes, random);
    Collections.shuffle(events, random);
    Step fill = new Step("fill", workload::fill);
    Step check =
        new Step(
            "compare digests",
            _ -> {
              topology.setPolicy("noeviction");
              topology.checkDigests();
            });
    Step settle =
        new Step(
            "catch up",
            _ -> {
              topology.awaitCaughtUp();
              topology.setPolicy(policy);
            });
    List<Step> steps = new ArrayList<>(List.of(fill));
    for (Step write : writes) {
      if (!events.isEmpty()) {
        Collections.addAll(steps, check, events.removeLast(), settle);
      }
      Collections.addAll(steps, write, fill);
    }
    steps.add(check);
    return steps;
  }

  private static String report(long seed, Throwable failure, List<String> done, Topology topology) {
    List<String> lines = new ArrayList<>();
    lines.add("Seed " + seed + " failed: " + failure.getMessage());
    lines.add("Steps, of which the last one failed:");
    done.forEach(step -> lines.add("  " + step));
    topology.nodes.forEach(node -> lines.add(node.describe()));
    lines.add(
        "Replay: mvn test -pl final -Dtest=ReplicatedMemoryTest -Dseed="
            + seed
            + (SERVER_JAR.isEmpty() ? "" : " -DserverJar=" + SERVER_JAR));
    return String.join("\n", lines);
  }
}
