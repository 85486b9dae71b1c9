package dev.rediscover.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.RealCluster;
import dev.rediscover.lessons.fixture.RealRedis;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The client of week 6 and a cluster of real redis-servers.
class RealClusterTest extends ClusterRules {
  @Override
  RealCluster start() {
    return RealCluster.started(3, PASSWORD);
  }

  @Test
  void serverWithoutACluster_isServedAsWell() {
    RealRedis alone = RealRedis.started();
    try (ClusterClient redis =
        ClusterClient.connect(
            UntimedClients.settings("127.0.0.1:" + alone.port()).readFromReplicas())) {
      redis.call("MSET", "a", "1", "b", "2");
      assertThat(redis.call("MGET", "a", "b").texts()).containsExactly("1", "2");
      assertThat(redis.call("DBSIZE").number()).isEqualTo(2);
      alone.close();
      ClusterClient hasty = redis.within(Duration.ofMillis(200));
      assertThatThrownBy(() -> hasty.call("INCR", "a"))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("has not run");
    } finally {
      alone.close();
    }
  }

  /// The page tells how to use the client: its example compiles, and prints what the page says.
  @Test
  void exampleOfThePage_doesWhatThePageSays(@TempDir Path folder) throws Exception {
    String page = Files.readString(Path.of("../docs/java-client.md"));
    String[] blocks = page.split("```(java)?\n");
    Path source = Files.writeString(folder.resolve("Example.java"), blocks[1]);
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-cp", System.getProperty("java.class.path"), source.toString());
    assertThat(result).as("the example compiles").isZero();
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream terminal = System.out;
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      Object nodes = new String[] {"127.0.0.1:" + cluster.port(1)};
      loader.loadClass("Example").getMethod("main", String[].class).invoke(null, nodes);
    } finally {
      System.setOut(terminal);
    }
    assertThat(printed.toString(StandardCharsets.UTF_8)).isEqualToNormalizingNewlines(blocks[3]);
  }

  @Test
  void nobodyThere_isTold() {
    assertThatThrownBy(() -> ClusterClient.connect(ClientSettings.of("127.0.0.1:1")))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("cannot load the slot map")
        .hasMessageContaining("127.0.0.1:1")
        .hasMessageContaining("refused");
  }
}
