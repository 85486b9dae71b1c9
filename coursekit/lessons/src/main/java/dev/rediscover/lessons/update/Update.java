package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.desk.SourceMerge;
import dev.rediscover.lessons.source.Graft;
import dev.rediscover.lessons.source.SourceMembers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Takes the newest lessons, tests and solutions, and leaves the learner's code where it is: `mvn -Dupdate`.
///
/// It is a merge, with an answer to each conflict: in the learner's sources what they wrote wins, method by
/// method; in every other file the course does, and what was there is in [Kept]. Work that was not committed
/// is committed before. The merge is made and verified in a [Worktree].
///
/// Stands on the JDK alone: an old clone runs this file by itself, from the newer version's sources.
public final class Update {
  private static final String MODULES = LearnerWork.MODULES;

  private static final String OWN_SOURCES = MODULES + "/src/main/java/.*\\.java";

  private static final String GIVEN_SOURCES = MODULES + "/src/given/java/.*\\.java";

  private static final String TESTS = MODULES + "/src/test/.*";

  /// Files in which a learner adds lines of their own.
  private static final String NOTES = "\\.mvn/maven\\.config|\\.gitignore|vibing-history/.*";

  private static final String MERGE_SUBJECT = "Update the course";
  private static final String REPAIR_SUBJECT = "Restore given lines of the course";

  /// The subject of the first release's merges, which dropped new given lines from solved methods.
  private static final String LOSSY_SUBJECT = "Newer lessons and tests";

  private static final String FINISH_SUBJECT = "Restore my changes after the update";

  /// The subjects of the commits in which an update changes sources. They hold no new work.
  public static final Set<String> SUBJECTS =
      Set.of(
          MERGE_SUBJECT, REPAIR_SUBJECT, LOSSY_SUBJECT, FINISH_SUBJECT, WrongBase.REPAIR_SUBJECT);

  private static final String REMOVED = " is no longer part of the course.";

  private static final String JDK_IMPORT = "import java.";

