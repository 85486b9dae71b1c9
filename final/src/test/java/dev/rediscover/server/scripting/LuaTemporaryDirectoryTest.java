package dev.rediscover.server.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Loading Lua's native library, which happens once per process.
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows cannot delete a loaded library")
final class LuaTemporaryDirectoryTest {
  private static final String UNAVAILABLE = "-ERR Scripting is unavailable";

  private static String library(String name) {
    return String.format(
        Locale.ROOT,
        "#!lua name=%1$s\nredis.register_function('%1$s', function() return 7 end)",
        name);
  }

  /// The JDK must not know this processor, or it would link native calls by the wrong convention.
  @Test
  void onAnotherProcessor_scriptsNameIt_andOtherCommandsWork(@TempDir Path data)
      throws IOException {
    List<String> environment = List.of("env", "JAVA_TOOL_OPTIONS=-Dos.arch=sparc");
    try (ServerProcess server = ServerProcess.startIn(environment, data);
        Wire wire = server.connect()) {
      assertThat(wire.ask("EVAL", "return 1", "0"))
          .startsWith(UNAVAILABLE)
          .contains("supported on x86-64 and AArch64, but this processor is sparc")
          .doesNotContain("noexec");
      assertThat(wire.ask("SET", "grape", "414")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void withoutTheDirectory_scriptsFailClearly_andWorkOnceItExists(@TempDir Path root)
      throws IOException {
    String data = Files.createDirectory(root.resolve("data")).toString();
    try (RunningServer server = RunningServer.started("dir", data)) {
      server.ask("FUNCTION", "LOAD", library("saved"));
      assertThat(server.ask("SAVE")).isEqualTo("+OK\r\n");
    }
    // A file in the way stops root too, and Netty would create a missing directory.
    Path temporary = Files.createFile(root.resolve("tmp"));
    List<String> environment = List.of("env", "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary);
    try (ServerProcess server = ServerProcess.startBy(environment, "--port", "0", "--dir", data);
        Wire wire = server.connect()) {
      assertThat(wire.ask("EVAL", "return 1", "0"))
          .startsWith(UNAVAILABLE)
          .contains(temporary.toString(), "noexec");
      assertThat(wire.ask("SCRIPT", "LOAD", "return 1")).startsWith(UNAVAILABLE);
      assertThat(wire.ask("FUNCTION", "LOAD", library("other"))).startsWith(UNAVAILABLE);
      assertThat(wire.ask("FCALL", "saved", "0")).startsWith(UNAVAILABLE);
      assertThat(wire.ask("INFO", "memory")).contains("number_of_libraries:1\r\n");

      Files.delete(temporary);
      Files.createDirectory(temporary);
      assertThat(wire.ask("EVAL", "return 1", "0")).isEqualTo(":1\r\n");
      assertThat(wire.ask("FCALL", "saved", "0")).isEqualTo(":7\r\n");
      try (Stream<Path> left = Files.list(temporary)) {
        assertThat(left).as("no library is left for another user to replace").isEmpty();
      }
    }
  }
}
