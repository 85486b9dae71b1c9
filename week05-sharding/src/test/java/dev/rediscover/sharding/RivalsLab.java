package dev.rediscover.sharding;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/// The same measurements for every rule of this week: how even it is, what moves when a node comes and when
/// one leaves, and how long it takes to find an owner among 1,000 nodes.
///
/// ```
/// ./course lab rivals
/// ```
///
/// Everything is seeded: each run writes the same numbers, but for the times. They are the thread's processor
/// time, so that they hold on a busy machine, too.
public final class RivalsLab {
  private static final int NODES = 10;
  private static final int CLUSTERS = 20;
  private static final int MANY = 1000;
  private static final int ROUNDS = 15;
  private static final int LOOKUPS = 1_000_000;
  private static final long[] HASHES = Keys.hashes(100_000);

  private RivalsLab() {}

  public static void main(String[] args) {
    Map<String, Function<List<String>, Placement>> rules = new LinkedHashMap<>();
    rules.put("`hash % n`", Modulo::new);
    rules.put("ring, 1 token per node", nodes -> Keys.ring(1, nodes));
    rules.put("ring, 160 tokens", nodes -> Keys.ring(160, nodes));
    rules.put("ring, 1,000 tokens", nodes -> Keys.ring(1000, nodes));
    rules.put("jump hash", JumpHash::new);
    rules.put("rendezvous", Rendezvous::new);
    rules.put("Maglev, 65,537 cells", Maglev::new);
    if (args.length > 0) {
      String wanted = args[0].toLowerCase(Locale.ROOT);
      rules.keySet().removeIf(name -> !name.toLowerCase(Locale.ROOT).startsWith(wanted));
      if (rules.isEmpty()) {
        System.out.println("Usage: ./course lab rivals [ring | rendezvous | jump | maglev]");
        return;
      }
    }
    System.out.printf(
        Locale.ROOT,
        "%d nodes, %,d keys, the average of %d clusters%n%n",
        NODES,
        HASHES.length,
        CLUSTERS);
    System.out.println(
        "| algorithm | standard deviation | fullest | an 11th joins: moved | needlessly"
            + " | the 4th leaves: moved | needlessly | a lookup among 1,000 |");
    System.out.println("|---|---:|---:|---:|---:|---:|---:|---:|");
    rules.forEach(RivalsLab::measure);
  }

  private static void measure(String name, Function<List<String>, Placement> rule) {
    double[] sums = new double[6];
    for (int cluster = 0; cluster < CLUSTERS; cluster++) {
      List<String> eleven = Keys.nodes("node-" + cluster + "-", NODES + 1);
      List<String> ten = eleven.subList(0, NODES);
      List<String> nine = ten.stream().filter(node -> !node.equals(ten.get(3))).toList();
      Placement before = rule.apply(ten);
      Balance balance = Balance.of(before, HASHES);
      Moves comes = Moves.between(before, rule.apply(eleven), HASHES);
      Moves leaves = Moves.between(before, rule.apply(nine), HASHES);
      sums[0] += 100 * balance.deviation();
      sums[1] += balance.worst();
      sums[2] += 100 * comes.share();
      sums[3] += 100.0 * comes.needless() / comes.keys();
      sums[4] += 100 * leaves.share();
      sums[5] += 100.0 * leaves.needless() / leaves.keys();
    }
    System.out.printf(
        Locale.ROOT,
        "| %s | %.1f %% | %.2f | %.1f %% | %.1f %% | %.1f %% | %.1f %% | %.0f ns |%n",
        name,
        sums[0] / CLUSTERS,
        sums[1] / CLUSTERS,
        sums[2] / CLUSTERS,
        sums[3] / CLUSTERS,
        sums[4] / CLUSTERS,
        sums[5] / CLUSTERS,
        nanos(rule.apply(Keys.nodes(MANY))));
  }

  /// The median time of a lookup.
  private static double nanos(Placement placement) {
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    double[] rounds = new double[ROUNDS];
    int letters = 0;
    for (int round = 0; round < ROUNDS; round++) {
      long begin = clock.getCurrentThreadCpuTime();
      for (int i = 0; i < LOOKUPS; i++) {
        letters += placement.ownerOf(HASHES[i % HASHES.length]).length();
      }
      rounds[round] = (double) (clock.getCurrentThreadCpuTime() - begin) / LOOKUPS;
    }
    if (letters == 0) {
      throw new IllegalStateException("a node without a name");
    }
    Arrays.sort(rounds);
    return rounds[ROUNDS / 2];
  }
}
