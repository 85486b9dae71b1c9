package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands, subcommands, settings and HTTP routes of every release still exist.
@Timeout(120)
class ReleasedNamesTest {
  private static List<String> released(String kind) throws IOException {
    List<String> names = ServerNames.released(kind);
    assertThat(names).as("released names of kind " + kind).isNotEmpty();
    return names;
  }

  private static void assertNoneIsMissing(List<String> released, Collection<String> current) {
    assertThat(released.stream().filter(name -> !current.contains(name))).as("missing").isEmpty();
  }

  @Test
  void commands_stillExist() throws IOException {
    assertNoneIsMissing(released("command"), ServerNames.commands());
  }

  @Test
  void commandsOfRaftMode_stillExist(@TempDir Path folder) throws IOException {
    List<String> names = new ArrayList<>(released("command"));
    names.removeAll(ServerNames.released("raft-omits"));
    names.addAll(released("raft-command"));
    assertNoneIsMissing(names, ServerNames.raftCommands(folder));
  }

  @Test
  void settings_stillExist() throws IOException {
    assertNoneIsMissing(released("setting"), ServerNames.settings());
  }

  @Test
  void routesOfTheAdminPort_stillExist() throws IOException {
    assertNoneIsMissing(released("GET"), ServerNames.getRoutes(released("GET")));
  }

  @Test
  void routesOfThePlayground_stillExist() throws IOException {
    assertNoneIsMissing(released("POST"), ServerNames.postRoutes(released("POST")));
  }
}