  private final Path root;
  private final Git git;
  private final WorkingCopy clone;
  private final Upstream upstream;
  private final Kept kept;
  private final List<String> lines = new ArrayList<>();
  private boolean hasKept;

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
        update.finishAndExplain().forEach(System.out::println);
        return;
      }
      // Maven passes "true" for -Dupdate without a value.
      if (arguments.length > 1 && !arguments[1].matches("true|")) {
        update.upstream.set(arguments[1]);
      }
      System.out.println(String.join(System.lineSeparator(), update.run()));
    } catch (UpdateError | UncheckedIOException e) {
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  /// Restores the changes that the last update dropped, and says what was done. A clone updates
  /// itself with its old tools, and those of 1.2 and earlier do not know `src/given`.
  public static List<String> finish(Path root) {
    try {
      return new Update(root, new Kept(root, LocalDateTime.now(ZoneOffset.UTC))).finishAndExplain();
    } catch (UpdateError | UncheckedIOException e) {
      return List.of("The last update could not be finished: " + e.getMessage());
    }
  }

  private List<String> finishAndExplain() {
    var all = new ArrayList<>(NewlyGiven.note(git));
    all.addAll(finish());
    return all;
  }

  private List<String> finish() {
    String subjects = "--grep=^(" + MERGE_SUBJECT + "|" + LOSSY_SUBJECT + ")$";
    Git.Answer last = git.run("rev-list", "-1", "--merges", "-E", subjects, "HEAD");
    String merge = last.text().strip();
    if (!last.isGood()
        || merge.isEmpty()
        || !clone.isClone()
        || clone.isMerging()
        || clone.isDetached()) {
      return List.of();
    }
    String finished = "--grep=^(" + FINISH_SUBJECT + "|" + WrongBase.REPAIR_SUBJECT + ")$";
    if (!clone.must("rev-list", "-E", finished, merge + "..HEAD").isEmpty()) {
      return List.of();
    }
    var all = new ArrayList<String>();
    if (restoreDroppedWork(merge)) {
      reportCompileErrors();
      all.add("Restored and committed the changes of yours that the last update had dropped:");
      all.addAll(lines);
    }
    lines.clear();
    return all;
  }

  /// Commits the learner's changes that a merge has dropped, and returns whether there were any.
  private boolean restoreDroppedWork(String merge) {
    var retired = new RetiredWork(root, merge);
    var restored =
        new ArrayList<>(
            retired.restore(
                path -> clone.isUntouchedSince(merge, path),
                edit -> SourceMerge.of(edit.base(), edit.mine(), edit.retired()).text(),
                this::keep));
    for (MovedSource file : MovedSource.between(git, merge + "^1", merge + "^2")) {
      String given = MovedSource.given(file.path());
      if (!retired.covers(file.path())
          && clone.isUntouchedSince(merge, file.path())
          && clone.isUntouchedSince(merge, given)) {
        carry(file, merge + "^1", merge + "^2").ifPresent(restored::add);
      }
    }
    for (String path : clone.modified(merge + "^1", merge)) {
      if (path.matches(OWN_SOURCES) && restoreHelpers(path, merge)) {
        restored.add(path);
      }
    }
    for (String path : withChangedImports(merge + "^1", merge)) {
      if (clone.isUntouchedSince(merge, path) && restoreImports(path, merge + "^1")) {
        restored.add(path);
      }
    }
    if (!restored.isEmpty()) {
      clone.commit(FINISH_SUBJECT, restored.toArray(String[]::new));
      restored.forEach(path -> lines.remove("  " + path + REMOVED));
      lines.addAll(retired.report());
    }
    return !restored.isEmpty();
  }

  /// The learner's files whose JDK imports differ between two arguments of `git diff`.
  private List<String> withChangedImports(String from, String to) {
    String imports = "-G^" + JDK_IMPORT;
    return clone
        .must("diff", "--name-only", "--no-renames", "--diff-filter=M", imports, from, to)
        .lines()
        .filter(path -> path.matches(OWN_SOURCES))
        .toList();
  }

  /// Git sees no conflict when the course removes an import that the learner's code still uses.
  private boolean restoreImports(String path, String learner) {
    List<String> imports =
        show(learner + ":" + path).lines().filter(line -> line.startsWith(JDK_IMPORT)).toList();
    String merged = read(path);
    String text = Graft.of(merged, String.join("\n", imports), List.of());
    if (text.equals(merged)) {
      return false;
    }
    clone.write(path, text);
    clone.stage(path);
    lines.add("  " + path + " keeps the imports that your code uses.");
    return true;
  }

  private boolean restoreHelpers(String path, String merge) {
    String base = read(MovedSource.given(path).replace(".java", "Base.java"));
    if (base == null || !clone.isUntouchedSince(merge, path)) {
      return false;
    }
    String merged = read(path);
    String text = MovedHelpers.restore(merged, show(merge + "^1:" + path), base);
    if (text.equals(merged)) {
      return false;
    }
    clone.write(path, text);
    clone.stage(path);
    lines.add("  " + path + " keeps the private methods that your code calls.");
    return true;
  }

  /// Stages the learner's changes to a file if the merge has dropped them.
  ///
  /// @return the path that was written
  private Optional<String> carry(MovedSource file, String learner, String course) {
    String path = file.path();
    String given = MovedSource.given(path);
    String theirs = show(course + ":" + given);
    if (Files.exists(root.resolve(path))
        || !Objects.equals(read(given), theirs)
        || (file.isOwn() && theirs != null)) {
      return Optional.empty();
    }
    String base = show(file.base() + ":" + path);
    String mine = show(learner + ":" + path);
    if (file.isOwn() || SourceMerge.isSolved(base, mine)) {
      clone.must("checkout", learner, "--", path);
      lines.add("  " + path + " stays as you wrote it.");
      return Optional.of(path);
    }
    return mergeGiven(given, base, mine, theirs) ? Optional.of(given) : Optional.empty();
  }

  /// Stages the merge of a given file, and returns whether it has any of the learner's changes.
  private boolean mergeGiven(String path, String base, String mine, String theirs) {
    String text = theirs;
    if (SourceMembers.isWhole(mine)) {
      SourceMerge merge = SourceMerge.ofGivenFile(base, mine, theirs);
      text = merge.text();
      lines.add(
          merge.conflicts().isEmpty()
              ? "  " + path + " was updated and keeps your code."
              : "  " + path + " was updated and keeps only the members that you added.");
      for (String member : merge.conflicts()) {
        lines.add(
            "    ! " + member + " was changed by both you and the course. Yours is in kept/.");
      }
    } else {
      lines.add("  ! " + path + " had a syntax error and was replaced. Yours is in kept/.");
    }
    clone.write(path, text);
    clone.stage(path);
    return !text.equals(theirs);
  }

  /// Does it, and says what was done.
  List<String> run() {
    clone.requireClone();
    if (clone.isMerging()) {
      throw new UpdateError("A merge is in progress. Finish it, or run: git merge --abort");
    }
    if (clone.isDetached()) {
      throw new UpdateError(
          "HEAD is detached, so new commits could be lost.\n"
              + "Create a branch, then update: git switch -c my-work");
    }
    String newest = upstream.fetch();
    String current = upstream.currentVersion(newest);
    Optional<WrongBase> damage = WrongBase.find(clone, current);
    var all = new ArrayList<String>(damage.isEmpty() ? finish() : List.of());
    all.addAll(update(current, newest, damage));
    return all;
  }

  private List<String> update(String current, String newest, Optional<WrongBase> damage) {
    if (clone.isKnown(newest) && damage.isEmpty() && repairs().isEmpty()) {
      return upstream.isSet()
          ? List.of("You have the latest version.")
          : List.of(
              "You have the latest version from " + newest + ".",
              "If that is your own fork, give the course's URL once: ./course update URL");
    }
    String origin = damage.map(WrongBase::origin).orElse(current);
    var all = new ArrayList<>(LearnerWork.commit(clone, List.of(origin, current, newest)));
    String before = clone.must("rev-parse", "--short", "HEAD");
    try (var worktree = new Worktree(root)) {
      var report =
          new ArrayList<>(new Update(worktree.folder(), kept).prepare(current, newest, damage));
      worktree.apply();
      report.addAll(NewUpdater.finish(root, before));
      all.add("Updated to the version of " + clone.must("log", "-1", "--format=%cs", newest) + ".");
      all.addAll(report);
    } catch (UpdateError | UncheckedIOException e) {
      all.add(e.getMessage());
      all.add(rollBack(before));
      throw new UpdateError(String.join("\n", all));
    }
    all.addAll(UpdateCheck.remainingEdits(clone, newest));
    all.add("To undo the update: git reset --keep " + before);
    return all;
  }

  /// Unlike `--hard`, `--keep` leaves the files that were not committed as they are.
  private String rollBack(String before) {
    boolean isUnchanged = clone.must("rev-list", before + "..HEAD").isEmpty();
    return isUnchanged || git.run("reset", "--quiet", "--keep", before).isGood()
        ? "The update was rolled back, so your files are unchanged."
        : "The update is incomplete. To undo it: git reset --keep " + before;
  }

  /// Makes all commits of the update in a worktree, and says what was done.
  private List<String> prepare(String current, String newest, Optional<WrongBase> damage) {
    if (damage.isPresent()) {
      lines.add("Repaired the files that an earlier update had left outdated.");
      damage.get().repair(clone, newest, SUBJECTS, this::mergeAndVerify);
    }
    repair(repairs(), newest);
    if (!clone.isKnown(current)) {
      clone.connect(current);
    }
    mergeAndVerify(newest);
    reportCompileErrors();
    if (hasKept) {
      lines.add("Your previous versions are saved in " + kept.name() + ".");
    }
    return lines;
  }

  private void mergeAndVerify(String course) {
    if (!clone.isKnown(course)) {
      String learner = clone.must("rev-parse", "HEAD");
      merge(course);
      restoreDroppedWork(clone.must("rev-parse", "HEAD"));
      UpdateCheck.verify(clone, learner, course);
    }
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
      String old = MovedSource.replacement(path);
      if (moved.stream().anyMatch(file -> !file.isOwn() && file.path().equals(old))) {
        keep(old, show("HEAD:" + old));
        clone.must("rm", "--quiet", "--force", "--", path);
        clone.must("checkout", newest, "--", MovedSource.given(old));
      } else {
        settle(path, newest);
      }
    }
    moved.stream()
        .filter(file -> !RetiredWork.isRetired(git, newest, file.path()))
        .forEach(file -> carry(file, "HEAD", newest));
    withChangedImports("--cached", "HEAD").forEach(path -> restoreImports(path, "HEAD"));
    reportReplacements(newest);
    restoreTests(newest);
    clone.commit(MERGE_SUBJECT);
  }

  /// Names the learner's files that hide a given file which this update has changed.
  private void reportReplacements(String newest) {
    String base = clone.must("merge-base", "HEAD", newest);
    for (String path : clone.modified(base, newest)) {
      String own = MovedSource.replacement(path);
      if (isReplaced(path)
          && !RetiredWork.isSolution(git, newest, own, read(own), show(base + ":" + path))) {
        lines.add("  ! " + own + " replaces a given file that the course has changed.");
      }
    }
  }

  private boolean isReplaced(String path) {
    return path.matches(GIVEN_SOURCES) && Files.exists(root.resolve(MovedSource.replacement(path)));
  }

  /// The learner's files, by path, that lack given lines because of a merge by the first release.
  private Map<String, SourceMerge> repairs() {
    var repairs = new TreeMap<String, SourceMerge>();
    List<String> history = clone.must("log", "--first-parent", "--format=%H %s").lines().toList();
    List<String> lossy =
        history.stream()
            .takeWhile(line -> !line.endsWith(MERGE_SUBJECT) && !line.endsWith(REPAIR_SUBJECT))
            .filter(line -> line.endsWith(" " + LOSSY_SUBJECT))
            .map(line -> line.substring(0, line.indexOf(' ')))
            .toList();
    for (String merge : lossy.reversed()) {
      Git.Answer common = git.run("merge-base", merge + "^1", merge + "^2");
      if (!common.isGood()) {
        continue;
      }
      String base = common.text().strip();
      List<String> byCourse = clone.modified(base, merge + "^2");
      for (String path : clone.modified(base, merge + "^1")) {
        String mine = repairs.containsKey(path) ? repairs.get(path).text() : read(path);
        if (path.matches(OWN_SOURCES) && byCourse.contains(path) && mine != null) {
          SourceMerge repair =
              SourceMerge.givenLines(show(base + ":" + path), mine, show(merge + "^2:" + path));
          if (!repair.merged().isEmpty() || !repair.conflicts().isEmpty()) {
            repairs.merge(path, repair, SourceMerge::followedBy);
          }
        }
      }
    }
    return repairs;
  }

  private void repair(Map<String, SourceMerge> repairs, String course) {
    repairs.forEach((path, repair) -> {
      requireSyntax(path, read(path));
      lines.add("  " + path + " lacked given lines after an earlier update.");
      report(repair, path, course);
      clone.write(path, repair.text());
      clone.stage(path);
    });
    if (!repairs.isEmpty()) {
      clone.commit(REPAIR_SUBJECT);
    }
  }

  private void report(SourceMerge merge, String path, String course) {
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
  private void reportCompileErrors() {
    var sources = new TreeMap<String, String>();
    for (String path :
        clone.must("ls-files", "--", "week*.java", "exercises/*.java").lines().toList()) {
      boolean isSource = path.matches(OWN_SOURCES) || path.matches(GIVEN_SOURCES);
      String text = isSource && !isReplaced(path) ? read(path) : null;
      if (text != null) {
        sources.put(path, text);
      }
    }
    RetiredWork.addClasses(git, this::read, sources);
    BrokenMembers.in(sources)
        .forEach(member -> lines.add("  ! " + member + " does not compile with this version."));
  }

  private static void requireSyntax(String path, String text) {
    if (!SourceMembers.isWhole(text)) {
      throw new UpdateError(
          path + " has a syntax error, so it cannot be merged. Fix it and update again.");
    }
  }

  /// A test that the learner changed or deleted is the course's again, also where git saw no conflict.
  private void restoreTests(String newest) {
    String[] changed = {
      "diff", "--cached", "--name-only", "--no-renames", "--diff-filter=MD", newest
    };
    for (String path : clone.must(changed).lines().filter(path -> path.matches(TESTS)).toList()) {
      Git.Answer mine = git.run("show", "HEAD:" + path);
      if (mine.isGood()) {
        keep(path, mine.text());
      }
      clone.must("checkout", newest, "--", path);
      lines.add("  " + path + " was restored to the course's version.");
    }
  }

  /// Ends the conflict in one file.
  private void settle(String path, String course) {
    String base = version(1, path);
    String mine = version(2, path);
    String theirs = version(3, path);
    if (theirs == null || mine == null) {
      if (mine != null) {
        keep(path, mine);
        lines.add("  " + path + REMOVED);
      }
      if (theirs != null) {
        // Where both renamed a file, git has left its marks of a conflict in it.
        clone.must("checkout", "--theirs", "--", path);
        clone.stage(path);
      } else {
        clone.must("rm", "--", path);
      }
      return;
    }
    if (path.matches(NOTES)) {
      clone.write(path, withOwnLines(base == null ? "" : base, mine, theirs));
    } else if (path.matches(GIVEN_SOURCES) && base != null) {
      keep(path, mine);
      mergeGiven(path, base, mine, theirs);
    } else if (path.matches(OWN_SOURCES) && base != null) {
      requireSyntax(path, mine);
      SourceMerge merge = SourceMerge.of(base, mine, theirs);
      clone.write(path, merge.text());
      lines.add("  " + path + " was updated and keeps your code.");
      report(merge, path, course);
      keep(path, mine);
    } else {
      lines.add("  " + path + " was restored to the course's version.");
      keep(path, mine);
      // Git writes the file, because it may be binary.
      clone.must("checkout", "--theirs", "--", path);
    }
    clone.stage(path);
  }

  private void keep(String path, String text) {
    kept.keep(Path.of(path), text.getBytes(StandardCharsets.UTF_8));
    hasKept = true;
  }

  /// One side of a conflict: 1 what both began with, 2 the learner's, 3 the course's; null if it has none.
  private String version(int stage, String path) {
    return show(":" + stage + ":" + path);
  }

  /// A file of the working tree; null if it was deleted.
  private String read(String path) {
    try {
      byte[] bytes = Files.readAllBytes(root.resolve(path));
      return new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n");
    } catch (IOException e) {
      return null;
    }
  }

  private String show(String object) {
    Git.Answer text = git.run("show", object);
    return text.isGood() ? text.text().replace("\r\n", "\n") : null;
  }

  private static String withOwnLines(String base, String mine, String theirs) {
    List<String> known = new ArrayList<>(base.lines().toList());
    known.addAll(theirs.lines().toList());
    String own = String.join("\n", mine.lines().filter(line -> !known.contains(line)).toList());
    String all = theirs.endsWith("\n") ? theirs : theirs + "\n";
    return own.isEmpty() ? all : all + own + "\n";
  }
}
