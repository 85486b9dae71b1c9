package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A file of the learner's that a merge can drop when the course moves files from `src/main/java`
/// to `src/given/java`. Git misses the move of a file that the course has also rewritten, and it
/// moves the learner's own files along with a package that has no file left.
///
/// @param path its path in the learner's version
/// @param base the last commit that the learner's version shares with the course's
/// @param isOwn whether the learner created the file, instead of editing one of the course's
public record MovedSource(String path, String base, boolean isOwn) {
  private static final String MAIN = "/src/main/java/";
  private static final String GIVEN = "/src/given/java/";

  /// The files that are at risk in a merge of two commits.
  public static List<MovedSource> between(Git git, String learner, String course) {
    String base = git.run("merge-base", learner, course).text().strip();
    Set<String> added = Set.copyOf(changed(git, "A", base, course).toList());
    List<String> moved =
        changed(git, "D", base, course).filter(path -> added.contains(given(path))).toList();
    if (moved.isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            changed(git, "M", base, learner)
                .filter(moved::contains)
                .map(path -> new MovedSource(path, base, false)),
            changed(git, "A", base, learner).map(path -> new MovedSource(path, base, true)))
        .toList();
  }

  /// The path in `src/given/java` that corresponds to one in `src/main/java`.
  public static String given(String path) {
    return path.replace(MAIN, GIVEN);
  }

  /// The path in `src/main/java` that corresponds to one in `src/given/java`.
  public static String copy(String path) {
    return path.replace(GIVEN, MAIN);
  }

  static Stream<String> changed(Git git, String how, String from, String to) {
    Git.Answer paths =
        git.run("diff", "-z", "--name-only", "--no-renames", "--diff-filter=" + how, from, to);
    return paths.isGood() && !paths.text().isEmpty()
        ? Stream.of(paths.text().split("\0"))
        : Stream.empty();
  }
}
