package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An AOT cache may be used on an older CPU than the one that recorded it, so the server must not
/// take machine code from it.
@Timeout(120)
final class AotPortabilityTest {
  @Test
  void theServersOptionsLoadNoMachineCodeFromACache(@TempDir Path folder) throws IOException {
    Path cache = folder.resolve("test.aot");
    String profile = "-XX:AOTConfiguration=" + folder.resolve("test.profile");
    java("-XX:AOTMode=record", profile);
    java("-XX:AOTMode=create", profile, "-XX:AOTCache=" + cache);

    // AOTMode=on fails if the cache is not used.
    assertThat(java("-XX:AOTMode=on", "-XX:AOTCache=" + cache, "-Xlog:aot+codecache+init"))
        .doesNotContain("AOT code entries");
  }

  private static String java(String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("@jvm-flags");
    command.addAll(List.of(options));
    command.add("-version");
    return ProgramRun.of(new ProcessBuilder(command)).expect(0);
  }
}
