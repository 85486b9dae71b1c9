package dev.rediscover.server;

import dev.rediscover.config.Config;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.playground.PlaygroundPage;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.web.AdminPort;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// Lists the commands, settings and HTTP routes of this build.
final class ServerNames {
  private static final List<String> PAGES_WITH_ROUTES =
      List.of("../docs/monitoring.md", "src/main/resources/page/README.md");
  private static final Pattern PATH = Pattern.compile("`(/[\\w/]*)`");

  private ServerNames() {}

  /// Every absolute path on the pages that document the HTTP routes.
  static List<String> documentedPaths() throws IOException {
    List<String> paths = new ArrayList<>();
    for (String page : PAGES_WITH_ROUTES) {
      PATH.matcher(Files.readString(Path.of(page))).results().forEach(at -> paths.add(at.group(1)));
    }
    return paths;
  }

  /// Includes aliases, and the settings that are accepted only for compatibility with Redis.
  static Collection<String> settings() {
    return new Config().byName().keySet();
  }

  static List<String> commands() {
    try (RunningServer server = RunningServer.started()) {
      return commandList(server);
    }
  }

  static List<String> raftCommands(Path folder) throws IOException {
    try (RaftGroup group = new RaftGroup(folder, 1)) {
      group.leader();
      return commandList(group.server(0));
    }
  }

  private static List<String> commandList(RunningServer server) {
    try (Wire wire = server.connect()) {
      return wire.ask("COMMAND", "LIST").lines().filter(line -> !line.matches("[*$]\\d+")).toList();
    }
  }

  /// Those of the paths that a server's admin port serves. Only `/api/key` reads the parameter.
  static List<String> getRoutes(List<String> paths) throws IOException {
    int port = FreePorts.next();
    try (RunningServer _ = RunningServer.started("admin-port", "" + port)) {
      return withStatus(HttpURLConnection.HTTP_OK, port, paths);
    }
  }

  /// Those of the paths that the playground reserves for POST. A GET finds them without effects.
  static List<String> postRoutes(List<String> paths) throws IOException {
    int port = FreePorts.next();
    try (AdminPort _ = PlaygroundPage.listen(port)) {
      return withStatus(HttpURLConnection.HTTP_BAD_METHOD, port, paths);
    }
  }

  private static List<String> withStatus(int status, int port, List<String> paths)
      throws IOException {
    List<String> found = new ArrayList<>();
    for (String path : paths) {
      URI uri = URI.create("http://127.0.0.1:" + port + path + "?name=foo");
      var request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      try {
        if (request.getResponseCode() == status) {
          found.add(path);
        }
      } finally {
        request.disconnect();
      }
    }
    return found;
  }
}
