package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `./serve` answers before it has an AOT cache, and the recording ends with it. The scripts, the
/// server and the recorder are the real ones.
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
final class FirstStartTest {
  private static final String RECORDER = "CacheRecording.java";
  private static final String NODE = "-Drediscover.playground=";

  /// An argument of the recorder and of each training server.
  private static final String SERVER = "--port";

  /// The heap's limit says nothing about the memory beside it, so it does not prevent a recording.
  private static final String SMALL_HEAP = "-Xmx128m";

  private static Path root;
  private static Path target;
  private static Path temporary;

  @BeforeAll
  static void createBuiltCheckout(@TempDir Path folder) throws IOException {
    root = folder.toRealPath().resolve("Ada's course");
    target = root.resolve("final/target");
    temporary = Files.createDirectory(folder.resolve("tmp"));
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
  void deleteTheCaches() throws IOException {
    Files.deleteIfExists(target.resolve("rediscover.aot"));
    Files.deleteIfExists(target.resolve("rediscover-raft.aot"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHUTDOWN", "KILL", "TERM to all"})
  void recordingEndsWithTheServer_andIsNoFailure(String how) {
    assumeEnoughMemory();
    try (ServerProcess server = serve("on", SMALL_HEAP)) {
      int port = server.port();
      await("the recording server runs", () -> recordingServers() == 1);
      switch (how) {
        case "SHUTDOWN" -> {
          try (Wire wire = Wire.to(port)) {
            wire.send("SHUTDOWN\r\n");
            assertThat(server.exitCode()).isZero();
          }
        }
        case "KILL" -> server.signal("KILL");
        // Like Ctrl-C, whose SIGINT a test that runs in the background would ignore.
        default -> processes().forEach(ProcessHandle::destroy);
      }
      awaitNothingLeft();
    }
  }

  /// @param servers the training servers to wait for, or 0 to wait until the cache is being written
  @ParameterizedTest
  @CsvSource({"server, KILL, 1", "raft, TERM, 2", "raft, KILL, 0"})
  void killedRecorderLeavesNothing(String cache, String signal, int servers) {
    try (ServerProcess recorder =
        script(List.of(), "coursekit/launcher/record-cache.sh", cache, "background")) {
      await(
          "the training has got that far",
          () -> servers == 0 ? isCacheBeingWritten() : children(SERVER).count() > servers);
      recorder.signal(signal);
      awaitNothingLeft();
    } finally {
      processes().forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void serverWithLittleMemoryDoesNotRecord_andSaysHowToGetACache() {
    assumeTrue(Runtime.version().feature() == 25, "later JDKs retire -XX:MaxRAM");
    try (ServerProcess server = serve("on", "-XX:MaxRAM=4095m -Xmx8g")) {
      server.port();
      server.signal("TERM");
      assertThat(server.exitCode()).isZero();
      assertThat(server.output())
          .contains("less than 4 GiB", "REDISCOVER_AOT=wait")
          .doesNotContain("Recording the AOT cache");
    }
  }

  @Test
  void serversThatStartTogetherShareOneRecording_whichALaterStartUses() throws IOException {
    assumeEnoughMemory();
    // As after a SIGKILL of every process of a recording.
    Path abandoned = Files.createDirectories(target.resolve("rediscover.aot.tmp.1/server"));
    try (ServerProcess first = serve("on", SMALL_HEAP);
        ServerProcess second = serve("on", SMALL_HEAP)) {
      first.port();
      second.port();
      await(
          "one recorder has left the work to the other",
          () -> recordingServers() == 1 && children(RECORDER).count() == 1);
      Path classes = root.resolveSibling("classes.log");
      // With AOTMode=on, the JVM refuses to start unless it can use the cache.
      try (ServerProcess later = serve("wait", "-XX:AOTMode=on -Xlog:class+load:" + classes)) {
        later.port();
        assertThat(later.output()).doesNotContain("Could not record");
        assertThat(has(ProcessHandle.of(later.pid()).orElseThrow(), "-XX:AOTCache=")).isTrue();
        assertFirstUsesAreCached(later, classes);
        await("only the servers are left", () -> processes().size() == 3);
      }
    }
    assertThat(abandoned).doesNotExist();
    assertThat(leftovers()).containsExactly("rediscover.aot");
  }

  private static void assertFirstUsesAreCached(ServerProcess server, Path classes) {
    assertThat(target.resolve("rediscover.aot.log")).content().doesNotContain("Not trained");
    try (Wire wire = server.connect()) {
      wire.ask("COMMAND", "DOCS", "GET");
      wire.ask("CLIENT", "INFO");
      wire.ask("EVAL", "return 1", "0");
    }
    for (String name : List.of(".ArgumentReader", ".ClientLine", ".LuaCApi")) {
      assertThat(classes).content().contains(name + " source: shared objects file");
    }
  }

  /// As when a node is restarted after a rebuild. The JVM ignores this empty cache.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void playgroundGivesItsNodesTheCache_unlessAJarIsNewer(boolean isOutdated, @TempDir Path folder)
      throws IOException {
    Path cache = Files.createFile(folder.resolve("own.aot"));
    if (isOutdated) {
      Files.setLastModifiedTime(cache, FileTime.fromMillis(1));
    }
    String option = "-XX:AOTCache=" + cache;
    List<String> variables = List.of("REDISCOVER_AOT=off", "JAVA_OPTS=" + option);
    String port = "--port=" + FreePorts.series(1, 1);
    String dir = "--dir=" + root.resolve("nodes");
    try (var _ = script(variables, "serve", "--raft", "1", port, "--admin-port=0", dir)) {
      await("the node runs", () -> children(NODE).findAny().isPresent());
      assertThat(children(NODE)).allMatch(node -> has(node, option) != isOutdated);
    }
    await("no process is left", () -> processes().isEmpty());
  }

  private static ServerProcess serve(String mode, String jvmOptions) {
    List<String> variables = List.of("REDISCOVER_AOT=" + mode, "JAVA_OPTS=" + jvmOptions);
    return script(variables, "serve", "--port", "0", "--save", "");
  }

  private static ServerProcess script(List<String> variables, String name, String... arguments) {
    var command = new ArrayList<>(List.of("env", "REDISCOVER_AOT=on", "REDISCOVER_BUILD="));
    command.add("REDISCOVER_PREPARED=no");
    command.add("JAVA_HOME=" + System.getProperty("java.home"));
    command.add("JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary);
    command.addAll(variables);
    command.addAll(List.of("sh", root.resolve(name).toString()));
    command.addAll(List.of(arguments));
    return ServerProcess.begin(command);
  }

  private static void assumeEnoughMemory() {
    assumeTrue(JvmMemoryLimits.ofThisJvm().systemBytes() >= 4L << 30, "needs 4 GiB of memory");
  }

  /// The list of processes is not atomic, so it can miss the shell that deletes the files.
  private static void awaitNothingLeft() {
    Poll.until(
        () -> "nothing is left, but there are " + processes() + " and " + leftovers(),
        Duration.ofMinutes(2),
        () -> processes().isEmpty() && leftovers().isEmpty());
  }

  /// Temporary files, caches and marks of a failure.
  private static List<String> leftovers() {
    return Stream.concat(
            Stream.of(temporary.toFile().list()),
            Stream.of(target.toFile().list())
                .filter(name -> name.matches(".*\\.aot(?!\\.(for|log|lock)$).*")))
        .toList();
  }

  /// The recorder's child, the training server, has started the JVM that writes the cache.
  private static boolean isCacheBeingWritten() {
    return children(RECORDER)
        .flatMap(ProcessHandle::children)
        .flatMap(ProcessHandle::children)
        .anyMatch(each -> each.info().command().orElse("").endsWith("/java"));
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
