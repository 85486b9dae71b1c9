package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RespValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// ACL rules cover a plugin's commands, categories and keys.
class PluginAclTest {
  @TempDir Path folder;

  private static boolean allows(PluginNode node, String user, String command) {
    return node.ask("ACL DRYRUN " + user + " " + command).equals(OK);
  }

  @Test
  void aclFileNamesCommandsAndCategories() throws IOException {
    Files.writeString(
        folder.resolve("users.acl"),
        """
        user al on nopass ~* +@text -text.drop
        user bo on nopass %R~in:* %W~out:* +notes.join +notes.get +text.twice
        """);
    for (int start = 0; start < 2; start++) {
      try (var node = PluginNode.withFixtures(folder, "aclfile", "users.acl")) {
        assertThat(RespValues.of(node.ask("ACL CAT"))).endsWith("text");
        assertThat(RespValues.of(node.ask("ACL CAT TEXT"))).containsOnly("text.drop", "text.twice");
        assertThat(allows(node, "al", "TEXT.TWICE k")).isTrue();
        assertThat(allows(node, "al", "TEXT.DROP k")).isFalse();
        assertThat(allows(node, "bo", "NOTES.JOIN out:1 2 in:1 in:2")).isTrue();
        assertThat(allows(node, "bo", "NOTES.JOIN out:1 2 in:1 out:2")).isFalse();
        assertThat(allows(node, "bo", "NOTES.JOIN in:1 1 in:1")).isFalse();
        assertThat(allows(node, "bo", "TEXT.TWICE out:1")).isFalse();
        node.run("ACL SAVE", "AUTH bo any");
        assertThat(node.ask("NOTES.GET out:1")).startsWith("-NOPERM");
      }
    }
  }

  @Test
  void existingRulesApplyToAPluginThatIsLoadedLater() throws IOException {
    try (var node = new PluginNode(folder);
        Wire reader = node.server.connect()) {
      node.run(
          "ACL SETUSER reader on nopass ~* +@all -@write",
          "ACL SETUSER strings on ~* +@string -@fast",
          "ACL SETUSER narrow on ~* +zadd +select|1 (~s:* +@write)");
      reader.ask("AUTH", "reader", "any");
      String before = node.ask("ACL LIST");
      assertThat(node.wire.ask("MODULE", "LOAD", PluginJars.TEXT_ARG)).isEqualTo(OK);

      assertThat(reader.ask("TEXT.TWICE", "k")).startsWith("-NOPERM");
      assertThat(allows(node, "strings", "TEXT.TWICE k")).isTrue();
      assertThat(allows(node, "strings", "TEXT.DROP k")).isFalse();
      assertThat(allows(node, "narrow", "TEXT.DROP s:1")).isTrue();
      assertThat(allows(node, "narrow", "TEXT.DROP k")).isFalse();
      assertThat(allows(node, "narrow", "ZADD k 1 a")).isTrue();
      assertThat(allows(node, "narrow", "SELECT 1")).isTrue();
      assertThat(allows(node, "narrow", "SELECT 2")).isFalse();

      node.run("MODULE UNLOAD text");
      assertThat(node.ask("ACL LIST")).isEqualTo(before);
      assertThat(node.ask("ACL SETUSER reader +@text")).startsWith("-ERR");
    }
  }

  @Test
  void unloadDoesNotDropARule() throws IOException {
    try (var node = new PluginNode(folder, "loadmodule", load(PluginJars.TEXT))) {
      for (String rules : List.of("+@all -text.drop", "+@all -@text", "+text.twice|k")) {
        node.run("ACL SETUSER al reset " + rules);
        assertThat(node.ask("MODULE UNLOAD text")).as(rules).contains("ACL rules of user 'al'");
      }
      node.run("ACL SETUSER al -@all", "MODULE UNLOAD text");
    }
  }
}
