package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Layout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Saves what does not fit on the failure screen: the transcript, the logs and the timeline. The
/// directories are numbered from 1 in each run, so watch mode does not fill the disk.
final class FailureFiles {
  private static final AtomicInteger SAVED = new AtomicInteger();

  private FailureFiles() {}

  /// Writes the files, and returns the rows that name them.
  ///
  /// @param verdict the rows that identify the failure, with which the transcript begins
  static List<CheckFailed.Row> save(
      List<CheckFailed.Row> verdict, Transcript transcript, List<StageServer> servers) {
    Path root = Path.of("").toAbsolutePath();
    while (root != null && !Files.isDirectory(root.resolve("coursekit"))) {
      root = root.getParent();
    }
    if (root == null) {
      // The grader hides the repository, and its report cannot refer to files.
      return List.of();
    }
    // Watch mode sets a prefix for its second run, so that the files of the first one stay.
    String name = System.getProperty("rediscover.failures.prefix", "") + SAVED.incrementAndGet();
    Path directory = Path.of("target", "failures", name).toAbsolutePath();
    var logs = new LinkedHashMap<String, String>();
    servers.forEach(server -> logs.merge(server.name() + ".log", server.log(), String::concat));
    var timeline = new TimelinePage(transcript, servers.stream().map(StageServer::name).toList());
    var rows = new ArrayList<CheckFailed.Row>();
    try {
      File[] old = Files.createDirectories(directory).toFile().listFiles();
      for (File file : old == null ? new File[0] : old) {
        Files.deleteIfExists(file.toPath());
      }
      String text = heading(verdict, servers) + "\n" + transcript.text();
      var paths = new ArrayList<>(List.of(write(root, directory, "transcript.txt", text)));
      for (var log : logs.entrySet()) {
        paths.add(write(root, directory, log.getKey(), log.getValue()));
      }
      rows.add(new CheckFailed.Row("saved", String.join("\n", paths)));
      if (timeline.isDistributed()) {
        String page = write(root, directory, "timeline.html", timeline.html(verdict));
        rows.add(new CheckFailed.Row("timeline", page));
      }
    } catch (IOException e) {
      rows.add(new CheckFailed.Row("saved", "cannot write to " + directory + ": " + e));
    }
    return List.copyOf(rows);
  }

  private static String heading(List<CheckFailed.Row> verdict, List<StageServer> servers) {
    var text = new StringBuilder();
    verdict.forEach(row -> text.append(Layout.row(row)).append('\n'));
    servers.forEach(server -> text.append(Layout.row("command", server.commandLine()) + "\n"));
    return text.toString();
  }

  /// Returns the path from the root of the repository, where the learner runs the tests.
  private static String write(Path root, Path directory, String name, String text)
      throws IOException {
    Path file =
        Files.write(directory.resolve(name.replaceAll("[^\\w.-]", "-")), text.getBytes(UTF_8));
    return root.relativize(file).toString().replace('\\', '/');
  }
}
