package dev.rediscover.grader.submission;

import dev.rediscover.grader.submission.Contents.Item;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.lessons.project.ServerFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The sources of a project's server in another language than Java.
///
/// They travel among the Java sources of a submission, under a prefix that no package can have.
///
/// @param files the texts by their path in the server's folder; none for a Java server
@NullMarked
public record ServerSources(Map<String, String> files) {
  private static final String PREFIX = "@server/";
  private static final int BYTES_INSPECTED = 8192;

  /// The server among a submission's sources.
  public static ServerSources in(Map<String, String> sources) {
    var files = new TreeMap<String, String>();
    sources.forEach((path, text) -> {
      if (path.startsWith(PREFIX)) {
        files.put(path.substring(PREFIX.length()), text);
      }
    });
    return new ServerSources(files);
  }

  /// The Java sources among a submission's sources.
  public static Map<String, String> without(Map<String, String> sources) {
    var java = new TreeMap<>(sources);
    java.keySet().removeIf(path -> path.startsWith(PREFIX));
    return java;
  }

  /// Whether week 7 tests the Java class `Raft` instead of this server.
  public boolean isRaftInJava() {
    return isRaftInJava(files.getOrDefault(ServerConfig.FILE, ""));
  }

  private static boolean isRaftInJava(String config) {
    try {
      return ServerConfig.parse(Path.of(""), config).isRaftInJava();
    } catch (ServerError e) {
      // The build reports the invalid file.
      return false;
    }
  }

  /// The folder of the server to grade, which is empty or ends with a slash. That is the selected
  /// one, as with `./course test`, or the only one if the student handed in nothing else.
  static Optional<String> folder(Contents contents, boolean hasJava) throws IOException {
    List<String> selections = named(contents, ProjectServer.SELECTION);
    if (!selections.isEmpty()) {
      String selection = selections.getFirst();
      String name = text(contents, selection).strip();
      if (name.isEmpty() || name.equals(ProjectServer.JAVA)) {
        return Optional.empty();
      }
      String folder = parent(selection) + name + "/";
      if (!contents.files().containsKey(folder + ServerConfig.FILE)) {
        throw new IllegalArgumentException(
            selection + " selects a server whose " + ServerConfig.FILE + " is missing");
      }
      return Optional.of(folder);
    }
    List<String> configs = hasJava ? List.of() : named(contents, ServerConfig.FILE);
    if (configs.size() > 1) {
      throw new IllegalArgumentException(
          "the submission has several servers, but no " + ProjectServer.SELECTION);
    }
    return configs.stream().findFirst().map(ServerSources::parent);
  }

  /// Whether the Java sources count beside the server in a folder.
  static boolean needsJava(Contents contents, String folder) throws IOException {
    return isRaftInJava(text(contents, folder + ServerConfig.FILE));
  }

  /// The text files in a server's folder, without build output.
  static Map<String, Item> items(Contents contents, String folder) throws IOException {
    var items = new TreeMap<String, Item>();
    for (Map.Entry<String, Item> file : contents.files().entrySet()) {
      if (file.getKey().startsWith(folder)) {
        String path = file.getKey().substring(folder.length());
        if (Stream.of(path.split("/")).noneMatch(ServerFiles::isOutputFolder)
            && !TextDecoder.decode(file.getValue().beginning(BYTES_INSPECTED)).contains("\0")) {
          items.put(PREFIX + path, file.getValue());
        }
      }
    }
    return items;
  }

  /// The paths that end in a name, the shortest first. A clone also has the course's own starters.
  private static List<String> named(Contents contents, String name) {
    return contents.files().keySet().stream()
        .filter(path -> ("/" + path).endsWith("/" + name) && !("/" + path).contains("/coursekit/"))
        .sorted(Comparator.comparingInt(String::length))
        .toList();
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  private static String text(Contents contents, String path) throws IOException {
    Item item = contents.files().get(path);
    return item == null ? "" : TextDecoder.decode(item.beginning(BYTES_INSPECTED));
  }
}
