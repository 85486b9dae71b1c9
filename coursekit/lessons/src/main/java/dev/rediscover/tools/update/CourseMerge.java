package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Merges a version of the course, and resolves every conflict. In the learner's sources their
/// code wins, method by method. In every other file the course wins, and their version is [Kept].
final class CourseMerge {
  static final String SUBJECT = "Update the course";

  private static final String TESTS = LearnerWork.MODULES + "/src/test/.*";

  /// Files in which a learner adds lines of their own.
  private static final String NOTES = "\\.mvn/maven\\.config|\\.gitignore|vibing-history/.*";

  private final Git git;
  private final WorkingCopy clone;
  private final UpdateReport report;
  private final DroppedWork dropped;

  CourseMerge(Path root, UpdateReport report) {
    this.report = report;
    dropped = new DroppedWork(root, report);
    git = new Git(root);
    clone = new WorkingCopy(root);
  }

  void mergeAndVerify(String course) {
    String learner = clone.must("rev-parse", "HEAD");
    merge(course);
    dropped.restore(clone.must("rev-parse", "HEAD"), Set.of());
    UpdateCheck.verify(clone, learner, course);
  }

  private void merge(String newest) {
    List<MovedSource> moved = MovedSource.between(git, "HEAD", newest);
    // The learner's own files stay in their folder, even if all of the course's have left it.
    String stay = "merge.directoryRenames=false";
    Git.Answer merged =
        git.run(clone.identified("-c", stay, "merge", "--quiet", "--no-commit", "--no-ff", newest));
    String open = clone.must("diff", "--name-only", "--diff-filter=U");
    if (!merged.isGood() && open.isEmpty()) {
      throw new UpdateError("git could not merge the latest version:\n" + merged.text().strip());
    }
    for (String path : open.lines().toList()) {
      String old = MovedSource.copy(path);
      if (moved.stream().anyMatch(file -> !file.isOwn() && file.path().equals(old))) {
        report.keep(old, clone.show("HEAD:" + old));
        clone.must("rm", "--quiet", "--force", "--", path);
        clone.must("checkout", newest, "--", MovedSource.given(old));
      } else {
        settle(path, newest);
      }
    }
    moved.forEach(file -> dropped.carry(file, "HEAD", newest));
    restoreTests(newest);
    clone.commit(SUBJECT);
  }

  /// Restores each test that the learner has changed or deleted, even without a conflict.
  private void restoreTests(String newest) {
    String[] changed = {
      "diff", "--cached", "--name-only", "--no-renames", "--diff-filter=MD", newest
    };
    for (String path : clone.must(changed).lines().filter(path -> path.matches(TESTS)).toList()) {
      Git.Answer mine = git.run("show", "HEAD:" + path);
      if (mine.isGood()) {
        report.keep(path, mine.text());
      }
      clone.must("checkout", newest, "--", path);
      report.add("  " + path + " was restored to the course's version.");
    }
  }

  /// Resolves the conflict in one file, whose three versions are in the index.
  private void settle(String path, String course) {
    String base = clone.find(":1:" + path).orElse(null);
    String mine = clone.find(":2:" + path).orElse(null);
    String theirs = clone.find(":3:" + path).orElse(null);
    if (theirs == null || mine == null) {
      if (mine != null) {
        report.keep(path, mine);
        report.removed(path);
      }
      if (theirs != null) {
        // Where both renamed a file, git has left conflict markers in it.
        clone.must("checkout", "--theirs", "--", path);
        clone.stage(path);
      } else {
        clone.must("rm", "--", path);
      }
      return;
    }
    if (path.matches(NOTES)) {
      clone.write(path, withOwnLines(base == null ? "" : base, mine, theirs));
    } else if (path.matches(LearnerWork.GIVEN_SOURCES) && base != null) {
      report.keep(path, mine);
      dropped.mergeGiven(path, base, mine, theirs);
    } else if (path.matches(LearnerWork.OWN_SOURCES) && base != null) {
      LearnerWork.requireSyntax(path, mine);
      SourceMerge merge = SourceMerge.of(base, mine, theirs);
      clone.write(path, merge.text());
      report.add("  " + path + " was updated and keeps your code.");
      report.merged(merge, path, course);
      report.keep(path, mine);
    } else {
      report.add("  " + path + " was restored to the course's version.");
      report.keep(path, mine);
      // Git writes the file, because it may be binary.
      clone.must("checkout", "--theirs", "--", path);
    }
    clone.stage(path);
  }

  private static String withOwnLines(String base, String mine, String theirs) {
    List<String> known = new ArrayList<>(base.lines().toList());
    known.addAll(theirs.lines().toList());
    String own = String.join("\n", mine.lines().filter(line -> !known.contains(line)).toList());
    String all = theirs.endsWith("\n") ? theirs : theirs + "\n";
    return own.isEmpty() ? all : all + own + "\n";
  }
}
