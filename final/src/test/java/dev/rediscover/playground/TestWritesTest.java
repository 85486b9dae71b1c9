package dev.rediscover.playground;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class TestWritesTest {
  @Test
  void write_reachesALeaderThatHoldsTheReplyToTheLogin() throws IOException {
    try (var leader = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      NodeState node = NodeState.unknown(Operator.HOST, leader.getLocalPort(), 0);
      var model = new ClusterModel(ClusterModel.Mode.GROUP, null, List.of(node), null);
      var writes = new TestWrites(new Credentials("", "secret"));
      CompletableFuture<TestWrite> write =
          CompletableFuture.supplyAsync(() -> writes.send(model, node), Thread::startVirtualThread);
      try (Socket client = leader.accept()) {
        var in = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        assertThat(in.lines().anyMatch("INCR"::equals)).as("INCR has arrived").isTrue();
      }
      assertThat(write.join().outcome()).isEqualTo("unknown");
    }
  }
}
