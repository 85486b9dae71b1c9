package dev.rediscover.server;

import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.faults.Disks;
import dev.rediscover.server.testing.faults.Links;
import dev.rediscover.server.testing.faults.RaftFault;
import dev.rediscover.server.testing.faults.RaftFaultRun;
import dev.rediscover.server.testing.faults.RaftProcessGroup;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The Raft fault test: injects random faults into a group under load, and checks every member
/// after each round. See [RaftFaultRun] for a round and [RaftFault] for the faults.
///
/// ```
/// ./course lab raft-rounds 50
/// ```
///
/// The arguments are `ROUNDS [SEED [ELECTION_TIMEOUT [FAULT ...]]]`, and these options:
///
/// - `--faults-per-round=N`: the default is 5.
/// - `--shards=N`: runs with `raft-shards N`, and loads and checks every shard.
/// - `--server=PATH`: tests another build, given as a jar or a class path.
/// - `--set=NAME=VALUE`: a setting for every server. It can be repeated.
/// - `--loopback`: does not create network namespaces, even as root.
/// - `--no-disk-faults`: uses plain folders, which are never full or slow and never lose power.
///
/// On Linux with a C compiler, disks can be slow and lose power. As root, they can also be full, and
/// partitions drop packets between network namespaces; otherwise the servers drop the messages
/// themselves. The seed fixes the sequence of faults, but not the timing. After a failure, the logs
/// and data folders are kept.
///
/// Thread: one, besides its clients'.
final class RaftRounds {
  /// From this many faults on, faster restarts make up for the time to create an AOT cache.
  private static final int FAULTS_FOR_AOT_CACHE = 100;

  private final List<String> options;
  private final List<String> positional;
  private final int rounds;
  private final int faultsPerRound;
  private final int shards;
  private final long seed;

  private RaftRounds(String... arguments) {
    options = Stream.of(arguments).filter(word -> word.startsWith("--")).toList();
    positional = Stream.of(arguments).filter(word -> !word.startsWith("--")).toList();
    String known =
        "--((faults-per-round|shards)=[1-9]\\d*|server=.+|set=.+=.*|loopback|no-disk-faults)";
    if (positional.isEmpty() || !options.stream().allMatch(option -> option.matches(known))) {
      throw new IllegalArgumentException(
          "usage: ROUNDS [SEED [ELECTION_TIMEOUT [FAULT ...]]] [--faults-per-round=N]"
              + " [--shards=N] [--server=PATH] [--set=NAME=VALUE] [--loopback] [--no-disk-faults]");
    }
    rounds = Integer.parseInt(positional.getFirst());
    seed = positional.size() > 1 ? Long.parseLong(positional.get(1)) : System.nanoTime();
    faultsPerRound = values("faults-per-round").map(Integer::valueOf).findFirst().orElse(5);
    shards = values("shards").map(Integer::valueOf).findFirst().orElse(1);
    if (values("set").anyMatch(setting -> setting.startsWith("raft-shards="))) {
      throw new IllegalArgumentException("use --shards=N instead of --set=raft-shards=N");
    }
  }

  private Stream<String> values(String option) {
    String start = "--" + option + "=";
    return options.stream()
        .filter(word -> word.startsWith(start))
        .map(word -> word.substring(start.length()));
  }

  private List<String> serverFlags() {
    String timeout = positional.size() > 2 ? positional.get(2) : "500";
    List<String> flags = new ArrayList<>(List.of("--raft-election-timeout", timeout));
    values("set").forEach(setting -> Collections.addAll(flags, ("--" + setting).split("=", 2)));
    return flags;
  }

  /// The faults to pick from, each as often as its weight says.
  private List<RaftFault> candidates(Disks disks) {
    if (positional.size() > 3) {
      return positional.stream().skip(3).map(RaftFault::valueOf).toList();
    }
    return Stream.of(RaftFault.values())
        .filter(fault -> fault.isPossibleOn(disks))
        .flatMap(fault -> Collections.nCopies(fault.weight(), fault).stream())
        .toList();
  }

  /// The servers' main class comes from the tests.
  private static ServerBuild otherBuild(String classPath) {
    String tests = RaftRounds.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return ServerBuild.of(classPath + File.pathSeparator + Path.of(URI.create(tests)));
  }

  private boolean run(Path folder) throws IOException, InterruptedException {
    System.out.println("seed " + seed + ", logs in " + folder);
    var build =
        values("server").map(RaftRounds::otherBuild).findFirst().orElseGet(ServerBuild::current);
    if (rounds * faultsPerRound >= FAULTS_FOR_AOT_CACHE) {
      build = RaftFaultRun.withAotCache(build, folder.resolve("aot"));
    }
    int nodes = RaftProcessGroup.NODES;
    boolean hasFaults = !options.contains("--no-disk-faults");
    try (Links links = options.contains("--loopback") ? Links.none(nodes) : Links.made(nodes);
        Disks disks = hasFaults ? Disks.made(folder, nodes, true) : Disks.none(folder)) {
      boolean passed = runRounds(build, disks, links);
      for (int node = 0; !passed && disks.isMounted() && node < nodes; node++) {
        // The mounted file systems are about to disappear.
        FileTrees.copy(disks.folder(node), folder.resolve(node + "-data"));
      }
      return passed;
    }
  }

  private boolean runRounds(ServerBuild build, Disks disks, Links links)
      throws IOException, InterruptedException {
    var random = new SplittableRandom(seed);
    List<RaftFault> candidates = candidates(disks);
    if (!candidates.stream().allMatch(fault -> fault.isPossibleOn(disks))) {
      throw new IllegalArgumentException(
          "disk faults need Linux and a C compiler, and a full disk needs root");
    }
    long start = System.nanoTime();
    try (var run =
        new RaftFaultRun(build, disks, links, serverFlags(), shards, random.nextLong())) {
      try {
        for (int round = 0; round < rounds; round++) {
          List<RaftFault> faults =
              random.ints(faultsPerRound, 0, candidates.size()).mapToObj(candidates::get).toList();
          System.out.print(faults + ": ");
          run.round(faults);
          long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
          System.out.println(run.progress() + ", " + seconds + " s");
        }
        run.checkAllHistories();
        return true;
      } catch (AssertionError failure) {
        System.out.println("FAILED\n" + failure.getMessage());
        return false;
      } finally {
        System.out.println(run.summary());
      }
    }
  }

  public static void main(String... arguments) throws IOException, InterruptedException {
    var test = new RaftRounds(arguments);
    Path folder = Files.createTempDirectory("raft-rounds");
    if (!test.run(folder)) {
      System.out.println("FAILED with seed " + test.seed + ". Logs and data are in " + folder);
      System.exit(1);
    }
    FileTrees.empty(folder);
    Files.delete(folder);
    System.out.println("PASSED: no write was lost, and all members have the same data.");
  }
}
