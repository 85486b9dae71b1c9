package dev.rediscover.compare;

import static dev.rediscover.compare.FootprintSection.Dataset.ASCENDING_SCORES;
import static dev.rediscover.compare.FootprintSection.Dataset.HASHES;
import static dev.rediscover.compare.FootprintSection.Dataset.NONE;
import static dev.rediscover.compare.FootprintSection.Dataset.RANDOM_SCORES;
import static dev.rediscover.compare.FootprintSection.Dataset.STRINGS;
import static dev.rediscover.compare.Topic.FOOTPRINT;
import static dev.rediscover.compare.Topic.GET_AND_SET;
import static dev.rediscover.compare.Topic.LARGE_VALUES;
import static dev.rediscover.compare.Topic.RAFT;
import static dev.rediscover.compare.Topic.SCRIPTS;
import static dev.rediscover.compare.Topic.SNAPSHOTS;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The published rows, and the section, dataset size and number of pairs that each comes from.
@NullMarked
final class ReportPlan {
  static final int MIN_PAIRS = 3;
  private static final int MILLION = 1_000_000;

  /// One run of a section.
  ///
  /// @param keys the value of `--keys`, for the sections that use it
  /// @param pairs the least number of pairs, which is higher for cheap or noisy measurements
  record Step(Section section, int keys, int pairs, List<Row> rows) {
    Step(Section section, int keys, int pairs, Row... rows) {
      this(section, keys, pairs, List.of(rows));
    }
  }

  private ReportPlan() {}

  /// Raft runs first, because it has the most ways to fail. Rows of one topic keep this order.
  static List<Step> steps() {
    return List.of(
        raft(), throughput(), cpu(), scripts(), start(), memory(), longestReply(), snapshots());
  }

  private static Step raft() {
    return new Step(
        new RaftSection(),
        MILLION,
        MIN_PAIRS,
        Row.of(RAFT, "Median latency, one client", "ms", "1 client: p50, ms"),
        Row.of(RAFT, "Writes with 64 clients", Row.PER_SECOND, "64 clients: writes/s"),
        Row.of(RAFT, "Start to the first write", "s", "start to first write, s"),
        Row.of(
                RAFT,
                "Without Raft, `WAIT 1`: median latency, one client",
                "ms",
                "WAIT 1, 1 client: p50, ms")
            .withoutPeer());
  }

  private static Step throughput() {
    return new Step(
        new SpeedSection(),
        MILLION,
        5,
        Row.of(
                GET_AND_SET,
                "GET throughput, no pipelining",
                Row.PER_SECOND,
                "GET at -P 1, requests/s")
            .inReadme(),
        Row.of(
            GET_AND_SET,
            "SET throughput, no pipelining",
            Row.PER_SECOND,
            "SET at -P 1, requests/s"),
        Row.of(GET_AND_SET, "GET throughput, pipelined", Row.PER_SECOND, "GET at -P 16, requests/s")
            .inReadme(),
        Row.of(
            GET_AND_SET, "SET throughput, pipelined", Row.PER_SECOND, "SET at -P 16, requests/s"));
  }

  private static Step cpu() {
    return new Step(
        NetworkSection.getAndSet(),
        MILLION,
        5,
        Row.of(GET_AND_SET, "CPU per GET, pipelined", "µs", "GET at -P 16, CPU µs"),
        Row.of(GET_AND_SET, "CPU per SET, pipelined", "µs", "SET at -P 16, CPU µs"),
        Row.of(LARGE_VALUES, "CPU per GET of 100 KB", "µs", "GET of 100 KB, CPU µs"),
        Row.of(LARGE_VALUES, "CPU per SET of 100 KB", "µs", "SET of 100 KB, CPU µs"));
  }

  private static Step scripts() {
    return new Step(
        new ScriptsSection(),
        MILLION,
        5,
        Row.of(SCRIPTS, "CPU per EVAL with one GET", "µs", "EVAL with one GET: CPU, µs"),
        Row.of(SCRIPTS, "CPU per token bucket script", "µs", "rate limiter script: CPU, µs"),
        Row.of(
            SCRIPTS,
            "CPU per script with cjson and cmsgpack",
            "µs",
            "cjson + cmsgpack script: CPU, µs"),
        Row.of(SCRIPTS, "CPU per BullMQ job", "µs", "BullMQ job, 1 KB binary payload: CPU, µs"));
  }

  private static Step start() {
    return new Step(
        new FootprintSection(NONE),
        MILLION,
        9,
        Row.of(FOOTPRINT, "Start to the first PONG", "ms", "start to first PONG, ms").inReadme(),
        Row.of(FOOTPRINT, "Memory of an empty server", "MiB", "resident when empty, MiB")
            .inReadme());
  }

  private static Step memory() {
    return new Step(
        new FootprintSection(STRINGS, HASHES, ASCENDING_SCORES, RANDOM_SCORES),
        2 * MILLION,
        MIN_PAIRS,
        Row.of(FOOTPRINT, "Memory for 2 million strings", "MiB", "strings, MiB above empty")
            .inReadme(),
        Row.of(
            FOOTPRINT,
            "Memory for 500,000 hashes of five fields",
            "MiB",
            "hashes, MiB above empty"),
        Row.of(
            FOOTPRINT,
            "Memory for a sorted set, ascending order",
            "MiB",
            "sorted set, MiB above empty"),
        Row.of(
            FOOTPRINT,
            "Memory for a sorted set, random order",
            "MiB",
            "sorted set in random score order, MiB above empty"));
  }

  private static Step longestReply() {
    return new Step(
        new FootprintSection(STRINGS),
        10 * MILLION,
        MIN_PAIRS,
        Row.of(
            FOOTPRINT,
            "Longest reply while loading 10 million keys",
            "ms",
            "longest reply while loading them, ms"));
  }

  private static Step snapshots() {
    List<Trial.Kind> trials =
        List.of(StartTrial.SNAPSHOT, BackgroundSaveTrial.KIND, SyncTrial.IDLE);
    return new Step(
        new TrialSection("Snapshots and full resync", trials, List.of()),
        MILLION,
        MIN_PAIRS,
        Row.of(SNAPSHOTS, "Loading an RDB file", "ms", "loading the snapshot, ms"),
        Row.of(
            SNAPSHOTS,
            "Extra memory of BGSAVE under writes",
            "%",
            "memory that it takes beyond the data, %"),
        Row.of(SNAPSHOTS, "Full resync", "ms", "full sync of all keys to a new replica, ms"));
  }
}
