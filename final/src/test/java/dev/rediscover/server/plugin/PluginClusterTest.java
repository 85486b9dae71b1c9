package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Redirects and both kinds of slot migration with a plugin's keys.
class PluginClusterTest {
  /// The slot of the hash tag `k`.
  private static final int SLOT = 7629;

  @TempDir Path folder;

  private String[] settings(int busPort) {
    return new String[] {"cluster-enabled", "yes", "cluster-port", "" + busPort};
  }

  @Test
  void keysMigrateOnlyToANodeThatHasThePlugin() throws Exception {
    int bus = FreePorts.next();
    try (var source = PluginNode.withFixtures(folder.resolve("a"), settings(FreePorts.next()));
        var target = new PluginNode(folder.resolve("b"), settings(bus))) {
      int port = target.server.port();
      String targetId = ClusterFolder.id(port);
      String sourceId = ClusterFolder.id(source.server.port());
      source.run("CLUSTER ADDSLOTSRANGE 0 16383", "CLUSTER MEET 127.0.0.1 " + port + " " + bus);
      ClusterFolder.awaitOk(source.server.port(), port);
      source.await("CLUSTER NODES", targetId);
      source.run("NOTES.ADD {k}1 a", "NOTES.ADD {k}2 b");
      assertThat(source.ask("NOTES.JOIN {k}1 1 other")).startsWith("-CROSSSLOT");

      String migrate = "CLUSTER MIGRATESLOTS SLOTSRANGE " + SLOT + " " + SLOT + " NODE " + targetId;
      source.run(migrate);
      source.await("CLUSTER GETSLOTMIGRATIONS", "Bad data format");
      assertThat(target.wire.ask("MODULE", "LOAD", PluginJars.NOTES_ARG)).isEqualTo(OK);
      assertThat(target.ask("NOTES.GET {k}1")).startsWith("-MOVED " + SLOT);

      source.run("NOTES.BREAK save exception", migrate);
      source.await("CLUSTER GETSLOTMIGRATIONS", "failed in DataType.save");
      source.run("NOTES.BREAK save none", migrate);
      int writes = 0;
      while (source.ask("NOTES.ADD {k}1 x").equals(OK)) {
        writes++;
      }
      target.await("NOTES.GET {k}1", "+a" + "x".repeat(writes) + "\r\n");

      // And back, key by key.
      source.await("CLUSTER COUNTKEYSINSLOT " + SLOT, ":0");
      source.run("CLUSTER SETSLOT " + SLOT + " IMPORTING " + targetId);
      target.run("CLUSTER SETSLOT " + SLOT + " MIGRATING " + sourceId);
      target.run("MIGRATE 127.0.0.1 " + source.server.port() + " {k}2 0 60000");
      assertThat(target.ask("NOTES.GET {k}2")).startsWith("-ASK " + SLOT);
      source.run("ASKING");
      assertThat(source.ask("NOTES.GET {k}2")).isEqualTo("+b\r\n");
    }
  }
}
