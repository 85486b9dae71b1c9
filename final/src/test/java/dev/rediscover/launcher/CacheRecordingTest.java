package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When the launchers record and use an AOT cache. A script stands in for the JDK.
@DisabledOnOs(OS.WINDOWS)
final class CacheRecordingTest {
  private static final String WAITED = "Recording the AOT cache";
  private static final String IN_BACKGROUND = "-Drediscover.recorder=";
  private static final String USED = "-XX:AOTCache=";
  private static final String SETPRIV = "/usr/bin/setpriv";
  private static final String JAVA =
      """
      #!/bin/sh
      for word; do
        case $word in /*/rediscover*.aot) : >"$word" ;; esac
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
    Files.createFile(Files.createDirectory(target.resolve("lib")).resolve("mine-week01.jar"));
    Files.createFile(target.resolve("lib/netty.jar"));
    Files.createFile(target.resolve("rediscover.built"));
  }

  @Test
  void serverStartsAtOnce_andIsToldToRecordUntilTheCacheExists() throws IOException {
    assertThat(run("sh serve")).contains(IN_BACKGROUND).doesNotContain(WAITED, USED);
    assertThat(run("sh serve")).contains(IN_BACKGROUND);
    run("sh coursekit/launcher/record-cache.sh server background");
    assertThat(run("sh serve")).contains(USED).doesNotContain(IN_BACKGROUND);
    assertThat(run("sh serve --raft 3")).contains("recorder.cache=raft").doesNotContain(USED);
  }

  @Test
  void waitRecordsFirst_andAPreparedRaftServerUsesEitherCache() throws IOException {
    assertThat(run("REDISCOVER_AOT=wait sh serve")).contains(WAITED, USED);
    assertThat(run("sh coursekit/launcher/record-cache.sh server wait")).isEmpty();
    assertThat(run("REDISCOVER_PREPARED=yes sh serve --raft 3")).contains("/rediscover.aot");
    assertThat(run("sh coursekit/launcher/record-cache.sh raft wait")).contains(WAITED);
    assertThat(run("REDISCOVER_PREPARED=yes sh serve --raft 3")).contains("/rediscover-raft.aot");
  }

  /// The benchmark's `CompareTest` checks when it does so.
  @Test
  void compareLeavesTheRecordingToTheBenchmark() throws IOException {
    assertThat(run("sh compare raft --help"))
        .contains("BuildServer.java", "record-cache.sh")
        .doesNotContain(WAITED);
  }

  @Test
  void offAndPreparedRecordNothing() throws IOException {
    for (String variable : List.of("REDISCOVER_AOT=off", "REDISCOVER_PREPARED=yes")) {
      assertThat(run(variable + " sh serve")).doesNotContain(WAITED, IN_BACKGROUND, USED);
    }
  }

  /// Copying a checkout or packing it into an image can leave a changed file with an old date.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "touch -t 209901010000 final/target/lib/netty.jar",
        "echo 2 >final/target/rediscover.jar; touch -t 200101010000 final/target/rediscover.jar",
        "cd final/target/lib; echo 2 >mine-week01.jar; touch -t 200101010000 . *",
        "echo -Xss1m >final/jvm-flags",
        "echo JAVA_VERSION_DATE=2 >>jdk/release"
      })
  void outdatedCacheIsUsedOnNoPath(String change) throws IOException {
    run("REDISCOVER_AOT=wait sh serve; REDISCOVER_AOT=wait sh serve --raft 3");
    run(change);
    for (String serve : List.of("sh serve", "sh serve --raft 3")) {
      assertThat(run("REDISCOVER_PREPARED=yes " + serve)).doesNotContain(USED);
      assertThat(run(serve)).contains(IN_BACKGROUND).doesNotContain(USED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sh serve", "sh serve --raft 3"})
  void unwritableCheckoutUsesItsCacheOnlyUntilItIsRebuilt(String serve) throws IOException {
    run("REDISCOVER_AOT=wait " + serve);
    assertThat(runWithoutWriteAccess(serve)).contains(USED).doesNotContain("outdated");

    Files.writeString(target.resolve("rediscover.jar"), "rebuilt");
    for (String mode : List.of("on", "wait")) {
      assertThat(runWithoutWriteAccess("env REDISCOVER_AOT=" + mode + " " + serve))
          .contains("The AOT cache is outdated")
          .doesNotContain(USED, IN_BACKGROUND, WAITED);
    }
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

  /// Permissions do not restrict root, so root acts as another user.
  private String runWithoutWriteAccess(String line) throws IOException {
    String user = "";
    if (System.getProperty("user.name").equals("root")) {
      assumeTrue(Files.isExecutable(Path.of(SETPRIV)), "needs setpriv");
      user = SETPRIV + " --reuid=65534 --regid=65534 --clear-groups ";
    }
    run("chmod -R a=rX .");
    try {
      return run(user + line);
    } finally {
      run("chmod -R u+w .");
    }
  }

  private String run(String line) throws IOException {
    var builder = new ProcessBuilder("sh", "-c", line).directory(root.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
    return ProgramRun.of(builder).expect(0);
  }
}
