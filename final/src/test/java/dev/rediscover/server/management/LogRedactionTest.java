package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `hide-user-data-from-log` keeps key names out of the log.
@Timeout(120)
final class LogRedactionTest {
  @Test
  void errorReplyFromTheAofIsRedacted(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("appendonly.aof"), "*3\r\n$8\r\nXPENDING\r\n$7\r\nprivate\r\n$1\r\ng\r\n");
    String[] flags = {"--appendonly=yes", "--hide-user-data-from-log=yes"};
    try (ServerProcess server = ServerProcess.startIn(folder, flags);
        Wire wire = server.connect()) {
      wire.send("SHUTDOWN\r\n");
      assertThat(server.exitCode()).isZero();
      assertThat(server.output()).contains("*redacted*").doesNotContain("'private'");
    }
  }
}
