package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.joining;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.submission.ReleasedFilesList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Reads and records what each release offers. A file such as `api-v1.1.0.txt` holds the lines that
/// its release added to the previous one, and after `- ` those that it dropped. A release that
/// changed nothing has no file.
final class ReleaseLists {
  private static final String VERSION = CheckHistory.COURSE.current();
  private static final String DROPPED = "- ";

  private ReleaseLists() {}

  /// Records this version for `distribution/release/begin-cycle`, which deletes its files first.
  public static void main(String[] args) throws IOException {
    Path root = Repository.root();
    SourceTree tree = SourceTree.of(root);
    Set<String> released = read(root, "api").lastEntry().getValue();
    write(root, "api", api(tree, released));
    write(root, "test-helpers", ApiSignatures.of(PublicClasses.ofTestHelpers(root)));
    write(root, "main-classes", MainClasses.offered(tree));
    Set<String> options = new TreeSet<>(MavenOptions.offered(tree));
    options.retainAll(MavenOptions.declared(tree));
    write(root, "maven-options", options);
    write(root, "maven-commands", MavenOptions.commands(tree));
    try (CommandLines programs = new CommandLines(root)) {
      write(root, "flags", programs.offered());
    }
    // A class that names the current release gets a new report's points, and must keep them.
    String header = "# The exercises, points and core path of a new report of release " + VERSION;
    String points = PointLists.text(PointLists.forGrading(root), ClassReleases.of(_ -> VERSION));
    Texts.write(
        root.resolve("coursekit/points/" + VERSION + ".txt"),
        header + ". Do not edit.\n" + points.replaceAll("#.*\n", ""));
    ReleasedFilesList.add(root, root);
    System.out.println("Recorded " + VERSION + ": API lists, points and files");
  }

  /// The API to record after a release that had the `released` lines.
  static Set<String> api(SourceTree tree, Set<String> released) throws IOException {
    Set<String> current = ApiSignatures.of(PublicClasses.ofLibraries(tree.root()));
    return OfferedTools.recorded(current, OfferedTools.named(tree), released);
  }

  /// The complete list of each release that has a file for it, oldest first.
  static SequencedMap<String, Set<String>> read(Path root, String list) {
    SequencedMap<String, Set<String>> releases = new LinkedHashMap<>();
    Set<String> lines = new TreeSet<>();
    for (CheckHistory.Release release : CheckHistory.COURSE.releases()) {
      Path file = file(root, list, release.version());
      if (Files.exists(file)) {
        for (String line : Texts.read(file).lines().toList()) {
          if (line.startsWith(DROPPED)) {
            lines.remove(line.substring(DROPPED.length()));
          } else {
            lines.add(line);
          }
        }
        releases.put(release.version(), Set.copyOf(lines));
      }
    }
    return releases;
  }

  private static void write(Path root, String list, Collection<String> lines) {
    Set<String> before = read(root, list).lastEntry().getValue();
    Stream<String> added = lines.stream().filter(line -> !before.contains(line));
    Stream<String> dropped =
        before.stream().filter(line -> !lines.contains(line)).map(line -> DROPPED + line);
    String changes = Stream.concat(added, dropped).distinct().sorted().collect(joining("\n"));
    if (!changes.isEmpty()) {
      Texts.write(file(root, list, VERSION), changes + "\n");
    }
  }

  private static Path file(Path root, String list, String release) {
    return root.resolve("coursekit/workshop/src/test/resources/compatibility")
        .resolve(list + "-v" + release + ".txt");
  }
}
