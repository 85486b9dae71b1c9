package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.command.Command;
import dev.rediscover.command.CommandTable;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RaftGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sends every command of the table to a Raft member that has no leader. The member must refuse
/// each one that is not listed here as local, so a new command cannot be forgotten.
@Timeout(240)
class RaftCommandTableTest {
  /// Commands, or whole containers, that neither read nor change replicated data.
  private static final Set<String> LOCAL =
      Set.of(
          """
          acl asking auth bgrewriteaof bgsave client cluster|help cluster|info cluster|keyslot
          cluster|myid cluster|nodes cluster|shards cluster|slots command config debug discard echo
          exec function|help function|kill function|stats hello info lastsave latency lolwut
          memory|doctor memory|help memory|malloc-stats memory|purge memory|stats module monitor
          multi object|help pfselftest ping psubscribe pubsub punsubscribe quit raft readonly
          readwrite replconf reset role save script select shutdown slowlog subscribe sunsubscribe
          time unsubscribe unwatch wait waitaof xgroup|help xinfo|help
          """
              .split("\\s+"));

  private static final String REFUSED =
      "(?s)-(CLUSTERDOWN|READONLY|ERR [A-Z -]+ is not allowed in Raft mode).*";

  @AutoClose private static RaftGroup group;

  @BeforeAll
  static void startMinority(@TempDir Path folder) throws IOException {
    group = new RaftGroup(folder, 2, "raft-election-timeout", "200");
    group.stop(1);
    Poll.until("no leader", () -> group.ask(0, "GET", "k").startsWith("-CLUSTERDOWN"));
  }

  private static Wire connect() {
    return group.server(0).connect().patience(Duration.ofSeconds(WaitLimit.seconds()));
  }

  private static void collect(CommandTable table, List<Command> into) {
    for (CommandTable.Row row : table.all()) {
      if (row.subcommands() == null) {
        into.add(row.command());
      } else {
        collect(row.subcommands(), into);
      }
    }
  }

  @Test
  void everyCommandThatIsNotLocal_isRefusedWithoutALeader() {
    List<Command> commands = new ArrayList<>();
    collect(group.server(0).node().table, commands);
    commands.removeIf(command ->
        LOCAL.contains(command.name()) || LOCAL.contains(command.name().split("\\|", -1)[0]));
    assertThat(commands).extracting(Command::name).contains("get", "keys", "function|list");
    List<String> answered = new ArrayList<>();
    for (Command command : commands) {
      List<String> words = new ArrayList<>(List.of(command.name().split("\\|", -1)));
      while (words.size() < Math.abs(command.arity())) {
        words.add("0");
      }
      try (Wire wire = connect()) {
        String reply = wire.ask(words.toArray(String[]::new));
        if (!reply.matches(REFUSED)) {
          answered.add(words + " -> " + reply);
        }
      }
    }
    assertThat(answered).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DBSIZE", "KEYS *", "SCAN 0", "RANDOMKEY", "FUNCTION DUMP"})
  void keylessReadInATransaction_isRefusedByExec(String command) {
    try (Wire wire = connect()) {
      wire.ask("MULTI");
      assertThat(wire.ask(command.split(" "))).isEqualTo("+QUEUED\r\n");
      assertThat(wire.ask("EXEC")).startsWith("-CLUSTERDOWN");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OBJECT k",
        "HTSTATS-KEY k",
        "POPULATE 1",
        "reload",
        "LOADAOF",
        "SET-SKIP-CHECKSUM-VALIDATION 1"
      })
  void debugThatTouchesData_isRefused(String subcommand) {
    assertThat(group.ask(0, ("DEBUG " + subcommand).split(" "))).matches(REFUSED);
  }

  @Test
  void diagnostics_workWithoutALeader() {
    assertThat(group.ask(0, "DEBUG", "DIGEST")).matches("\\+[0-9a-f]{40}\r\n");
    assertThat(group.ask(0, "ROLE")).contains("slave", "\r\nconnect\r\n");
    assertThat(group.ask(0, "INFO", "replication"))
        .contains("role:slave", "master_link_status:down");
    assertThat(group.ask(0, "CONFIG", "SET", "replicaof", "no one")).contains("immutable");
  }

  @Test
  void contradictorySettings_stopTheStart(@TempDir Path folder) {
    String primary = "127.0.0.1 " + group.port(0);
    assertThatThrownBy(() -> new RaftGroup(folder, 1, "replicaof", primary).close())
        .hasMessageContaining("replicaof cannot be combined with raft-members");
    assertThatThrownBy(() -> new RaftGroup(folder, 1, "cluster-enabled", "yes").close())
        .hasMessageContaining("cluster-enabled cannot be combined with raft-members");
    assertThatThrownBy(
            () -> new RaftGroup(folder, 1, "raft-forward", "yes", "raft-shards", "2").close())
        .hasMessageContaining("raft-forward needs raft-shards 1");
  }
}
