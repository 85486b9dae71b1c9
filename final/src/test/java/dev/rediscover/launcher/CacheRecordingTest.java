package dev.rediscover.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// When `./serve` records its AOT cache. A script stands in for the JDK.
@DisabledOnOs(OS.WINDOWS)
final class CacheRecordingTest {
  private static final String RECORDING = "Recording the AOT cache";
  private static final String TRAIN =
      "here=$1 jdk=$2; . \"$here/.mvn/build-server.sh\"; trained_for=$jdk/for cache=$jdk/cache;"
          + " train_start_up";

  @TempDir private Path jdk;

  @Test
  void interruptedRecordingIsRepeated_butAFailedOneIsNot() throws IOException {
    assertThat(train("kill $PPID")).contains(RECORDING);
    assertThat(train("exit 1")).contains(RECORDING, "Could not record");
    assertThat(train("exit 1")).doesNotContain(RECORDING);
  }

  private String train(String java) throws IOException {
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"");
    Path program = Files.createDirectories(jdk.resolve("bin")).resolve("java");
    Files.writeString(program, "#!/bin/sh\n" + java);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    var builder = new ProcessBuilder("sh", "-c", TRAIN, "sh", "..", jdk.toString());
    builder.environment().remove("REDISCOVER_AOT");
    Process process = builder.redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
