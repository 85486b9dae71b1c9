package dev.rediscover.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/// The hit rate of a full cache whose keys follow a Zipf distribution while the value size changes.
/// Both servers get the same requests.
@NullMarked
final class HitRateTrial implements Trial {
  private static final int KEYS = 200_000;
  private static final double EXPONENT = 0.9;
  private static final int[] VALUE_BYTES = {1000, 4000, 300, 2000};
  private static final int DEPTH = 100;

  private final Server server;
  private final int requestsPerSize;
  private final SplittableRandom random = new SplittableRandom(1);
  private final double[] cumulativeWeights = new double[KEYS];

  private HitRateTrial(Lab lab, Contestant contestant) throws IOException, InterruptedException {
    server = lab.start(contestant.set("maxmemory", "32mb"), lab.newFolder());
    requestsPerSize = lab.options().quick() ? 20_000 : 150_000;
    Arrays.setAll(cumulativeWeights, rank -> Math.pow(rank + 1, -EXPONENT));
    Arrays.parallelPrefix(cumulativeWeights, Double::sum);
  }

  static Kind of(String policy) {
    return new Kind(
        "hit rate under " + policy,
        List.of(new Quantity("`" + policy + "`: hits, %", 1)),
        (lab, contestant) -> new HitRateTrial(lab, contestant.set("maxmemory-policy", policy)));
  }

  @Override
  public double[] run() throws IOException {
    long misses = 0;
    try (Connection connection = server.connect()) {
      connection.call("FLUSHALL", "SYNC");
      for (int bytes : VALUE_BYTES) {
        String value = "x".repeat(bytes);
        for (int sent = 0; sent < requestsPerSize; sent += DEPTH) {
          misses += readThrough(connection, value);
        }
      }
    }
    return new double[] {100 - 100.0 * misses / requestsPerSize / VALUE_BYTES.length};
  }

  /// Reads a batch of keys, stores the missing ones, and returns their number.
  private int readThrough(Connection connection, String value) throws IOException {
    List<String> keys = random.doubles(DEPTH).mapToObj(this::key).toList();
    for (String key : keys) {
      connection.write("GET", key);
    }
    connection.flush();
    List<String> missing = new ArrayList<>();
    for (String key : keys) {
      if (connection.read() == null) {
        missing.add(key);
      }
    }
    for (String key : missing) {
      connection.write("SET", key, value);
    }
    connection.flush();
    for (int i = 0; i < missing.size(); i++) {
      connection.read();
    }
    return missing.size();
  }

  private String key(double quantile) {
    int at = Arrays.binarySearch(cumulativeWeights, quantile * cumulativeWeights[KEYS - 1]);
    return "key:" + (at < 0 ? -at - 1 : at);
  }

  @Override
  public void close() {
    server.close();
  }
}
