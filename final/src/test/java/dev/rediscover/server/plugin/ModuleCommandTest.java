package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.config.ConfigWords;
import dev.rediscover.plugin.KeyHandle;
import dev.rediscover.server.plugin.fixture.NotesPlugin;
import dev.rediscover.server.plugin.fixture.TextPlugin;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.WireText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/// Loading and unloading: MODULE, `loadmodule` and CONFIG REWRITE.
class ModuleCommandTest {
  private static final String LOAD_FAILED =
      "-ERR Error loading the extension. Please check the server logs.\r\n";

  @TempDir Path folder;

  @Test
  void loadListAndUnload() throws IOException {
    Path marker = folder.resolve("unloaded");
    String markerArg = WireText.of(marker.toString());
    String jar = PluginJars.TEXT_ARG;
    try (var node = new PluginNode(folder)) {
      String commands = node.ask("COMMAND LIST");
      assertThat(node.wire.ask("MODULE", "LOAD", jar, "marker", markerArg)).isEqualTo(OK);
      assertThat(RespValues.of(node.ask("MODULE LIST")))
          .containsExactly("name", "text", "ver", "7", "path", jar, "args", "marker", markerArg);
      assertThat(node.ask("HELLO")).endsWith(node.ask("MODULE LIST"));
      assertThat(node.ask("INFO modules")).contains("module:name=text,ver=7,api=1,");
      assertThat(node.wire.ask("MODULE", "LOAD", jar)).isEqualTo(LOAD_FAILED);
      node.run("TEXT.TWICE k");

      assertThat(node.ask("MODULE UNLOAD text")).isEqualTo(OK);
      assertThat(marker).hasContent("x");
      assertThat(node.ask("TEXT.TWICE k")).startsWith("-ERR unknown command");
      assertThat(node.ask("COMMAND LIST")).isEqualTo(commands);
      assertThat(node.ask("INFO commandstats")).doesNotContain("text.twice");
      assertThat(node.ask("MODULE UNLOAD text"))
          .isEqualTo("-ERR Error unloading module: no such module with that name\r\n");
      assertThat(node.wire.ask("MODULE", "LOADEX", jar, "CONFIG", "a", "b")).isEqualTo(LOAD_FAILED);
      assertThat(node.wire.ask("MODULE", "LOADEX", jar, "ARGS", "marker", markerArg)).isEqualTo(OK);
    }
    assertThat(marker).as("the shutdown unloads it again").hasContent("xx");
  }

  @Test
  void pluginWithADataTypeCannotBeUnloaded() throws IOException {
    try (var node = PluginNode.withFixtures(folder)) {
      assertThat(node.ask("MODULE UNLOAD test-note")).contains("module-side data types");
      assertThat(node.ask("NOTES.ADD k a")).isEqualTo(OK);
    }
  }

  @Test
  void enableModuleCommandGuardsLoadAndUnload() throws IOException {
    try (var node = PluginNode.withFixtures(folder, "enable-module-command", "no")) {
      for (String line : List.of("MODULE LOAD x", "MODULE LOADEX x", "MODULE UNLOAD text")) {
        assertThat(node.ask(line)).startsWith("-ERR MODULE command not allowed");
      }
      assertThat(node.ask("MODULE LIST")).startsWith("*2");
      assertThat(node.ask("CONFIG SET enable-module-command yes")).contains("immutable");
    }
    try (var node = PluginNode.withFixtures(folder, "enable-module-command", "local")) {
      assertThat(node.ask("MODULE UNLOAD text")).isEqualTo(OK);
      node.run("HELLO 2 FORWARDED REMOTE");
      assertThat(node.ask("MODULE LOAD x")).startsWith("-ERR MODULE command not allowed");
    }
  }

  @Test
  void failedLoadLeavesNothingBehind() throws IOException {
    Path marker = folder.resolve("unloaded");
    List<String> mistakes =
        List.of(
            "fail exception",
            "fail stack",
            "fail linkage",
            "fail memory",
            "fail unprintable",
            "command GET",
            "command text.twice",
            "command NOTES.ADD",
            "command A.B|C",
            "category write",
            "category Upper",
            "key 2",
            "key 0",
            "type notes");
    try (var node = new PluginNode(folder, "loadmodule", load(PluginJars.NOTES))) {
      String before = node.ask("COMMAND LIST") + node.ask("ACL CAT") + node.ask("MODULE LIST");
      for (String mistake : mistakes) {
        String[] words = {
          "MODULE", "LOAD", PluginJars.TEXT_ARG, "marker", WireText.of("" + marker)
        };
        assertThat(node.wire.ask(ConfiguredServer.concat(words, mistake.split(" "))))
            .as(mistake)
            .isEqualTo(LOAD_FAILED);
        assertThat(node.ask("COMMAND LIST") + node.ask("ACL CAT") + node.ask("MODULE LIST"))
            .isEqualTo(before);
      }
      assertThat(marker).hasContent("x".repeat(mistakes.size()));
      assertThat(node.wire.ask("MODULE", "LOAD", "a\0b")).isEqualTo(LOAD_FAILED);
      assertThat(node.wire.ask("MODULE", "LOAD", PluginJars.TEXT_ARG)).isEqualTo(OK);
    }
  }

