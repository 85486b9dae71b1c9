package dev.rediscover.workshop.submission;

import dev.rediscover.lessons.TextDecoder;
import dev.rediscover.lessons.source.Graft;
import dev.rediscover.workshop.course.GitObjects;
import dev.rediscover.workshop.course.GitObjects.Unreadable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// What the merge of an unfinished update took from the student's sources, by their path under the
/// source root.
///
/// @param root the module's `src/main/java/` in the repository
@NullMarked
record UpdateMerge(GitObjects git, String commit, String root) {
  /// The subjects that released updaters write, as patterns without spaces.
  private static final String MERGED = "^(Update.the.course|Newer.lessons.and.tests)$";

  private static final String FINISHED = "^Restore.my.changes.after.the.update$";

  /// The clone's last update, unless a later command has finished it.
  static Optional<UpdateMerge> find(GitObjects git, String root) throws IOException, Unreadable {
    String merge = git.ask("rev-list -1 --merges -E --grep=" + MERGED + " HEAD --").strip();
    return merge.isEmpty()
            || !git.ask("rev-list --grep=" + FINISHED + " " + merge + "..HEAD --").isEmpty()
        ? Optional.empty()
        : Optional.of(new UpdateMerge(git, merge, root));
  }

  /// The files that the student had created or edited, and that the merge removed from the root.
  Map<String, String> removed() throws IOException, Unreadable {
    Set<String> edited = paths("diff " + commit + "^2..." + commit + "^1");
    var texts = new TreeMap<String, String>();
    for (String path : changed("--diff-filter=D")) {
      if (edited.contains(path)) {
        texts.put(path, text(commit + "^1", path));
      }
    }
    return texts;
  }

  /// Those of the current texts that the merge left without a JDK import, with the import restored.
  Map<String, String> withImports(Map<String, String> current) throws IOException, Unreadable {
    var texts = new TreeMap<String, String>();
    for (String path : changed("--diff-filter=M -G^import.java")) {
      String merged = text(commit, path);
      if (merged.equals(current.get(path))) {
        List<String> imports =
            text(commit + "^1", path)
                .lines()
                .filter(line -> line.startsWith("import java"))
                .toList();
        texts.put(path, Graft.of(merged, String.join("\n", imports), List.of()));
        texts.remove(path, merged);
      }
    }
    return texts;
  }

  private Set<String> changed(String filter) throws IOException, Unreadable {
    return paths("diff-tree -r " + filter + " " + commit + "^1 " + commit);
  }

  private Set<String> paths(String command) throws IOException, Unreadable {
    return git.ask(command + " --name-only --no-renames -- " + root)
        .lines()
        .filter(path -> path.startsWith(root) && path.matches("\\S+\\.java"))
        .map(path -> path.substring(root.length()))
        .collect(Collectors.toSet());
  }

  private String text(String version, String path) throws IOException, Unreadable {
    return TextDecoder.decode(git.run("cat-file blob " + version + ":" + root + path));
  }
}
