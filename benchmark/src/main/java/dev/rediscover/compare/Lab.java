package dev.rediscover.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What every section works with: what was asked for, the two servers, the benchmark.
record Lab(
    Options options,
    Contestant ours,
    Contestant redis,
    Children children,
    Benchmark benchmark,
    LoadGuard guard) {

  static final String OURS = "ours";
  static final String REDIS = "Redis";

  /// The same lab with another dataset size.
  Lab sized(int keys) {
    return new Lab(options.sized(keys), ours, redis, children, benchmark, guard);
  }

  Server start(Contestant contestant) throws IOException, InterruptedException {
    return Server.start(contestant, children);
  }

  /// Starts a server in a folder where it may find data.
  Server start(Contestant contestant, Path home) throws IOException, InterruptedException {
    return Server.start(contestant.set("dir", "."), children, home);
  }

  /// An empty folder, which goes when the program ends.
  Path newFolder() throws IOException {
    return Files.createTempDirectory(children.folder(), "data");
  }

  /// Runs the same load against both, Redis first in every other round.
  Pair pair(Server ours, Server redis, BenchmarkTest test, int depth, long requests, int round)
      throws IOException, InterruptedException {
    if (round % 2 == 0) {
      Measurement first = benchmark.run(ours, test, depth, requests);
      return new Pair(first, benchmark.run(redis, test, depth, requests));
    }
    Measurement first = benchmark.run(redis, test, depth, requests);
    return new Pair(benchmark.run(ours, test, depth, requests), first);
  }

  /// A line for the user who waits.
  void say(String progress) {
    System.err.println(progress);
  }
}
