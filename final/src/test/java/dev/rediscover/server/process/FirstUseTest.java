package dev.rediscover.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Work that no AOT cache can save a new server, and during which every client would wait. The
/// JVM's log shows it without a clock.
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows calls Lua through JNI")
final class FirstUseTest {
  @TempDir private Path folder;

  @Test
  void firstScript_linksThreeSignatures() throws IOException {
    assertThat(initializedBy("EVAL", "return redis.call('GET', KEYS[1])", "1", "key"))
        .filteredOn(line -> line.contains("callStub+"))
        .hasSizeBetween(1, 3);
  }

  @Test
  void firstInfo_needsNoBigDecimal() throws IOException {
    assertThat(initializedBy("INFO"))
        .anyMatch(line -> line.contains("/InfoLines'"))
        .noneMatch(line -> line.contains("/BigDecimal'"));
  }

  /// The log's lines about the classes that a command initializes in a new server.
  private List<String> initializedBy(String... command) throws IOException {
    Path log = folder.resolve("classes.log");
    List<String> environment = List.of("env", "JAVA_TOOL_OPTIONS=-Xlog:class+init:file=" + log);
    try (var server = ServerProcess.startIn(environment, folder);
        Wire wire = server.connect()) {
      wire.ask("PING");
      int before = Files.readAllLines(log).size();
      assertThat(wire.ask(command)).startsWith("$");
      return Files.readAllLines(log).stream()
          .skip(before)
          .filter(line -> line.contains("Initializing"))
          .toList();
    }
  }
}
