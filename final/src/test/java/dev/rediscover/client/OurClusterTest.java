package dev.rediscover.client;

import dev.rediscover.lessons.fixture.RealCluster;
import dev.rediscover.server.testing.RunningServer;
import java.util.Arrays;
import java.util.stream.Stream;

/// The client of week 6 and a cluster of our servers.
class OurClusterTest extends ClusterRules {
  @Override
  RealCluster start() {
    return RealCluster.started(3, PASSWORD, OurClusterTest::launch);
  }

  private static RunningServer launch(int port, String... settings) {
    Stream<String> all = Stream.concat(Stream.of("port", "" + port), Arrays.stream(settings));
    return RunningServer.startedNow(all.toArray(String[]::new));
  }
}
