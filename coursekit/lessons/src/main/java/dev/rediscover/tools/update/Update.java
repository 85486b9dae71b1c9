package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/// Takes the newest lessons, tests and solutions, and leaves the learner's code where it is.
///
/// It commits the learner's work, and then makes and verifies a [CourseMerge] in a [Worktree].
///
/// Stands on the JDK alone: an old clone runs this file by itself, from the newer version's sources.
public final class Update {
  /// The subjects that every release has given to its merges.
  private static final String MERGES = "^(" + CourseMerge.SUBJECT + "|Newer lessons and tests)$";

  private final Path root;
  private final Git git;
  private final WorkingCopy clone;
  private final Upstream upstream;
  private final Kept kept;

  Update(Path root, Kept kept) {
    this.root = root;
    this.kept = kept;
    git = new Git(root);
    clone = new WorkingCopy(root);
    upstream = new Upstream(root);
  }

  /// @param arguments the repository, and optionally the URL of the course or [NewUpdater#FINISH]
  public static void main(String[] arguments) {
    try {
      Path root = Path.of(arguments[0]).toAbsolutePath().normalize();
      var update = new Update(root, new Kept(root, LocalDateTime.now(ZoneOffset.UTC)));
      if (arguments.length > 1 && arguments[1].equals(NewUpdater.FINISH)) {
        update.finish().forEach(System.out::println);
        return;
      }
      if (arguments.length > 1 && !arguments[1].isEmpty()) {
        update.upstream.set(arguments[1]);
      }
      System.out.println(String.join(System.lineSeparator(), update.run()));
    } catch (UpdateError | UncheckedIOException e) {
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  /// Completes the last update, and says what was done. A clone updates itself with its old tools,
  /// which do not know what this version has moved or removed.
  public static List<String> finish(Path root) {
    try {
      return new Update(root, new Kept(root, LocalDateTime.now(ZoneOffset.UTC))).finish();
    } catch (UpdateError | UncheckedIOException e) {
      return List.of("The last update could not be finished: " + e.getMessage());
    }
  }

  /// This runs again whenever the tools are rebuilt, so each step must be idempotent.
  private List<String> finish() {
    Git.Answer last = git.run("rev-list", "-1", "--merges", "-E", "--grep=" + MERGES, "HEAD");
    String merge = last.text().strip();
    if (!last.isGood() || !clone.isClone() || clone.isMerging() || clone.isDetached()) {
      return List.of();
    }
    var all = new ArrayList<String>(merge.isEmpty() ? List.of() : repair(merge));
    var moved = new UpdateReport(kept);
    if (new GivenCopies(root, moved).move(merge.isEmpty() ? "HEAD" : merge + "^2")) {
      all.add("Your copies in src/main/java were merged into these given files, and committed:");
      all.addAll(moved.lines());
    }
    if (!all.isEmpty()) {
      all.addAll(UpdateReport.compileErrors(root));
    }
    var generated = new UpdateReport(kept);
    if (new GivenCopies(root, generated).keepGeneratedFiles()) {
      all.add("You edited these generated files. Make the changes in src/given/java instead:");
      all.addAll(generated.lines());
    }
    return all;
  }

  private List<String> repair(String merge) {
    var all = new ArrayList<String>();
    var retired = new RetiredWork(root, merge);
    if (retired.setAside()) {
      all.addAll(RetiredWork.note());
    }
    var report = new UpdateReport(kept);
    if (new DroppedWork(root, report).restore(merge, retired.paths())) {
      all.add("Restored and committed the changes of yours that the last update had dropped:");
      all.addAll(report.lines());
    }
    return all;
  }

  /// Does it, and says what was done.
  List<String> run() {
    clone.requireClone();
    if (clone.isMerging()) {
      throw new UpdateError(
          "A merge is in progress. Resolve its conflicts and commit, then update.");
    }
    if (clone.isDetached()) {
      throw new UpdateError(
          "HEAD is detached, so new commits could be lost.\n"
              + "Create a branch, then update: git switch -c my-work");
    }
    String newest = upstream.fetch();
    String current = upstream.currentVersion(newest);
    var all = new ArrayList<>(finish());
    if (!clone.isKnown(newest)) {
      update(current, newest, all);
      return all;
    }
    if (upstream.isSet()) {
      all.add("You have the latest version.");
    } else {
      all.add("You have the latest version from " + newest + ".");
      all.add("If that is your own fork, give the course's URL once: ./course update URL");
    }
    return all;
  }

  /// @param all the report so far, which this continues even if it fails
  private void update(String current, String newest, List<String> all) {
    all.addAll(LearnerWork.commit(clone, List.of(current, newest)));
    String before = clone.must("rev-parse", "--short", "HEAD");
    try (var worktree = new Worktree(root)) {
      var report = new ArrayList<>(new Update(worktree.folder(), kept).prepare(current, newest));
      List<String> errors = UpdateReport.compileErrors(worktree.folder());
      worktree.apply();
      String merged = clone.must("rev-parse", "HEAD");
      report.addAll(NewUpdater.hasChanged(clone, before) ? NewUpdater.finish(root) : finish());
      // A last step that has repaired a file reports the errors that remain.
      if (clone.must("rev-parse", "HEAD").equals(merged)) {
        report.addAll(errors);
      }
      all.add("Updated to the version of " + clone.must("log", "-1", "--format=%cs", newest) + ".");
      all.addAll(report);
    } catch (UpdateError | UncheckedIOException e) {
      all.add(e.getMessage());
      all.add(rollBack(before));
      throw new UpdateError(String.join("\n", all));
    }
    all.addAll(UpdateCheck.remainingEdits(clone, newest));
    all.add("To undo the update: git reset --keep " + before);
  }

  /// Unlike `--hard`, `--keep` leaves the files that were not committed as they are.
  private String rollBack(String before) {
    boolean isUnchanged = clone.must("rev-list", before + "..HEAD").isEmpty();
    return isUnchanged || git.run("reset", "--quiet", "--keep", before).isGood()
        ? "The update was rolled back, so your files are unchanged."
        : "The update is incomplete. To undo it: git reset --keep " + before;
  }

  /// Makes all commits of the update in a worktree, and says what was done.
  private List<String> prepare(String current, String newest) {
    var report = new UpdateReport(kept);
    if (!clone.isKnown(current)) {
      clone.connect(current);
    }
    new CourseMerge(root, report).mergeAndVerify(newest);
    return report.lines();
  }
}
