package dev.rediscover.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.web.NodeClient.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The container image's `create-cluster` command.
@Timeout(180)
class CreateClusterTest {
  private final List<RunningServer> nodes = new ArrayList<>();

  @TempDir private Path folder;

  private void start(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      String dir = Files.createDirectory(folder.resolve("node" + i)).toString();
      String port = String.valueOf(FreePorts.next());
      nodes.add(
          RunningServer.startedNow(
              "cluster-enabled", "yes", "cluster-node-timeout", "2000", "dir", dir, "port", port));
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(RunningServer::close);
  }

  private String ask(int node, String command) {
    return nodes.get(node).ask(command.split(" "));
  }

  private void create(int replicas) throws IOException {
    List<String> words = new ArrayList<>(List.of("--replicas", String.valueOf(replicas)));
    nodes.forEach(node -> words.add("localhost:" + node.port()));
    CreateCluster.parse(words, new Credentials("", "")).run();
  }

  @Test
  void resumesAnInterruptedRun_keepsAFormedCluster_andReaddsAWipedNode() throws IOException {
    start(4);
    ask(0, "CLUSTER SET-CONFIG-EPOCH 1");
    ask(0, "CLUSTER ADDSLOTSRANGE 0 8191");
    create(1);
    assertThat(ask(0, "SET b kept")).isEqualTo("+OK\r\n");
    assertThat(ask(3, "CLUSTER RESET HARD")).isEqualTo("+OK\r\n");
    create(1);
    assertThat(ask(0, "GET b")).contains("kept");
    assertThat(ask(1, "CLUSTER NODES")).containsPattern("myself,master .* 8192-16383\n");
    assertThat(ask(2, "INFO replication")).contains("master_port:" + nodes.get(0).port());
    assertThat(ask(3, "INFO replication")).contains("master_port:" + nodes.get(1).port());
  }

  @Test
  void refusesANodeWithOtherSlots_beforeItChangesAnything() throws IOException {
    start(2);
    ask(1, "CLUSTER ADDSLOTSRANGE 0 16383");
    assertThatThrownBy(() -> create(0)).hasMessageContaining("owns slots of another cluster");
    assertThat(ask(0, "CLUSTER INFO")).contains("slots_assigned:0\r\n", "known_nodes:1\r\n");
  }

  @Test
  void doesNotRetryAMissingPassword() throws IOException {
    start(1);
    ask(0, "CONFIG SET requirepass secret");
    assertThatThrownBy(() -> create(0)).cause().hasMessageContaining("NOAUTH");
  }

  @ParameterizedTest
  @CsvSource({
    "--replicas, --replicas needs",
    "--replicas -1 a:1, --replicas needs",
    "--replicas 1, 0 nodes cannot form",
    "--replicas 1 a:1 b:1 c:1, 3 nodes cannot form shards of 2",
    "a, is not host:port",
    "a:1 a:1, duplicate",
  })
  void rejectsBadArguments(String words, String message) {
    assertThatThrownBy(
            () -> CreateCluster.parse(List.of(words.split(" ")), new Credentials("", "")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
