package dev.rediscover.server.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Lookups of a server process whose resolver reads a hosts file that the test controls.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@EnabledOnOs(OS.LINUX)
class HostNameLookupTest {
  @TempDir private Path folder;

  private ServerProcess start(Path hosts) {
    return ServerProcess.startIn(
        List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + hosts), folder);
  }

  @Test
  void neitherAMissingNorAnOldAnswerIsCached() throws IOException {
    Path hosts = Files.createFile(folder.resolve("hosts"));
    try (RunningServer target = RunningServer.started();
        ServerProcess server = start(hosts);
        Wire client = server.connect()) {
      String[] migrate = {"MIGRATE", "target", String.valueOf(target.port()), "k", "0", "60000"};
      client.ask("SET", "k", "v");
      assertThat(client.ask(migrate)).startsWith("-IOERR");
      Files.writeString(hosts, "127.0.0.2 target\n");
      assertThat(client.ask(migrate)).startsWith("-IOERR");
      Files.writeString(hosts, "127.0.0.1 target\n");
      assertThat(client.ask(migrate)).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void replicaServesClientsDuringALookup_andRetriesAFailedOne() throws Exception {
    Path hosts = Files.createFile(folder.resolve("hosts"));
    try (RunningServer primary = RunningServer.startedNow("repl-diskless-sync-delay", "0");
        ServerProcess replica = start(hosts);
        Wire client = replica.connect()) {
      // A lookup that reads a named pipe lasts until the test closes the other end.
      Files.delete(hosts);
      assertThat(new ProcessBuilder("mkfifo", hosts.toString()).start().waitFor()).isZero();
      assertThat(client.ask("REPLICAOF", "primary", String.valueOf(primary.port())))
          .isEqualTo("+OK\r\n");
      try (OutputStream answer = Files.newOutputStream(hosts)) {
        assertThat(client.ask("PING")).isEqualTo("+PONG\r\n");
        answer.write("127.0.0.1 another-name\n".getBytes(US_ASCII));
        Files.delete(hosts);
        Files.writeString(hosts, "127.0.0.1 primary\n");
      }
      Poll.eventually(
          "the replica is connected",
          () -> client.ask("INFO", "replication").contains("master_link_status:up"));
    }
  }
}
