package dev.rediscover.lessons.update;

import dev.rediscover.lessons.history.CourseHistory;
import dev.rediscover.lessons.history.Tree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// A template copy that an updater of 1.1 to 1.3 has connected to the wrong version of the course.
/// Git then treats the outdated files as the learner's edits, and every later merge keeps them.
///
/// `coursekit/Doctor.java` looks for the same two commit subjects.
///
/// @param connection the commit that recorded the wrong version
/// @param origin the version that was really copied
/// @param merged the latest version that has been merged since
public record WrongBase(String connection, String origin, String merged) {
  public static final String REPAIR_SUBJECT = "Repair an earlier update of the course";

  private static final String CONNECT_SUBJECT = "Connect this repository to the course's history";

  /// The damage, unless there is none or it has been repaired.
  ///
  /// @param merged the latest version of the course that HEAD contains
  public static Optional<WrongBase> find(WorkingCopy clone, String merged) {
    String own = merged + "..HEAD";
    String connection =
        clone.must("rev-list", "-1", "--merges", "--grep=^" + CONNECT_SUBJECT + "$", own);
    if (connection.isEmpty()
        || !clone.must("rev-list", "--grep=^" + REPAIR_SUBJECT + "$", own).isEmpty()) {
      return Optional.empty();
    }
    List<String> origins = new CourseHistory(clone, merged).originsOf(connection + "^1");
    return origins.contains(clone.must("rev-parse", connection + "^2"))
        ? Optional.empty()
        : origins.stream().findFirst().map(origin -> new WrongBase(connection, origin, merged));
  }

  /// Repeats the update from the right version, and commits the resulting files on top of HEAD.
  ///
  /// @param clone a [Worktree], because this resets it
  /// @param newest the latest version of the course
  /// @param subjects the subjects of the updater's own commits
  /// @param merge merges a version of the course into HEAD
  public void repair(
      WorkingCopy clone, String newest, Set<String> subjects, Consumer<String> merge) {
    String head = clone.must("rev-parse", "HEAD");
    Tree damaged = Tree.of(clone, head);
    Tree copied = Tree.of(clone, connection);
    Map<String, String> edits = laterEdits(clone, subjects);
    for (String version : List.of(merged, newest)) {
      // The learner has checked out the course's tools to run this repair.
      Set<String> different = damaged.differences(Tree.of(clone, version));
      edits.keySet().removeIf(path -> path.startsWith("coursekit/") && !different.contains(path));
    }

    clone.must("reset", "--quiet", "--hard", connection + "^1");
    edits.forEach((path, commit) -> {
      if (copied.has(path)) {
        take(clone, damaged.has(path) ? head : commit, path);
      }
    });
    clone.commit("Later work");
    clone.connect(origin);
    merge.accept(merged);
    // A file that arrived after the copy was never outdated.
    edits.keySet().stream()
        .filter(path -> !copied.has(path))
        .forEach(path -> take(clone, head, path));

    clone.must("reset", "--quiet", "--soft", head);
    clone.commit(REPAIR_SUBJECT);
  }

  /// The files that the learner has changed since the connection, each with its last such commit.
  private Map<String, String> laterEdits(WorkingCopy clone, Set<String> subjects) {
    var edits = new HashMap<String, String>();
    for (String entry :
        clone.list(
            "log",
            "-z",
            "--topo-order",
            "--no-merges",
            "--format=%H %s",
            "HEAD",
            "--not",
            connection,
            merged)) {
      String[] commit = entry.split(" ", 2);
      if (!subjects.contains(commit[1])) {
        clone
            .list("diff-tree", "-r", "-z", "--root", "--no-commit-id", "--name-only", commit[0])
            .forEach(path -> edits.putIfAbsent(path, commit[0]));
      }
    }
    return edits;
  }

  /// Stages a file as a commit has it, or removes it if the commit lacks it.
  private static void take(WorkingCopy clone, String commit, String path) {
    String literal = ":(literal)" + path;
    if (clone.list("ls-tree", "-z", commit, "--", literal).isEmpty()) {
      clone.must("rm", "--quiet", "--force", "--ignore-unmatch", "--", literal);
    } else {
      clone.must("checkout", commit, "--", literal);
    }
  }
}
