package dev.rediscover.server.testing.faults;

import dev.rediscover.history.Anomaly;
import dev.rediscover.server.testing.ServerBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SplittableRandom;

/// One run of the Raft fault test. In each round, [RaftNemesis] injects faults while a
/// [MixedWorkload] writes and [Clients] record a history. Then [MemberAudit] checks every member,
/// and the history is checked for linearizability. Each shard has its own clients and checks, and
/// each fault takes its leader and follower from a random shard.
///
/// Thread: one, besides its clients'.
public final class RaftFaultRun implements AutoCloseable {
  /// Small, so that members take snapshots by themselves and laggards need to install one.
  private static final String ENTRIES_KEPT = "300";

  private static final int HISTORY_CLIENTS = 4;
  private static final Duration HISTORY_PAUSE = Duration.ofMillis(60);

  private final RaftProcessGroup group;
  private final RaftNemesis nemesis;
  private final SplittableRandom random;
  private final Path faultLog;
  private final Disks disks;
  private final List<MemberAudit> audits = new ArrayList<>();
  private final List<Clients> histories = new ArrayList<>();
  private final Map<RaftFault, LongSummaryStatistics> millis = new EnumMap<>(RaftFault.class);
  private final Map<WriteAttempt.Outcome, Integer> writes =
      new EnumMap<>(WriteAttempt.Outcome.class);
  private int rounds;

  /// Starts the group.
  ///
  /// @param flags more flags for every server
  public RaftFaultRun(
      ServerBuild build, Disks disks, Links links, List<String> flags, int shards, long seed)
      throws IOException {
    List<String> all = new ArrayList<>(List.of("--raft-entries-kept", ENTRIES_KEPT));
    all.addAll(flags);
    group = new RaftProcessGroup(build, RetransmittingMain.class, disks, links, all, shards);
    group.inEachShard(() -> audits.add(new MemberAudit(group.key("audit:"))));
    this.disks = disks;
    nemesis = new RaftNemesis(group, disks);
    random = new SplittableRandom(seed);
    faultLog = disks.folder(0).resolveSibling("faults.log");
    for (int node : group.members()) {
      group.start(node);
    }
  }

  /// Runs a short round in which one member records an AOT cache, and returns a build that uses the
  /// cache. It makes each of the many restarts of a long run cheaper.
  public static ServerBuild withAotCache(ServerBuild build, Path folder) throws IOException {
    ServerBuild packed = build.packedInto(Files.createDirectories(folder).resolve("classes.jar"));
    Path cache = folder.resolve("server.aot");
    Links links = Links.none(RaftProcessGroup.NODES);
    List<String> flags = List.of("--raft-election-timeout", "2000");
    try (var run = new RaftFaultRun(packed, Disks.none(folder), links, flags, 1, 0)) {
      run.group.kill(0);
      run.group.start(0, "-XX:AOTCacheOutput=" + cache);
      run.group.awaitCaughtUp();
      try (var workload = run.audits.getFirst().startRound(run.group.allAddresses(), 0, 0)) {
        run.nemesis.transferTo(0);
        workload.awaitWrites(100);
        run.group.ask(0, "RAFT", "SNAPSHOT");
        workload.awaitWrites(50);
      }
      run.group.stop(0);
    }
    return packed.with("-XX:AOTCache=" + cache);
  }

  /// Runs one round.
  ///
  /// @throws AssertionError if a check fails or the group does not recover
  public void round(List<RaftFault> faults) throws IOException, InterruptedException {
    rounds++;
    List<MixedWorkload> workloads = new ArrayList<>();
    List<Clients> current = new ArrayList<>();
    try {
      try {
        for (int shard = 0; shard < group.shards(); shard++) {
          group.select(shard);
          workloads.add(audits.get(shard).startRound(group.allAddresses(), random.nextLong(), 0));
          current.add(new Clients(group.key("history:" + rounds + ":"), group.allAddresses()));
          current.getLast().begin(HISTORY_CLIENTS, HISTORY_PAUSE);
        }
        workloads.forEach(workload -> workload.awaitWrites(20));
        for (RaftFault fault : faults) {
          int shard = random.nextInt(group.shards());
          group.select(shard);
          inject(fault, shard, workloads.get(shard));
        }
        log("check");
      } finally {
        workloads.forEach(MixedWorkload::close);
        for (Clients history : current) {
          history.end();
        }
      }
      histories.addAll(current);
      workloads.forEach(MixedWorkload::stop);
      group.awaitCaughtUp();
      for (int shard = 0; shard < group.shards(); shard++) {
        group.select(shard);
        MixedWorkload workload = workloads.get(shard);
        audits.get(shard).check(workload, group.addresses(group.members()));
        workload.attempts().forEach(attempt -> writes.merge(attempt.outcome(), 1, Integer::sum));
      }
      current.forEach(RaftFaultRun::checkHistory);
    } catch (AssertionError failure) {
      String logs = "\nThe logs are in " + faultLog.getParent();
      throw new AssertionError(failure.getMessage() + logs + group.describe(), failure);
    }
  }

  private void inject(RaftFault fault, int shard, MixedWorkload workload) throws IOException {
    log(fault + ", shard " + shard + ", leader " + group.leader() + " of " + group.members());
    long start = System.nanoTime();
    nemesis.inject(fault, random.nextLong(), workload);
    millis
        .computeIfAbsent(fault, _ -> new LongSummaryStatistics())
        .accept(Duration.ofNanos(System.nanoTime() - start).toMillis());
  }

  private void log(String event) throws IOException {
    String line =
        String.format(
            Locale.ROOT, "%s round %d: %s%n", LocalTime.now(ZoneId.systemDefault()), rounds, event);
    Files.writeString(faultLog, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static void checkHistory(Clients history) {
    Anomaly anomaly = history.judge();
    if (anomaly != null) {
      throw new AssertionError("the history is not linearizable: " + anomaly);
    }
  }

  /// Reads the keys of all histories again, in case a later fault has changed them.
  public void checkAllHistories() {
    histories.forEach(RaftFaultRun::checkHistory);
  }

  public int acknowledgedWrites() {
    return writes.getOrDefault(WriteAttempt.Outcome.ACKNOWLEDGED, 0);
  }

  /// One line with the totals so far.
  public String progress() {
    long faults = millis.values().stream().mapToLong(LongSummaryStatistics::getCount).sum();
    return String.format(Locale.ROOT, "%d rounds, %d faults, writes %s", rounds, faults, writes);
  }

  /// The totals, and a table of the faults by kind.
  public String summary() {
    var text =
        new StringBuilder(
            String.format(Locale.ROOT, "%-26s %6s %8s %8s%n", "fault", "count", "mean", "max"));
    millis.forEach((fault, took) ->
        text.append(
            String.format(
                Locale.ROOT,
                "%-26s %6d %7.1fs %7.1fs%n",
                fault,
                took.getCount(),
                took.getAverage() / 1e3,
                took.getMax() / 1e3)));
    List<Duration> failovers = nemesis.failovers().stream().sorted().toList();
    if (!failovers.isEmpty()) {
      text.append(
          String.format(
              Locale.ROOT,
              "Failover after a killed leader: median %d ms, maximum %d ms%n",
              failovers.get(failovers.size() / 2).toMillis(),
              failovers.getLast().toMillis()));
    }
    text.append("Power losses removed " + disks.lostWrites() + " unsynced writes\n");
    long operations = histories.stream().mapToLong(Clients::answers).sum();
    return text + progress() + ", " + operations + " operations in histories";
  }

  @Override
  public void close() {
    group.close();
  }
}
