package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RaftGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `rename-command` holds for clients everywhere, and logs keep the original names.
@Timeout(120)
final class RenameCommandTest {
  private static final String OK = "+OK\r\n";
  private static final String VALUE = "$1\r\nv\r\n";
  private static final String RENAMES =
      """
      rename-command FLUSHALL ""
      rename-command DEL ""
      rename-command SET Put
      rename-command CONFIG s3cret
      """;

  @TempDir private Path folder;

  private ConfiguredServer start(String name, String text) throws IOException {
    Path directory = Files.createDirectories(folder.resolve(name));
    Path file = Files.writeString(directory.resolve("redis.conf"), text);
    return ConfiguredServer.start(directory, file.toString());
  }

  @Test
  void oldNameIsUnknownToClientsTransactionsAndScripts() throws IOException {
    try (ConfiguredServer server = start("a", RENAMES)) {
      assertThat(server.ask("pUT", "k", "v")).isEqualTo(OK);
      assertThat(server.ask("FlushAll", "SYNC"))
          .isEqualTo("-ERR unknown command 'FlushAll', with args beginning with: 'SYNC' \r\n");
      assertThat(server.ask("SET", "k", "x")).startsWith("-ERR unknown command 'SET'");

      server.ask("MULTI");
      assertThat(server.ask("FLUSHALL")).startsWith("-ERR unknown command");
      assertThat(server.ask("EXEC")).startsWith("-EXECABORT");
      server.ask("MULTI");
      server.ask("PUT", "t", "v");
      assertThat(server.ask("EXEC")).isEqualTo("*1\r\n" + OK);

      assertThat(server.ask("EVAL", "return redis.call('flushall')", "0"))
          .contains("Unknown Redis command");
      assertThat(server.ask("EVAL", "return redis.acl_check_cmd('flushall')", "0"))
          .startsWith("-ERR");
      assertThat(server.ask("EVAL", "return redis.call('put', 's', 'v')", "0")).isEqualTo(OK);
      assertThat(server.ask("DBSIZE")).isEqualTo(":3\r\n");
    }
  }

  @Test
  void introspectionAndAclBehaveAsInRedis() throws IOException {
    try (ConfiguredServer server = start("a", RENAMES + "user al on nopass ~* +set\n");
        ConfiguredServer plain = start("b", "")) {
      assertThat(server.ask("COMMAND", "LIST"))
          .contains("\nset\r", "config|get")
          .doesNotContain("flushall", "\nput\r", "s3cret");
      assertThat(server.ask("COMMAND", "INFO", "put", "s3cret|get", "object", "command"))
          .isEqualTo(plain.ask("COMMAND", "INFO", "set", "config|get", "object", "command"));
      assertThat(server.ask("COMMAND", "INFO", "set", "flushall", "config|get"))
          .isEqualTo(plain.ask("COMMAND", "INFO", "no", "no", "no"));
      assertThat(server.ask("COMMAND", "GETKEYS", "put", "k", "v")).isEqualTo("*1\r\n$1\r\nk\r\n");
      assertThat(server.ask("ACL", "DRYRUN", "al", "put", "k", "v")).isEqualTo(OK);
      assertThat(server.ask("ACL", "DRYRUN", "al", "set", "k", "v"))
          .isEqualTo("-ERR Command 'set' not found\r\n");
      assertThat(server.ask("s3cret", "GET", "*")).contains("maxmemory").doesNotContain("s3cret");
      server.ask("AUTH", "al", "any");
      assertThat(server.ask("PUT", "k", "v")).isEqualTo(OK);
      assertThat(server.ask("s3cret", "GET", "port")).startsWith("-NOPERM");
    }
  }

  @Test
  void swappedNamesAreTranslatedOnceEvenAfterAPause() throws IOException {
    String swap = "rename-command INCR x\nrename-command DECR INCR\nrename-command x DECR\n";
    try (ConfiguredServer server = start("a", swap);
        Wire paused = Wire.to(server.server().port())) {
      server.ask("CLIENT", "PAUSE", "600000", "WRITE");
      paused.send("INCR n\r\nINCR n\r\n");
      Poll.until("the client is paused", () -> server.ask("INFO").contains("blocked_clients:1"));
      server.ask("CLIENT", "UNPAUSE");
      assertThat(paused.reply() + paused.reply()).isEqualTo(":-1\r\n:-2\r\n");
    }
  }

  @Test
  void aofAndRewrittenFileSurviveARestart() throws IOException {
    try (ConfiguredServer server = start("a", RENAMES + "appendonly yes\n")) {
      server.ask("PUT", "k", "v");
      server.ask("PUT", "gone", "v");
      server.ask("EXPIRE", "gone", "-1");
      assertThat(server.ask("s3cret", "REWRITE")).isEqualTo(OK);
    }
    try (ConfiguredServer server = start("a", Files.readString(folder.resolve("a/redis.conf")))) {
      assertThat(server.ask("FLUSHALL")).startsWith("-ERR unknown command");
      assertThat(server.ask("KEYS", "*")).isEqualTo("*1\r\n$1\r\nk\r\n");
    }
    try (ConfiguredServer server = start("a", "appendonly yes\n")) {
      assertThat(server.ask("GET", "k")).isEqualTo(VALUE);
    }
  }

