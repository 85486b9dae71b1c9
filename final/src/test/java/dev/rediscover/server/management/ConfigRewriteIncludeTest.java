package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.config.Config;
import dev.rediscover.config.ConfigRewrite;
import dev.rediscover.config.ConfigWords;
import dev.rediscover.server.testing.ConfiguredServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// After CONFIG REWRITE, a restart gives the same configuration, wherever its parts came from.
@Timeout(120)
final class ConfigRewriteIncludeTest {
  private static final String OK = "+OK\r\n";

  @TempDir private Path folder;

  private String mainFile(String before, String included) throws IOException {
    Files.writeString(folder.resolve("included.conf"), included);
    String include = "include " + ConfigWords.word(folder + "/included.conf") + "\n";
    return Files.writeString(folder.resolve("redis.conf"), before + include).toString();
  }

  @Test
  void unchangedUserStaysInTheIncludedFile() throws IOException {
    String main = mainFile("user own on nopass\n", "user alice on >old ~* +@all\n");
    try (ConfiguredServer server = ConfiguredServer.start(folder, main)) {
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
    }
    Files.writeString(folder.resolve("included.conf"), "user alice on >new ~* +@all\n");
    try (ConfiguredServer server = ConfiguredServer.start(folder, main)) {
      assertThat(server.ask("AUTH", "alice", "new")).isEqualTo(OK);
    }
  }

  @Test
  void changedUsersOverrideTheIncludedFile() throws IOException {
    String main =
        mainFile("", "user alice on >a ~* +@all\nuser default on nopass ~* &* +@all -keys\n");
    String users;
    try (ConfiguredServer server = ConfiguredServer.start(folder, main)) {
      server.ask("ACL", "SETUSER", "alice", "off");
      server.ask("ACL", "SETUSER", "default", "+@all");
      users = server.ask("ACL", "LIST");
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
    }
    for (int restart = 0; restart < 2; restart++) {
      try (ConfiguredServer server = ConfiguredServer.start(folder, main)) {
        assertThat(server.ask("ACL", "LIST")).isEqualTo(users);
        assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
      }
    }
  }

  @Test
  void deletedUserMustFirstLeaveTheIncludedFile() throws IOException {
    String main = mainFile("", "user alice on >a\n");
    String before = Files.readString(Path.of(main));
    try (ConfiguredServer server = ConfiguredServer.start(folder, main)) {
      server.ask("ACL", "DELUSER", "alice");
      assertThat(server.ask("CONFIG", "REWRITE")).startsWith("-ERR").contains("'alice'");
      assertThat(Path.of(main)).hasContent(before);
      Files.writeString(folder.resolve("included.conf"), "");
      assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
    }
  }

  @Test
  void userFromAFlagDoesNotBreakTheNextStart() throws IOException {
    String[] arguments = {mainFile("", ""), "--user", "bob", "on", "nopass"};
    for (int start = 0; start < 2; start++) {
      try (ConfiguredServer server = ConfiguredServer.start(folder, arguments)) {
        assertThat(server.ask("ACL", "USERS")).contains("bob");
        assertThat(server.ask("CONFIG", "REWRITE")).isEqualTo(OK);
      }
    }
  }

  @Test
  void userDeclaredInBothFilesIsStillAnError() throws IOException {
    String main = mainFile("user alice off\n", "user alice on nopass\n");
    assertThatThrownBy(() -> ConfiguredServer.parse(folder, main))
        .hasMessageContaining("Duplicate user");
  }

  @Test
  void includedSettingsDoNotOverrideRewrittenOnes() throws IOException {
    String main = mainFile("hz 20\n", "hz 30\ntimeout 5\nsave 900 1\nreplicaof 127.0.0.1 1\n");
    Config running = ConfiguredServer.parse(folder, main);
    running.general.hz.set("40");
    running.network.timeout.set("0");
    running.replication.replicaof.set("");
    ConfigRewrite.write(Path.of(main), running, List.of());

    Config restarted = ConfiguredServer.parse(folder, main);
    assertThat(restarted.general.hz.get()).isEqualTo(40);
    assertThat(restarted.network.timeout.get()).isZero();
    assertThat(restarted.snapshots.save.text()).isEqualTo("900 1");
    assertThat(restarted.replication.replicaof.get()).isEmpty();

    List<String> once = Files.readAllLines(Path.of(main));
    ConfigRewrite.write(Path.of(main), restarted, List.of());
    assertThat(Files.readAllLines(Path.of(main))).containsExactlyInAnyOrderElementsOf(once);
  }

  @Test
  void fileIsKeptIfTheResultWouldNotLoad() throws IOException {
    Path file = Files.writeString(folder.resolve("flow.yaml"), "{hz: 20}\n");
    Config running = ConfiguredServer.parse(folder, file.toString());
    assertThatThrownBy(() -> ConfigRewrite.write(file, running, List.of()))
        .hasMessageContaining("would not load");
    assertThat(file).hasContent("{hz: 20}");
  }

  @Test
  void aclFileMayHaveABomCommentsAndValkeyRules() throws IOException {
    String text = "\uFEFF# team\r\nuser alice on >pä ~* alldbs +@all\r\n";
    Files.writeString(folder.resolve("users.acl"), text);
    try (ConfiguredServer server = ConfiguredServer.start(folder, "--aclfile", "users.acl")) {
      String users = server.ask("ACL", "LIST");
      assertThat(users).contains("user alice on");
      Files.writeString(folder.resolve("users.acl"), text, StandardCharsets.UTF_16LE);
      assertThat(server.ask("ACL", "LOAD")).isEqualTo(OK);
      assertThat(server.ask("ACL", "LIST")).isEqualTo(users);
    }
  }
}
