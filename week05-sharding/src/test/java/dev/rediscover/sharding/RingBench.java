package dev.rediscover.sharding;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// How long it takes to find the owner of a key among 1,000 nodes, with 128 places each where there are
/// places. The keys come in random order, and their hashes are known.
///
/// `./course lab --reference ring-bench -prof gc` takes a minute and tells
/// also what is allocated.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(
    value = 1,
    jvmArgs = {"-Xms1g", "-Xmx1g", "-XX:+UseSerialGC"})
public class RingBench {
  private static final int NODES = 1000;
  private static final int PLACES = 128;

  /// Which rule is measured.
  @Param({"modulo", "ring", "jump", "rendezvous", "maglev"})
  public String rule;

  private final long[] hashes = Keys.hashes(1 << 16);
  private Placement measured;
  private int next;

  /// Makes the rule's tables.
  @Setup
  public void fill() {
    List<String> nodes = Keys.nodes(NODES);
    measured =
        switch (rule) {
          case "modulo" -> new Modulo(nodes);
          case "ring" -> Keys.ring(PLACES, nodes);
          case "jump" -> new JumpHash(nodes);
          case "rendezvous" -> new Rendezvous(nodes);
          case "maglev" -> new Maglev(nodes);
          default -> throw new IllegalArgumentException(rule);
        };
  }

  @Benchmark
  public String owner() {
    next = next + 1 & hashes.length - 1;
    return measured.ownerOf(hashes[next]);
  }
}
