package dev.rediscover.project.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.tryToReadFieldValue;

import dev.rediscover.lessons.Poll;
import dev.rediscover.project.config.ServerFlags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The stages allow a lease, but the reference has none, so each of its reads needs a majority.
@Timeout(120)
class RatisReadTest {
  private static final String GET = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n";

  @TempDir private Path directory;

  @Test
  void idleLeaderWithoutAMajority_answersNoRead() throws Exception {
    int firstPort;
    int secondPort;
    try (var one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      firstPort = one.getLocalPort();
      secondPort = other.getLocalPort();
    }
    String peers = "n1=127.0.0.1:" + firstPort + ",n2=127.0.0.1:" + secondPort;
    RaftService first = start("n1", firstPort, peers);
    RaftService second = start("n2", secondPort, peers);
    try {
      Poll.eventually("a node leads", () -> first.isLeader() || second.isLeader());
      RaftService leader = first.isLeader() ? first : second;
      RaftService follower = leader.equals(first) ? second : first;
      assertThat(leader.read(GET).get()).isEqualTo("$-1\r\n");
      assertThat(leader.read(GET).get()).isEqualTo("$-1\r\n");

      node(follower).close();
      CompletableFuture<String> read = leader.read(GET);
      Poll.eventually("the leader steps down", () -> !leader.isLeader());
      assertThat(read.state()).isNotEqualTo(Future.State.SUCCESS);
    } finally {
      stop(first);
      stop(second);
    }
  }

  private RaftService start(String id, int port, String peers) throws IOException {
    String dir = directory.resolve(id).toString();
    String[] flags = {
      "--dir", dir, "--raft-id", id, "--raft-port", "" + port, "--raft-peers", peers
    };
    return new RaftService(new ServerFlags(flags), new ReplicatedDatabase());
  }

  /// The reference runs until its process ends, so it has no method for this.
  private static void stop(RaftService service) throws Exception {
    ((RaftClient) field(service, "client")).close();
    node(service).getRaftServer().close();
  }

  private static RaftServer.Division node(RaftService service) throws Exception {
    return (RaftServer.Division) field(service, "node");
  }

  private static Object field(RaftService service, String name) throws Exception {
    return tryToReadFieldValue(RaftService.class.getDeclaredField(name), service).get();
  }
}
