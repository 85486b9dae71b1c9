package dev.rediscover.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.ConfigWords;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.plugin.fixture.NotesPlugin;
import dev.rediscover.server.plugin.fixture.TextPlugin;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An in-process server with plugins and a data directory, and one client.
final class PluginNode implements AutoCloseable {
  static final String OK = "+OK\r\n";

  final RunningServer server;
  final Wire wire;

  /// @param settings names and values by turns; see [#load]
  PluginNode(Path folder, String... settings) throws IOException {
    String[] common = {
      "dir", Files.createDirectories(folder).toString(),
      "enable-module-command", "yes",
      "repl-diskless-sync-delay", "0"
    };
    server = RunningServer.startedNow(ConfiguredServer.concat(common, settings));
    wire = server.connect();
  }

  /// Returns the value of a `loadmodule` setting.
  static String load(String jar, String... arguments) {
    return ConfigWords.word(jar) + " " + String.join(" ", arguments);
  }

  /// Starts a server with [NotesPlugin] and [TextPlugin].
  static PluginNode withFixtures(Path folder, String... settings) throws IOException {
    String[] both = {"loadmodule", load(PluginJars.NOTES), "loadmodule", load(PluginJars.TEXT)};
    return new PluginNode(folder, ConfiguredServer.concat(both, settings));
  }

  /// Sends a command whose arguments are separated by spaces.
  String ask(String line) {
    return wire.ask(line.split(" "));
  }

  /// Sends commands that must not fail.
  void run(String... lines) {
    for (String line : lines) {
      assertThat(ask(line)).as(line).doesNotStartWith("-");
    }
  }

  String digest() {
    return ask("DEBUG DIGEST");
  }

  void await(String line, String part) {
    Poll.until(
        line + " replies " + part,
        () -> {
          assertThat(server.death()).as("why the server stopped").isNull();
          return ask(line).contains(part);
        });
  }

  /// Becomes a replica, and waits for the full resync.
  void follow(PluginNode primary) {
    run("REPLICAOF 127.0.0.1 " + primary.server.port());
    await("INFO replication", "master_link_status:up");
  }

  @Override
  public void close() {
    wire.close();
    server.close();
  }
}
