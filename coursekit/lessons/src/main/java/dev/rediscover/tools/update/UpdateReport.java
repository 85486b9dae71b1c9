package dev.rediscover.tools.update;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// What an update tells the learner about their files.
final class UpdateReport {
  private static final String REMOVED = " is no longer part of the course.";

  /// The Raft classes that week 7 and the project share. A copy in the project replaces one.
  private static final String SHARED = "coursekit/raft/src/main/java/";

  private static final String PROJECT = "exercises/project/src/main/java/";

  private final Kept kept;
  private final List<String> lines = new ArrayList<>();
  private boolean hasKept;

  UpdateReport(Kept kept) {
    this.kept = kept;
  }

  List<String> lines() {
    var all = new ArrayList<>(lines);
    if (hasKept) {
      all.add("Your previous versions are saved in " + kept.name() + ".");
    }
    return all;
  }

  void add(String line) {
    lines.add(line);
  }

  void removed(String path) {
    lines.add("  " + path + REMOVED);
  }

  /// Withdraws the note that a file was removed.
  void restored(String path) {
    lines.remove("  " + path + REMOVED);
  }

  /// Saves the learner's version of a file that the update replaces.
  void keep(String path, String text) {
    keep(path, text.getBytes(StandardCharsets.UTF_8));
  }

  void keep(String path, byte[] content) {
    kept.keep(Path.of(path), content);
    hasKept = true;
  }

  void merged(SourceMerge merge, String path, String course) {
    for (String member : merge.merged()) {
      lines.add("    " + member + " received new given lines.");
    }
    for (String member : merge.left()) {
      lines.add("    ! " + member + " has a new signature: move your code into the new method.");
    }
    for (String member : merge.conflicts()) {
      lines.add("    ! " + member + " was changed by both you and the course. Yours is kept.");
    }
    if (!merge.conflicts().isEmpty()) {
      lines.add("      See the course's version with: git show " + course + ":" + path);
    }
  }

  /// Names the members that do not compile, usually because they call code that has changed.
  static List<String> compileErrors(Path root) {
    var clone = new WorkingCopy(root);
    var sources = new TreeMap<String, String>();
    for (String path :
        clone.must("ls-files", "--", "week*.java", "exercises/*.java").lines().toList()) {
      boolean isSource =
          path.matches(LearnerWork.OWN_SOURCES) || path.matches(LearnerWork.GIVEN_SOURCES);
      if (isSource && clone.has(path)) {
        sources.put(path, clone.read(path));
      }
    }
    for (String path : clone.list("ls-files", "-z", "--", SHARED + "*.java")) {
      sources.computeIfAbsent(path.replace(SHARED, PROJECT), _ -> clone.read(path));
    }
    return BrokenMembers.in(sources).stream()
        .map(member -> "  ! " + member + " does not compile with this version.")
        .toList();
  }
}