  @Test
  void aofOfRedisWithTheNewNamesLoads() throws IOException {
    Files.createDirectories(folder.resolve("a"));
    Files.writeString(folder.resolve("a/appendonly.aof"), "*3\r\n$3\r\nput\r\n$1\r\nk\r\n" + VALUE);
    try (ConfiguredServer server = start("a", RENAMES + "appendonly yes\n")) {
      assertThat(server.ask("GET", "k")).isEqualTo(VALUE);
    }
  }

  @Test
  void replicaAppliesCommandsThatItsClientsCannotRun() throws IOException {
    try (ConfiguredServer primary = start("a", "repl-diskless-sync-delay 0\n");
        ConfiguredServer replica =
            start("b", RENAMES + "replicaof 127.0.0.1 " + primary.server().port())) {
      primary.ask("SET", "old", "v");
      Poll.until("the full sync ends", () -> replica.ask("GET", "old").equals(VALUE));
      primary.ask("FLUSHALL");
      primary.ask("SET", "k", "v");
      Poll.until("the write arrives", () -> replica.ask("GET", "k").equals(VALUE));
      assertThat(replica.ask("DBSIZE")).isEqualTo(":1\r\n");
    }
  }

  @Test
  void atomicSlotMigrationStillWorks() throws Exception {
    String node = RENAMES + "rename-command RESTORE ''\ncluster-enabled yes\ncluster-port ";
    String bus = "" + FreePorts.next();
    try (ConfiguredServer source = start("a", node + FreePorts.next());
        ConfiguredServer target = start("b", node + bus)) {
      int port = target.server().port();
      source.ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      source.ask("CLUSTER", "MEET", "127.0.0.1", "" + port, bus);
      ClusterFolder.awaitOk(source.server().port(), port);
      String id = ClusterFolder.id(port);
      Poll.until("the target is known", () -> source.ask("CLUSTER", "NODES").contains(id));
      assertThat(source.ask("PUT", "k", "v")).isEqualTo(OK);
      assertThat(source.ask("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "7629", "7629", "NODE", id))
          .isEqualTo(OK);
      Poll.until("the key has moved", () -> target.ask("GET", "k").equals(VALUE));
    }
  }

  @Test
  void raftLogIsReplayedAndEveryShardHasTheRenames() throws IOException {
    int port = RaftGroup.freePort();
    String member =
        String.format(
            Locale.ROOT, "port %d\nraft-members 127.0.0.1:%d\nraft-shards 2\n", port, port);
    try (ConfiguredServer server = start("a", RENAMES + member)) {
      Poll.until("the write commits", () -> server.ask("PUT", "k", "v").equals(OK));
      assertThat(ClusterFolder.ask(port + 100, "FLUSHALL")).startsWith("ERR unknown command");
      Poll.until(
          "the second shard serves",
          () -> ClusterFolder.ask(port + 100, "PUT", "a", "v").equals("OK"));
    }
    try (ConfiguredServer server = start("a", RENAMES + member)) {
      Poll.until("the log is replayed", () -> server.ask("GET", "k").equals(VALUE));
      Poll.until(
          "the second shard's too", () -> ClusterFolder.ask(port + 100, "GET", "a").equals("v"));
    }
  }

  @Test
  void raftFollowerForwardsCommandsUnderTheirNewNames() throws IOException {
    int one = RaftGroup.freePort();
    int two = RaftGroup.freePort();
    String group =
        RENAMES
            + "rename-command HELLO ''\n"
            + "rename-command SELECT USE\nraft-forward yes\nraft-election-timeout 3000\n"
            + String.format(
                Locale.ROOT, "raft-members '127.0.0.1:%d 127.0.0.1:%d'\nport ", one, two);
    try (ConfiguredServer a = start("a", group + one);
        ConfiguredServer b = start("b", group + two)) {
      for (ConfiguredServer member : List.of(a, b)) {
        Poll.until("a leader is known", () -> member.ask("RAFT", "LEADER").contains("127.0.0.1"));
      }
      for (ConfiguredServer member : List.of(a, b)) {
        assertThat(member.ask("USE", "1")).isEqualTo(OK);
        assertThat(member.ask("PUT", "k", "v")).isEqualTo(OK);
        assertThat(member.ask("FLUSHALL")).startsWith("-ERR unknown command");
      }
    }
  }

  @Test
  void typoOrClashStopsTheStart() throws IOException {
    assertThatThrownBy(() -> start("a", "rename-command FLUSHAL ''"))
        .hasMessageContaining("No such command in rename-command");
    assertThatThrownBy(() -> start("a", "rename-command FLUSHALL get"))
        .hasMessageContaining("Target command name already exists");
    try (ConfiguredServer server = start("a", "rename-command HOTKEYS ''")) {
      assertThat(server.ask("PING")).isEqualTo("+PONG\r\n");
    }
  }
}
