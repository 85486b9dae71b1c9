package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two server processes resolve each other with a hosts file that the test controls.
@Timeout(240)
class UnderscoreNamesTest {
  @TempDir private Path folder;
  private final int firstPort = FreePorts.next();
  private final int secondPort = FreePorts.next();

  @Test
  void membersElectALeader_evenIfANameResolvesLate() throws IOException {
    Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 redis_1\n");
    try (ServerProcess first = start(firstPort, hosts);
        Wire toFirst = first.connect()) {
      Poll.until("an open log", () -> toFirst.ask("RAFT", "NODES").contains("redis_2"));
      Files.writeString(hosts, "127.0.0.1 redis_1 redis_2\n");
      try (ServerProcess second = start(secondPort, hosts);
          Wire toSecond = second.connect()) {
        Poll.until("a committed write", () -> accepts(toFirst) || accepts(toSecond));
        Poll.until("a known leader", () -> toSecond.ask("RAFT", "LEADER").contains("redis_"));
        assertThat(toSecond.ask("RAFT", "NODES")).contains("redis_1:" + firstPort);
      }
    }
  }

  private static boolean accepts(Wire member) {
    return member.ask("SET", "k", "v").equals("+OK\r\n");
  }

  private ServerProcess start(int port, Path hosts) throws IOException {
    Path dir = Files.createDirectory(folder.resolve("member" + port));
    List<String> command = ServerBuild.current().with("-Djdk.net.hosts.file=" + hosts).command();
    command.addAll(List.of("--bind", "127.0.0.1", "--port", "" + port, "--dir", dir.toString()));
    command.addAll(List.of("--raft-members", "redis_1:" + firstPort + " redis_2:" + secondPort));
    command.addAll(List.of("--raft-election-timeout", "3000"));
    return ServerProcess.begin(command);
  }
}
