package dev.rediscover.sharding;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.chart.LineChart;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/// How even a ring is: with 1, 10, 100 and 1,000 places for each of ten nodes, and with hashes that are not
/// mixed. Prints two tables and draws the first one into `images/`.
///
/// ```
/// ./course lab balance
/// ```
///
/// Everything is seeded: each run writes the same numbers.
public final class BalanceLab {
  private static final int NODES = 10;
  private static final int RINGS = 100;
  private static final int KEYS = 100_000;
  private static final int[] PLACES = {1, 10, 100, 1000};

  private BalanceLab() {}

  public static void main(String[] args) throws IOException {
    String[] keys = new String[KEYS];
    for (int i = 0; i < KEYS; i++) {
      keys[i] = "user:" + i;
    }
    double[] deviations = new double[PLACES.length];
    double[] fullest = new double[PLACES.length];
    System.out.printf(Locale.ROOT, "%d nodes, %,d keys, %d rings each%n%n", NODES, KEYS, RINGS);
    System.out.println(
        "| tokens per node | keys per node | standard deviation | fullest | worst ring |");
    System.out.println("|---:|---:|---:|---:|---:|");
    for (int i = 0; i < PLACES.length; i++) {
      double[] row = measure(PLACES[i], KeyHash::of, keys);
      deviations[i] = 100 * row[0];
      fullest[i] = 100 * row[1];
      System.out.printf(
          Locale.ROOT,
          "| %,d | %,d | %.1f %% | %.2f times the mean | %.2f |%n",
          PLACES[i],
          KEYS / NODES,
          100 * row[0],
          row[1],
          row[2]);
    }
    new LineChart(
            "Ten nodes: balance and tokens",
            "tokens per node",
            "percent of the mean",
            List.of("1", "10", "100", "1,000"))
        .line("fullest node", fullest)
        .line("standard deviation", deviations)
        .writeImage("week05-sharding", "balance.svg");

    System.out.println(
        "\n| hash, with 100 tokens per node | standard deviation | fullest | worst ring |");
    System.out.println("|---|---:|---:|---:|");
    hash("FNV-1a, mixed", KeyHash::of, keys);
    hash("FNV-1a alone", name -> KeyHash.fnv(Slice.of(name)), keys);
    hash("`String.hashCode()`", name -> (long) name.hashCode() << 32, keys);
  }

  private static void hash(String name, ToLongFunction<String> hash, String[] keys) {
    double[] row = measure(100, hash, keys);
    System.out.printf(
        Locale.ROOT, "| %s | %.1f %% | %.2f | %.2f |%n", name, 100 * row[0], row[1], row[2]);
  }

  /// @return the standard deviation and the fullest node, both on average, and the fullest of all
  private static double[] measure(int places, ToLongFunction<String> hash, String[] keys) {
    long[] hashes = new long[keys.length];
    for (int i = 0; i < keys.length; i++) {
      hashes[i] = hash.applyAsLong(keys[i]);
    }
    double[] row = new double[3];
    for (int ring = 0; ring < RINGS; ring++) {
      Circle circle = Circle.EMPTY;
      for (String node : Keys.nodes("node-" + ring + "-", NODES)) {
        long[] own = new long[places];
        for (int i = 0; i < places; i++) {
          own[i] = hash.applyAsLong(node + "#" + i);
        }
        circle = circle.with(node, own);
      }
      Balance balance = Balance.of(circle, hashes);
      row[0] += balance.deviation() / RINGS;
      row[1] += balance.worst() / RINGS;
      row[2] = Math.max(row[2], balance.worst());
    }
    return row;
  }
}