  @Test
  void invalidJarStopsTheStartWithTheReason() throws IOException {
    String both = TextPlugin.class.getName() + "\n" + NotesPlugin.class.getName();
    Map.of(
            "" + folder.resolve("absent.jar"),
            "no such file",
            "" + Files.writeString(folder.resolve("native.so"), "ELF"),
            "not a jar",
            PluginJars.fixture("none", ""),
            "exactly one class, but names 0",
            PluginJars.fixture("two", both),
            "exactly one class, but names 2",
            PluginJars.fixture("typo", "com.example.Typo"),
            "com.example.Typo not found")
        .forEach((jar, reason) ->
            assertThatThrownBy(() -> ConfiguredServer.start(folder, "--loadmodule", jar))
                .hasMessageContainingAll("Cannot load the plugin " + jar, reason));
  }

  @Test
  void pluginSeesOnlyTheJdkAndTheApi() throws IOException {
    try (var node = PluginNode.withFixtures(folder)) {
      for (Class<?> visible : List.of(java.sql.Date.class, KeyHandle.class)) {
        assertThat(node.ask("NOTES.MISUSE k " + visible.getName())).isEqualTo(OK);
      }
      for (Class<?> hidden : List.of(PluginSubsystem.class, Logger.class, Slice.class)) {
        assertThat(node.ask("NOTES.MISUSE k " + hidden.getName())).contains("ClassNotFound");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis.conf", "redis.yaml"})
  void rewriteRecordsTheLoadedPlugins(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.copy(Path.of(PluginJars.TEXT), folder.resolve("text.jar"));
    Files.writeString(
        file,
        name.endsWith("conf")
            ? "loadmodule text.jar a b\nenable-module-command yes\n"
            : "loadmodule:\n  - text.jar a b\nenable-module-command: yes\n");
    String[] arguments = {file.toString(), "--loadmodule", PluginJars.NOTES, "2"};
    List<String> listed;
    try (var server = ConfiguredServer.start(folder, arguments)) {
      assertThat(server.ask("MODULE", "UNLOAD", "text")).isEqualTo(OK);
      assertThat(server.ask("MODULE", "LOAD", "text.jar", "two \"words\"", "")).isEqualTo(OK);
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
      listed = RespValues.of(server.ask("MODULE", "LIST"));
    }
    try (var server = ConfiguredServer.start(folder, arguments)) {
      assertThat(RespValues.of(server.ask("MODULE", "LIST"))).isEqualTo(listed);
      assertThat(server.ask("MODULE", "UNLOAD", "text")).isEqualTo(OK);
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
    }
    assertThat(Files.readString(file)).containsOnlyOnce("notes.jar").doesNotContain("text.jar");
  }

  @Test
  void rewriteRespectsIncludedFiles() throws IOException {
    Path included =
        Files.writeString(folder.resolve("a.conf"), "loadmodule " + load(PluginJars.TEXT));
    Path file = folder.resolve("redis.conf");
    Files.writeString(
        file, "include " + ConfigWords.word(included.toString()) + "\nenable-module-command yes\n");
    try (var server = ConfiguredServer.start(folder, file.toString())) {
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
      assertThat(Files.readString(file)).doesNotContain("loadmodule");
      server.ask("MODULE", "UNLOAD", "text");
      assertThat(server.ask("CONFIG", "REWRITE")).contains("must first be removed");
      server.ask("MODULE", "LOAD", PluginJars.TEXT_ARG, "changed");
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
    }
    try (var server = ConfiguredServer.start(folder, file.toString())) {
      assertThat(server.ask("MODULE", "LIST")).startsWith("*1").contains("changed");
    }
  }

  @Test
  void renameCommandAppliesToPlugins() throws IOException {
    String[] arguments = {
      "--loadmodule",
      PluginJars.NOTES,
      "--enable-module-command",
      "yes",
      "--rename-command",
      "NOTES.ADD",
      "note",
      "--rename-command",
      "GET",
      "my.get"
    };
    try (var server = ConfiguredServer.start(folder, arguments)) {
      assertThat(server.ask("NOTES.ADD", "k", "a")).startsWith("-ERR unknown command");
      assertThat(server.ask("note", "k", "a")).isEqualTo(OK);
      assertThat(server.ask("MODULE", "LOAD", PluginJars.TEXT_ARG, "command", "MY.GET"))
          .isEqualTo(LOAD_FAILED);
      assertThat(server.ask("MODULE", "LOAD", PluginJars.TEXT_ARG)).isEqualTo(OK);
      assertThat(server.ask("COMMAND", "LIST")).contains("text.twice");
    }
  }
}
