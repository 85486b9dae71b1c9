package dev.rediscover.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// When the launchers record and use an AOT cache. A script stands in for the JDK.
@DisabledOnOs(OS.WINDOWS)
final class CacheRecordingTest {
  private static final String WAITED = "Recording the AOT cache";
  private static final String IN_BACKGROUND = "-Drediscover.recorder=";
  private static final String USED = "-XX:AOTCache=";
  private static final String JAVA =
      """
      #!/bin/sh
      for word; do
        case $word in -XX:AOTCacheOutput=*) word=${word#*=} && : >"${word%.new}" ;; esac
      done
      echo "$@"
      """;

  @TempDir private Path root;
  private Path target;

  @BeforeEach
  void createBuiltCheckout() throws IOException {
    ScriptCopy.into(root);
    ScriptCopy.fakeJdk(root.resolve("jdk"), JAVA);
    target = root.resolve("final/target");
    Files.createFile(target.resolve("rediscover.jar"));
    Files.createFile(target.resolve("rediscover.built"));
  }

  @Test
  void serverStartsAtOnce_andIsToldToRecordUntilTheCacheExists() throws IOException {
    assertThat(run("sh serve")).contains(IN_BACKGROUND).doesNotContain(WAITED, USED);
    assertThat(run("sh serve")).contains(IN_BACKGROUND);
    run("sh .mvn/record-cache.sh server background");
    assertThat(run("sh serve")).contains(USED).doesNotContain(IN_BACKGROUND);
    assertThat(run("sh serve --raft 3")).contains("recorder.cache=raft").doesNotContain(USED);
  }

  @Test
  void compareAndWaitRecordFirst() throws IOException {
    assertThat(run("REDISCOVER_AOT=wait sh serve")).contains(WAITED, USED);
    assertThat(run("sh compare")).contains("BuildServer.java").doesNotContain(WAITED);
    assertThat(run("REDISCOVER_PREPARED=yes sh serve --raft 3")).contains("/rediscover.aot");
    assertThat(run("sh compare raft")).contains(WAITED);
    assertThat(target.resolve("rediscover-raft.aot")).exists();
  }

  @Test
  void offAndPreparedRecordNothing() throws IOException {
    for (String variable : List.of("REDISCOVER_AOT=off", "REDISCOVER_PREPARED=yes")) {
      assertThat(run(variable + " sh serve")).doesNotContain(WAITED, IN_BACKGROUND, USED);
    }
  }

  @Test
  void cacheOfAnotherJarOrOtherFlagsIsNotUsed() throws IOException {
    assertThat(run("REDISCOVER_AOT=wait sh serve")).contains(USED);
    Files.setLastModifiedTime(target.resolve("rediscover.aot.for"), FileTime.fromMillis(0));
    assertThat(run("sh serve")).contains(IN_BACKGROUND).doesNotContain(USED);

    assertThat(run("REDISCOVER_AOT=wait sh serve")).contains(USED);
    Files.writeString(root.resolve("final/jvm-flags"), "-Xss1m");
    assertThat(run("sh serve")).contains(IN_BACKGROUND).doesNotContain(USED);
  }

  @Test
  void failedRecordingIsExplained_andRepeatedOnlyOnRequest() throws IOException {
    run("sh serve");
    Files.createFile(target.resolve("rediscover.aot.failed"));
    assertThat(run("sh serve")).contains("Could not record").doesNotContain(IN_BACKGROUND);
    Files.writeString(target.resolve("rediscover.aot.log"), "ERR exercise 2.9 is not done yet");
    assertThat(run("sh serve")).contains("No AOT cache yet: exercise 2.9 is not done yet.");
    assertThat(run("REDISCOVER_AOT=wait sh serve")).contains(WAITED, USED);
  }

  private String run(String line) throws IOException {
    var builder = new ProcessBuilder("sh", "-c", line).directory(root.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }
}
