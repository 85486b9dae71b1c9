package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.joining;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Reads and records what each release offers. A file such as `api-v1.1.0.txt` holds the lines that
/// its release added to the previous one, and after `- ` those that it dropped.
final class ReleaseLists {
  private static final List<String> RELEASES =
      List.of("v1", "v1.1.0", "v1.2.0", "v1.3.0", "v1.4.0", "v1.5.0", "v1.6.0");
  private static final String DROPPED = "- ";

  private ReleaseLists() {}

  /// Records the last of [#RELEASES] from the checkout, in which the tests must be compiled.
  public static void main(String[] args) throws IOException {
    Path root = Repository.root();
    SourceTree tree = SourceTree.of(root);
    Set<String> released = read(root, "api").get(RELEASES.get(RELEASES.size() - 2));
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
    for (String release : RELEASES) {
      Path file = file(root, list, release);
      if (Files.exists(file)) {
        for (String line : Texts.read(file).lines().toList()) {
          if (line.startsWith(DROPPED)) {
            lines.remove(line.substring(DROPPED.length()));
          } else {
            lines.add(line);
          }
        }
        releases.put(release, Set.copyOf(lines));
      }
    }
    return releases;
  }

  private static void write(Path root, String list, Collection<String> lines) throws IOException {
    Path file = file(root, list, RELEASES.getLast());
    Files.deleteIfExists(file);
    var earlier = read(root, list);
    Set<String> before = earlier.isEmpty() ? Set.of() : earlier.lastEntry().getValue();
    Stream<String> added = lines.stream().filter(line -> !before.contains(line));
    Stream<String> dropped =
        before.stream().filter(line -> !lines.contains(line)).map(line -> DROPPED + line);
    Stream<String> changes = Stream.concat(added, dropped).distinct().sorted();
    Texts.write(file, changes.map(line -> line + "\n").collect(joining()));
  }

  private static Path file(Path root, String list, String release) {
    return root.resolve("coursekit/workshop/src/test/resources/compatibility")
        .resolve(list + "-" + release + ".txt");
  }
}
