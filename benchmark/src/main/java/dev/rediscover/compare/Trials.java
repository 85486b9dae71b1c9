package dev.rediscover.compare;

import java.util.List;
import java.util.stream.Stream;

/// What is measured of a server's files and of its replicas.
final class Trials {
  private Trials() {}

  static final TrialSection EVICTION =
      new TrialSection(
          "Eviction",
          List.of(
              HitRateTrial.of("allkeys-lru"),
              HitRateTrial.of("allkeys-lfu"),
              LargeWriteTrial.logged(false),
              LargeWriteTrial.logged(true),
              LargeWriteTrial.amongSmallKeys()),
          List.of(
              "GET, and SET after a miss, on 200,000 keys (Zipf, exponent 0.9) with `maxmemory 32mb`.",
              "New values have 1,000, 4,000, 300 and 2,000 bytes in turn.",
              "SET of 4 MiB: values of 1,000 bytes, `allkeys-lru`, `-Xmx256m`.",
              "SET of 8 MiB: values of 16 bytes, `allkeys-random`, `-Xmx512m`.",
              "The peer has no memory ceiling, so it is always full at `maxmemory`."));

  static final TrialSection LOG =
      new TrialSection(
          "The append-only file",
          List.of(WriteTrial.LOGGED, FsyncTrial.KIND, StartTrial.LOG),
          List.of(
              "`redis-benchmark -c 50 -d 32`; CPU is that of the whole process, the thread that writes the "
                  + "file too.",
              "Replaying: from the start of the process to its answer to PING, less the same for a server "
                  + "without data."));

  static final TrialSection SNAPSHOT =
      new TrialSection(
          "Snapshots",
          Stream.concat(
                  Stream.of(SaveTrial.KIND, StartTrial.SNAPSHOT, BackgroundSaveTrial.KIND),
                  Population.ALL.stream()
                      .filter(population -> !population.name().contains("numbers"))
                      .map(LargeSaveTrial::of))
              .toList(),
          List.of(
              "Keys of 16 bytes with values of 32. SAVE: in a server that was started for it.",
              "Loading: as the whole start, less that of a server without data.",
              "A pause: the longest that a client waits for PING, less the time for which it or the server "
                  + "was ready to run and had no core.",
              "Memory: what the process grew by, and what was copied for a child process."));

  static final TrialSection REPLICATION =
      new TrialSection(
          "Replication",
          List.of(WriteTrial.FOLLOWED, SyncTrial.KIND, FailoverTrial.KIND),
          List.of(
              "For the primary's CPU, the replica is a redis-server in both cases.",
              "A full sync: from REPLICAOF to `master_link_status:up`. Writes during one: "
                  + "`redis-benchmark -t set -c 50 -P 1`, the replica a redis-server.",
              "Failover: 50 connections write, each to the node that takes writes; the gap is the longest "
                  + "time in which none of them was acknowledged."));
}
