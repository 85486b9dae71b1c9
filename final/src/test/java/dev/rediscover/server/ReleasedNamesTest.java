package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The server has exactly the commands, subcommands, settings and HTTP routes in
/// `server-names.txt`, where each name follows its kind.
///
/// Add a line with each new name. Never remove a released name, because users' configuration files,
/// ACL files and AOFs contain them, and the generated pages cannot notice a removal.
@Timeout(120)
class ReleasedNamesTest {
  private static final Path LIST = Path.of("src/test/resources/server-names.txt");

  private static List<String> listed(String kind) throws IOException {
    return Files.readAllLines(LIST).stream()
        .filter(line -> line.startsWith(kind + " "))
        .map(line -> line.substring(kind.length() + 1))
        .toList();
  }

  private static List<String> without(Collection<String> names, Collection<String> others) {
    return names.stream().filter(name -> !others.contains(name)).toList();
  }

  private static void assertListed(String kind, Collection<String> current) throws IOException {
    List<String> listed = listed(kind);
    assertThat(without(listed, current)).as("'%s' lines that are not true", kind).isEmpty();
    assertThat(without(current, listed)).as("'%s' lines to add to %s", kind, LIST).isEmpty();
  }

  private static List<String> paths(String method) throws IOException {
    return Stream.concat(listed(method).stream(), ServerNames.documentedPaths().stream()).toList();
  }

  @Test
  void commands_matchTheList() throws IOException {
    assertListed("command", ServerNames.commands());
  }

  @Test
  void commandsOfRaftMode_matchTheList(@TempDir Path folder) throws IOException {
    List<String> current = ServerNames.raftCommands(folder);
    assertListed("raft-command", without(current, listed("command")));
    assertListed("raft-omits", without(listed("command"), current));
  }

  @Test
  void settings_matchTheList() throws IOException {
    assertListed("setting", ServerNames.settings());
  }

  @Test
  void routesOfTheAdminPort_matchTheList() throws IOException {
    assertListed("GET", ServerNames.getRoutes(paths("GET")));
  }

  @Test
  void routesOfThePlayground_matchTheList() throws IOException {
    assertListed("POST", ServerNames.postRoutes(paths("POST")));
  }
}
