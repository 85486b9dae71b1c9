package dev.rediscover.server;

import dev.rediscover.config.Config;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.Wire;
import dev.rediscover.playground.PlaygroundPage;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.web.AdminPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/// Lists the commands, settings and HTTP routes of this build, and those of the releases. A
/// release's file holds the names that it added, each after its kind. A release that added none has
/// no file.
final class ServerNames {
  private static final List<String> PAGES_WITH_ROUTES =
      List.of("docs/monitoring.md", "final/src/main/resources/page/README.md");
  private static final Pattern PATH = Pattern.compile("`(/[\\w/]*)`");

  private ServerNames() {}

  /// Records this version for `distribution/release/begin-cycle`, in the root of the checkout.
  ///
  /// @param args a temporary directory for a Raft node
  public static void main(String[] args) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String page : PAGES_WITH_ROUTES) {
      PATH.matcher(Files.readString(Path.of(page))).results().forEach(at -> paths.add(at.group(1)));
    }
    List<String> commands = commands();
    List<String> lines = new ArrayList<>();
    addNew(lines, "setting", settings());
    addNew(lines, "command", commands);
    List<String> ofRaft = new ArrayList<>(raftCommands(Path.of(args[0])));
    addNew(lines, "raft-omits", commands.stream().filter(name -> !ofRaft.contains(name)).toList());
    ofRaft.removeAll(commands);
    addNew(lines, "raft-command", ofRaft);
    addNew(lines, "GET", getRoutes(paths));
    addNew(lines, "POST", postRoutes(paths));
    String version = CheckHistory.COURSE.current();
    if (!lines.isEmpty()) {
      Files.write(Path.of("final/src/test/resources" + resource(version)), lines);
    }
    System.out.println("Recorded " + version + ": commands, settings and routes");
  }

  private static void addNew(List<String> lines, String kind, Collection<String> names)
      throws IOException {
    List<String> released = released(kind);
    names.stream()
        .filter(name -> !released.contains(name))
        .distinct()
        .sorted()
        .forEach(name -> lines.add(kind + " " + name));
  }

  private static String resource(String version) {
    return "/names-v" + version + ".txt";
  }

  static List<String> released(String kind) throws IOException {
    List<String> names = new ArrayList<>();
    for (CheckHistory.Release release : CheckHistory.COURSE.releases()) {
      try (InputStream in = ServerNames.class.getResourceAsStream(resource(release.version()))) {
        new String(in == null ? new byte[0] : in.readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith(kind + " "))
            .forEach(line -> names.add(line.substring(kind.length() + 1)));
      }
    }
    return names;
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
