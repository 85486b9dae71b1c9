package dev.rediscover.tools.update;

import dev.rediscover.tools.history.Tree;
import dev.rediscover.tools.source.SourceMembers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// Commits the learner's sources and edited course files before an update. Any other file may be
/// private, so it stays as it is, even if it is tracked or staged.
public final class LearnerWork {
  /// A pattern for the modules in which a learner writes code.
  public static final String MODULES = "(week\\d\\d-[^/]+|exercises(/project|/system-design)?)";

  static final String SUBJECT = "My work before the update";

  static final String OWN_SOURCES = MODULES + "/src/main/java/.*\\.java";
  static final String GIVEN_SOURCES = MODULES + "/src/given/java/.*\\.java";

  private static final String SERVERS = "exercises/project/servers/";
  private static final String SOURCE_FOLDERS = MODULES + "/src/main/.*|" + SERVERS + ".*";
  private static final String SOURCES =
      MODULES
          + "/src/.*\\.java|"
          + SERVERS
          + "(selected\\.txt|.*/(course\\.conf|go\\.(mod|sum)|Cargo\\.(toml|lock)|package\\.json)"
          + "|.*\\.(go|py|rs|[cm]?js))";

  private static final int LISTED = 10;

  private LearnerWork() {}

  static boolean isInSourceFolder(String path) {
    return path.matches(SOURCE_FOLDERS);
  }

  /// Makes the commit if there is anything to commit, and returns the lines that name its files.
  ///
  /// @param versions the commits whose files count as course files
  public static List<String> commit(WorkingCopy clone, List<String> versions) {
    List<Tree> course = versions.stream().map(version -> Tree.of(clone, version)).toList();
    var work = new TreeSet<String>();
    var others = new TreeSet<String>();
    for (String entry : clone.list("status", "--porcelain", "-z", "--no-renames", "-uall")) {
      String path = entry.substring(3);
      boolean isTracked = !entry.startsWith("??");
      boolean isKnown = isInSourceFolder(path) || course.stream().anyMatch(tree -> tree.has(path));
      (path.matches(SOURCES) || (isTracked && isKnown) ? work : others).add(path);
    }
    work.addAll(untrackedCourseFiles(clone, course));
    others.removeAll(work);
    work.retainAll(clone.commitChanges(SUBJECT, work));
    var lines = new ArrayList<String>();
    if (!work.isEmpty()) {
      lines.add("Your uncommitted work was committed first:");
      lines.addAll(names(clone, work, course));
    }
    lines.addAll(summary("These files were left as they are, and not committed:", others));
    return lines;
  }

  /// The course files that an ignore rule, such as `build/`, has kept out of a copy's first commit.
  /// Apart from sources, a file counts only if Git already has its contents, so none is private.
  private static List<String> untrackedCourseFiles(WorkingCopy clone, List<Tree> course) {
    List<String> paths =
        clone.list("ls-files", "-z", "--others").stream()
            .filter(path -> course.stream().anyMatch(tree -> tree.has(path)))
            .toList();
    List<String> unknown = clone.withUnknownContents(paths);
    return paths.stream().filter(path -> path.matches(SOURCES) || !unknown.contains(path)).toList();
  }

  /// Only counts the unedited course files, which an old clone checks out to get this updater.
  private static List<String> names(WorkingCopy clone, Collection<String> work, List<Tree> course) {
    Tree head = Tree.of(clone, "HEAD");
    var lines = new ArrayList<String>();
    for (String path : work) {
      boolean isTool = path.startsWith("coursekit/") && head.has(path);
      if (!isTool || course.stream().noneMatch(tree -> tree.blob(path).equals(head.blob(path)))) {
        lines.add("  " + path);
      }
    }
    if (lines.size() < work.size()) {
      lines.add("  coursekit/ (" + (work.size() - lines.size()) + " unedited files of the course)");
    }
    return lines;
  }

  /// A heading and the first few paths, or nothing if there are none.
  static List<String> summary(String heading, Collection<String> paths) {
    var lines = new ArrayList<>(paths.stream().limit(LISTED).map(path -> "  " + path).toList());
    if (paths.size() > LISTED) {
      lines.add("  and " + (paths.size() - LISTED) + " more");
    }
    if (!paths.isEmpty()) {
      lines.addFirst(heading);
    }
    return lines;
  }

  static void requireSyntax(String path, String text) {
    if (!SourceMembers.isWhole(text)) {
      throw new UpdateError(
          path + " has a syntax error, so it cannot be merged. Fix it and update again.");
    }
  }
}
