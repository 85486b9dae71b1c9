package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A plugin's data survives restarts, and a server that cannot read it leaves the files alone.
class PluginPersistenceTest {
  @TempDir Path folder;

  private Map<Path, String> dataFiles() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> ("" + each).matches(".*(rdb|aof|manifest)")).toList()) {
        contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }

  private void assertStartFails(String reason, String... settings) throws IOException {
    Map<Path, String> before = dataFiles();
    assertThatThrownBy(() -> new PluginNode(folder, settings).close()).hasMessageContaining(reason);
    assertThat(dataFiles()).isNotEmpty().isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rdb", "aof", "aof with preamble", "aof without preamble"})
  void dataSurvivesAndNeedsItsPlugin(String form) throws IOException {
    String[] settings = {
      "appendonly", form.equals("rdb") ? "no" : "yes",
      "aof-use-rdb-preamble", form.contains("without") ? "no" : "yes",
      "save", "9999 1"
    };
    String digest;
    String expiry;
    try (var node = PluginNode.withFixtures(folder, settings)) {
      node.run("NOTES.ADD k a", "EXPIRE k 9999", "NOTES.STAMP k", "NOTES.JOIN j 2 k k", "SET s v");
      node.run("TEXT.TWICE s", "SELECT 3", "MULTI", "NOTES.ADD k b", "NOTES.ADD k c", "EXEC");
      if (form.contains("preamble")) {
        node.run("BGREWRITEAOF");
        node.server.awaitIdle();
      } else if (form.equals("rdb")) {
        node.run("SAVE");
      }
      digest = node.digest();
      node.run("SELECT 0");
      expiry = node.ask("PEXPIRETIME k");
    }

    assertStartFails("needs a plugin that is not loaded. Add it with 'loadmodule'", settings);
    assertStartFails("Upgrade the plugin", with(settings, "0"));
    assertStartFails(
        form.matches("aof( without.*)?") ? "can't be replayed" : "planted",
        with(settings, "1", "load"));

    try (var node = new PluginNode(folder, with(settings))) {
      assertThat(node.digest()).isEqualTo(digest);
      assertThat(node.ask("PEXPIRETIME k")).isEqualTo(expiry);
    }
  }

  private static String[] with(String[] settings, String... arguments) {
    return ConfiguredServer.concat(settings, "loadmodule", load(PluginJars.NOTES, arguments));
  }

  @Test
  void commandThatFailsDuringReplayStopsTheStart() throws IOException {
    String[] settings = {"appendonly", "yes"};
    try (var node = PluginNode.withFixtures(folder, settings)) {
      node.run("NOTES.ADD k a");
    }
    assertStartFails("can't be replayed, NOTES.ADD", with(settings, "1", "add"));
  }

  @Test
  void newerPluginReceivesTheOldEncodingVersion() throws IOException {
    try (var node = PluginNode.withFixtures(folder)) {
      node.run("NOTES.ADD k a", "SAVE");
    }
    assertStartFails("type 'test-note' needs a plugin", "appendonly", "yes");
    try (var node = new PluginNode(folder, "loadmodule", load(PluginJars.NOTES, "1023"))) {
      assertThat(node.ask("NOTES.GET k")).isEqualTo("+v1a\r\n");
    }
  }

  @Test
  void redisRecognizesTheValueFormat() throws IOException {
    try (var node = PluginNode.withFixtures(folder)) {
      node.run("NOTES.ADD k " + "ab".repeat(100), "NOTES.ADD n 12", "SET s v", "SAVE");
    }
    // Skips the test if Redis is not installed.
    RealRedis.started().close();
    String report = ProgramRun.of("redis-check-rdb", "" + folder.resolve("dump.rdb")).output();
    assertThat(report).contains("RDB looks OK", "3 keys read");
  }

  @Test
  void backgroundSaveIsAPointInTimeImage() throws IOException {
    String digest;
    try (var node = PluginNode.withFixtures(folder)) {
      IntStream.range(0, 50).forEach(i -> node.run("NOTES.ADD k" + i + " a"));
      digest = node.digest();
      node.run("CONFIG SET rdb-key-save-delay 100000000", "BGSAVE");
      node.run("NOTES.ADD k49 b", "NOTES.ADD k49 c", "NOTES.JOIN k48 1 k49", "TEXT.DROP k47");
      node.run("RENAME k46 new", "NOTES.ADD new b", "NOTES.ADD added a");
      node.ask("NOTES.FAIL k45 exception");
      assertThat(node.server.info("rdb_bgsave_in_progress")).isEqualTo("1");
      node.run("CONFIG SET rdb-key-save-delay 0");
      node.server.awaitIdle();
    }
    try (var node = PluginNode.withFixtures(folder)) {
      assertThat(node.digest()).isEqualTo(digest);
    }
  }
}
