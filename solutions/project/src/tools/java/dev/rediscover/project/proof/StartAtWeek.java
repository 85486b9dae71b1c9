package dev.rediscover.project.proof;

import dev.rediscover.project.harness.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Replaces the learner's server with the reference as it stands at the end of the previous week.
/// The replaced files move to `kept/`.
public final class StartAtWeek {
  /// The package of week 7, which is independent of the server and stays in place.
  private static final String RAFT_PACKAGE = "raft";

  private StartAtWeek() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 1 || !args[0].matches("[2-8]")) {
      System.out.println("Give a week from 2 to 8, for example: ./course reset p3");
      System.exit(1);
    }
    Path root = ServerCommand.repository();
    int week = Integer.parseInt(args[0]);
    Path kept = install(root, week);
    System.out.println("exercises/project now has the reference server before week " + week + ".");
    System.out.println("Your previous files are in " + root.relativize(kept) + ".");
    System.out.println("Next: ./course test p" + week + ".1");
  }

  /// Returns the directory that holds the replaced files.
  static Path install(Path root, int week) throws IOException {
    SourceTree snapshot = SourceTree.afterWeek(week - 1);
    Path sources = Files.createDirectories(root.resolve("exercises/project/" + SourceTree.PACKAGE));
    String time =
        LocalDateTime.now(ZoneId.systemDefault())
            .format(DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT));
    Path kept = root.resolve("kept").resolve(time);
    for (int again = 2; Files.exists(kept); again++) {
      kept = kept.resolveSibling(time + "-" + again);
    }
    Path copies = Files.createDirectories(kept.resolve(root.relativize(sources)));
    try (Stream<Path> old = Files.list(sources)) {
      for (Path path : old.filter(path -> !path.endsWith(RAFT_PACKAGE)).toList()) {
        Files.move(path, copies.resolve(path.getFileName()));
      }
    }
    for (Map.Entry<String, String> file : snapshot.files().entrySet()) {
      Path path = root.resolve("exercises/project/src/main/java/" + snapshot.pathOf(file.getKey()));
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    return kept;
  }
}
