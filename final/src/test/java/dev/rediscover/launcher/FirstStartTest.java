package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Poll;
import dev.rediscover.lessons.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BooleanSupplier;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `./serve` answers before it has an AOT cache, and the recording ends with it. The scripts, the
/// server and the recorder are the real ones.
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
final class FirstStartTest {
  private static final String RECORDER = "CacheRecording.java";

  private static Path root;
  private static Path target;

  @BeforeAll
  static void createBuiltCheckout(@TempDir Path folder) throws IOException {
    root = folder.toRealPath().resolve("Ada's course");
    target = root.resolve("final/target");
    ScriptCopy.into(root);
    String sources = "benchmark/src/main";
    FileTrees.copy(
        ScriptCopy.REPOSITORY.resolve(sources), Files.createDirectories(root.resolve(sources)));
    packServer(target.resolve("rediscover.jar"));
    Files.createFile(target.resolve("rediscover.built"));
  }

  private static void packServer(Path jar) throws IOException {
    String[] jars = ServerBuild.current().packedInto(jar).classPath().split(File.pathSeparator, -1);
    Files.createDirectories(target.resolve("lib"));
    var libraries = new StringJoiner(" ");
    for (int i = 1; i < jars.length; i++) {
      Files.copy(Path.of(jars[i]), target.resolve("lib/" + i + ".jar"));
      libraries.add("lib/" + i + ".jar");
    }
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, libraries.toString());
    try (FileSystem packed = FileSystems.newFileSystem(jar)) {
      Path meta = Files.createDirectories(packed.getPath("META-INF"));
      try (var out = Files.newOutputStream(meta.resolve("MANIFEST.MF"))) {
        manifest.write(out);
      }
    }
  }

  @BeforeEach
  void outdateTheCache() throws IOException {
    Files.deleteIfExists(target.resolve("rediscover.aot.for"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHUTDOWN", "KILL", "TERM to all"})
  void recordingEndsWithTheServer_andIsNoFailure(String how) {
    try (ServerProcess server = serve("on")) {
      int port = server.port();
      await("the recording server runs", () -> recordingServers() == 1);
      switch (how) {
        case "SHUTDOWN" -> {
          try (Wire wire = server.connect(port)) {
            wire.send("SHUTDOWN\r\n");
            assertThat(server.exitCode()).isZero();
          }
        }
        case "KILL" -> server.signal("KILL");
        // Like Ctrl-C, whose SIGINT a test that runs in the background would ignore.
        default -> processes().forEach(ProcessHandle::destroy);
      }
      await("no process is left", () -> processes().isEmpty());
    }
    assertThat(target.resolve("rediscover.aot")).doesNotExist();
    assertThat(target.resolve("rediscover.aot.failed")).doesNotExist();
  }

  @Test
  void serversThatStartTogetherShareOneRecording_whichALaterStartUses() {
    try (ServerProcess first = serve("on");
        ServerProcess second = serve("on")) {
      first.port();
      second.port();
      await(
          "one recorder has left the work to the other",
          () -> recordingServers() == 1 && children(RECORDER).count() == 1);
      try (ServerProcess later = serve("wait")) {
        later.port();
        assertThat(later.output()).doesNotContain("Could not record");
        assertThat(has(ProcessHandle.of(later.pid()).orElseThrow(), "-XX:AOTCache=")).isTrue();
        await("only the servers are left", () -> processes().size() == 3);
      }
    }
  }

  /// With `AOTMode=on`, the JVM refuses to start unless it can use the cache.
  private static ServerProcess serve(String mode) {
    var command = new ArrayList<>(List.of("env", "REDISCOVER_AOT=" + mode));
    command.add("JAVA_HOME=" + System.getProperty("java.home"));
    command.add("JAVA_OPTS=" + (mode.equals("wait") ? "-XX:AOTMode=on" : ""));
    command.addAll(List.of("REDISCOVER_BUILD=", "REDISCOVER_PREPARED=no"));
    command.addAll(List.of("sh", root.resolve("serve").toString(), "--port", "0", "--save", ""));
    return ServerProcess.begin(command);
  }

  /// The recorder has this option among its arguments too.
  private static long recordingServers() {
    return children("-XX:AOTCacheOutput=").filter(each -> !has(each, RECORDER)).count();
  }

  private static Stream<ProcessHandle> children(String argument) {
    return ProcessHandle.current().descendants().filter(each -> has(each, argument));
  }

  /// Those that run a file of the checkout, even if their parent has ended.
  private static List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(each -> has(each, root.toString())).toList();
  }

  private static boolean has(ProcessHandle process, String text) {
    return process.info().arguments().stream()
        .flatMap(Arrays::stream)
        .anyMatch(argument -> argument.contains(text));
  }

  private static void await(String what, BooleanSupplier condition) {
    Poll.until(() -> what, Duration.ofMinutes(2), condition);
  }
}
