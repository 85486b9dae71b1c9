package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// gRPC's hook can be set once per JVM, so this test needs a new one.
@Timeout(120)
class PeerChannelsTest {
  /// An application that uses Ratis itself. Its channels stay idle and never connect.
  static final class Application {
    static void main() throws ClassNotFoundException {
      NettyChannelBuilder.forTarget("127.0.0.1:0").usePlaintext().build().shutdownNow();
      Class.forName(PeerChannels.class.getName());
      NettyChannelBuilder.forTarget("127.0.0.1:0").usePlaintext().build().shutdownNow();
      System.out.println("hooks: " + InternalConfiguratorRegistry.getConfigurators().size());
    }
  }

  @Test
  void applicationBuildsChannels_beforeAndAfterTheHookIsSet() {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = ServerBuild.current().classPath();
    try (var process =
        ServerProcess.begin(List.of(java, "-cp", classPath, Application.class.getName()))) {
      assertThat(process.exitCode()).as(process::output).isZero();
      assertThat(process.output()).contains("hooks: 1");
    }
  }
}
