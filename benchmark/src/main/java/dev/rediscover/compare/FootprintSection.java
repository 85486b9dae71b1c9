package dev.rediscover.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Startup time, resident memory for several datasets, and latency while a dataset is loaded.
@NullMarked
final class FootprintSection implements Section {
  private static final double MEBIBYTE = 1 << 20;
  private static final int BATCH = 100;
  private static final Goal SMALLER = Goal.ratioAtMost(0.95);

  private static final Quantity START =
      new Quantity("start to first PONG, ms", 0, Goal.ratioAtMost(5));
  private static final Quantity EMPTY =
      new Quantity("resident when empty, MiB", 0, Goal.atMost(60));
  private static final Quantity STRINGS = new Quantity("strings, MiB above empty", 0, SMALLER);
  private static final Quantity TAIL =
      new Quantity("p99.99 while loading them, ms", 1, Goal.ratioAtMost(2));
  private static final Quantity LONGEST =
      new Quantity("longest reply while loading them, ms", 1, Goal.ratioAtMost(2));
  private static final Quantity HASHES = new Quantity("hashes, MiB above empty", 0, SMALLER);
  private static final Quantity SORTED_SET =
      new Quantity("sorted set, MiB above empty", 0, Goal.ratioAtMost(1));
  private static final Quantity SCATTERED =
      new Quantity("sorted set in random score order, MiB above empty", 0, Goal.ratioAtMost(1));

  private interface Dataset {
    void load(Connection connection) throws IOException;
  }

  /// One server's figures, by quantity and then by round.
  private static final class Samples {
    final Map<Quantity, List<Double>> byQuantity = new LinkedHashMap<>();

    void add(Quantity quantity, double value) {
      byQuantity.computeIfAbsent(quantity, _ -> new ArrayList<>()).add(value);
    }

    double[] of(Quantity quantity) {
      return byQuantity.getOrDefault(quantity, List.of()).stream().mapToDouble(x -> x).toArray();
    }
  }

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    Samples ours = new Samples();
    Samples peer = new Samples();
    for (int round = 0; round < lab.options().pairs(); round++) {
      lab.say("footprint, round " + (round + 1) + " ...");
      boolean isOursFirst = round % 2 == 0;
      measure(lab, isOursFirst ? lab.ours() : lab.redis(), isOursFirst ? ours : peer);
      measure(lab, isOursFirst ? lab.redis() : lab.ours(), isOursFirst ? peer : ours);
    }
    List<Finding> findings =
        ours.byQuantity.keySet().stream()
            .map(quantity -> new Finding(quantity, ours.of(quantity), peer.of(quantity)))
            .toList();
    int keys = lab.options().keys();
    List<String> notes =
        List.of(
            String.format(
                    Locale.ROOT,
                    "Each dataset goes into a new server: %d strings, %d hashes of five"
                        + " fields, and one",
                    keys,
                    keys / 4)
                + String.format(Locale.ROOT, " sorted set of %d members.", keys / 2),
            "Memory is `VmRSS` right after the load, without a forced collection. Latency is that"
                + String.format(Locale.ROOT, " of pipelines of %d SETs from one client.", BATCH));
    return new Report(
        "Footprint",
        notes,
        Finding.table(findings),
        Map.of("rows", findings.stream().map(Finding::figures).toList()));
  }

  private static void measure(Lab lab, Contestant contestant, Samples samples)
      throws IOException, InterruptedException {
    int keys = lab.options().keys();
    try (Server server = lab.start(contestant)) {
      samples.add(START, server.firstReplyMillis());
      samples.add(EMPTY, server.residentBytes() / MEBIBYTE);
      samples.add(STRINGS, growth(server, connection -> loadStrings(connection, keys, samples)));
    }
    try (Server server = lab.start(contestant)) {
      samples.add(HASHES, growth(server, to -> population("HSET").loadSmall(to, keys / 4)));
    }
    try (Server server = lab.start(contestant)) {
      samples.add(SORTED_SET, growth(server, to -> population("ZADD").loadLarge(to, keys / 2)));
    }
    try (Server server = lab.start(contestant)) {
      samples.add(SCATTERED, growth(server, to -> population("ZADD").loadScattered(to, keys / 2)));
    }
  }

  private static Population population(String command) {
    return Population.ALL.stream()
        .filter(each -> each.command().equals(command))
        .findFirst()
        .orElseThrow();
  }

  /// The growth of the resident memory during a load, in MiB.
  private static double growth(Server server, Dataset dataset) throws IOException {
    double before = server.residentBytes();
    try (Connection connection = server.connect()) {
      dataset.load(connection);
    }
    return (server.residentBytes() - before) / MEBIBYTE;
  }

  private static void loadStrings(Connection connection, int keys, Samples samples)
      throws IOException {
    double[] millis = connection.load(keys, BATCH);
    Arrays.sort(millis);
    samples.add(TAIL, millis[(int) (millis.length * 0.9999)]);
    samples.add(LONGEST, millis[millis.length - 1]);
  }
}
