package dev.rediscover.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.process.Environment;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ListenersTest {
  /// Netty installs the handler that registers accepted sockets in a later task. A socket that is
  /// accepted before then is never read, as when a peer retries the bus port of a starting node.
  @Test
  void connection_beforeTheLoopHasRunItsTasks_isServed() throws Exception {
    var loop = new EngineEventLoop(Environment.REAL, 1);
    var closing =
        new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel accepted) {
            accepted.close();
          }
        };
    var listeners = new Listeners(new ServerBootstrap().group(loop.netty()).childHandler(closing));
    try (var peer = new Socket()) {
      peer.setSoTimeout(30_000);

      loop.runAndWait(() -> {
        listeners.listen("127.0.0.1", 0);
        peer.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), listeners.port()));
        loop.pollSockets();
      });

      assertThat(peer.getInputStream().read()).isEqualTo(-1);
    } finally {
      loop.shutDown();
    }
  }
}
