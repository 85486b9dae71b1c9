package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.source.SourceMembers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Restores the learner's edits to files that an update has moved to `coursekit/retired` or
/// `coursekit/raft`. Git's merge either carries such an edit along into that folder or drops it.
public final class RetiredWork {
  /// Release 1.3.0 has this folder at the root.
  private static final String FOLDER = "(?:coursekit/)?retired";

  private static final String SOURCE = FOLDER + "/([^/]+)/src/(?:starter|given)/(java/.*)";
  private static final String REPLACEMENT = "$1/src/main/$2";
  private static final String SHARED = "coursekit/raft/src/main/java/";
  private static final String PROJECT = "exercises/project/src/main/java/";

  /// A file that the learner has edited.
  ///
  /// @param path where the learner's version belongs, in `src/main/java`
  /// @param base the text that the learner began with
  /// @param mine the learner's text
  /// @param retired the text in `retired`
  public record Edit(String path, String base, String mine, String retired) {}

  private final Path root;
  private final Git git;
  private final WorkingCopy clone;
  private final String merge;
  private final String base;
  private final List<Edit> edits = new ArrayList<>();
  private final Set<String> unfinished = new TreeSet<>();
  private final Set<String> modules = new TreeSet<>();
  private final List<String> staged = new ArrayList<>();
  private final List<String> report = new ArrayList<>();

  /// @param merge the update's commit, whose parents are the learner's and the course's
  public RetiredWork(Path root, String merge) {
    this.root = root;
    this.merge = merge;
    git = new Git(root);
    clone = new WorkingCopy(root);
    base = git.run("merge-base", merge + "^1", merge + "^2").text().strip();
    // A file that only followed its folder into coursekit was retired by an earlier update.
    List<String> deleted = MovedSource.changed(git, "D", base, merge + "^2").toList();
    MovedSource.changed(git, "A", base, merge + "^2")
        .filter(path -> isMoved(path) && !deleted.contains(path.replaceFirst("^coursekit/", "")))
        .forEach(this::inspect);
  }

  /// Whether a version of the course has retired the exercise in this file of `src/main/java`.
  public static boolean isRetired(Git git, String course, String path) {
    return starter(git, course, path).isPresent();
  }

  /// Whether the learner's file is work on a retired exercise, which replaces the given file by
  /// design. An edited copy of the given file has more lines in common with that file.
  static boolean isSolution(Git git, String course, String path, String mine, String given) {
    return commonLines(mine, starter(git, course, path).orElse("")) > commonLines(mine, given);
  }

  private static long commonLines(String a, String b) {
    return a.lines().distinct().filter(Set.copyOf(b.lines().toList())::contains).count();
  }

  private static Optional<String> starter(Git git, String course, String path) {
    String file = "retired/" + path.replace("/src/main/", "/src/starter/");
    return Stream.of(":coursekit/", ":")
        .map(parent -> git.run("show", course + parent + file))
        .filter(Git.Answer::isGood)
        .map(Git.Answer::text)
        .findFirst();
  }

  private static boolean isMoved(String path) {
    return path.matches(SOURCE) || (path.startsWith(SHARED) && path.endsWith(".java"));
  }

  /// The path at which the learner's version takes the place of a moved file.
  private static String ownPath(String moved) {
    return moved.replaceFirst(SOURCE, REPLACEMENT).replace(SHARED, PROJECT);
  }

  private void inspect(String retired) {
    String path = ownPath(retired);
    String original = text(base, path);
    String mine = text(merge + "^1", path);
    modules.add(path.replaceFirst("/src/.*", "/src/"));
    unfinished.addAll(Placeholders.in(mine));
    if (!mine.isEmpty() && !mine.equals(original)) {
      edits.add(new Edit(path, original, mine, text(merge + "^2", retired)));
    }
  }

  /// Whether [#restore] takes care of this file of `src/main/java`.
  public boolean covers(String path) {
    return edits.stream().anyMatch(edit -> edit.path.equals(path));
  }

  /// Stages the learner's versions, and returns the paths to commit.
  ///
  /// @param isUntouched whether the learner has left a path alone since the update
  /// @param merger adds the course's changes to an edit of an older starter
  /// @param keep saves a path's text in `kept`
  public List<String> restore(
      Predicate<String> isUntouched,
      Function<Edit, String> merger,
      BiConsumer<String, String> keep) {
    for (Edit edit : edits.stream().filter(each -> isUntouched.test(each.path)).toList()) {
      if (wouldHideGivenCode(edit)) {
        keep.accept(edit.path, edit.mine);
        remove(edit.path);
      } else {
        boolean needsMerge =
            !edit.base.strip().equals(edit.retired.strip()) && SourceMembers.isWhole(edit.mine);
        write(edit.path, needsMerge ? merger.apply(edit) : edit.mine);
      }
    }
    droppedOwnFiles().stream()
        .filter(isUntouched)
        .forEach(path -> write(path, text(merge + "^1", path)));
    if (!edits.isEmpty()) {
      MovedSource.changed(git, "M", merge + "^2", merge)
          .filter(path ->
              (path.matches("(" + FOLDER + "|week[^/]+/src/update)/.*") || isMoved(path))
                  && isUntouched.test(path))
          .forEach(path -> {
            clone.must("checkout", merge + "^2", "--", path);
            staged.add(path);
          });
    }
    if (edits.stream().anyMatch(edit -> !edit.path.startsWith(PROJECT))) {
      report.add("The course has replaced exercises that you have worked on.");
      report.add("Those that you have solved keep their points.");
      report.add("To continue, read coursekit/retired/README.md.");
    }
    return staged;
  }

  /// What [#restore] has done.
  public List<String> report() {
    return report;
  }

  /// Adds the retired and shared classes to the learner's sources, which are keyed by path.
  public static void addClasses(Git git, UnaryOperator<String> read, Map<String, String> sources) {
    // Not pipe: the updater of 1.3.0 can load this class after its merge, beside its own Git class.
    for (String path : git.run("ls-files", "--", "*retired/*", SHARED).text().lines().toList()) {
      String own = ownPath(path);
      if (isMoved(path) && !sources.containsKey(MovedSource.given(own))) {
        sources.computeIfAbsent(own, _ -> read.apply(path));
      }
    }
  }

  /// The classes of one exercise only work together, so they all stay or all go.
  private boolean wouldHideGivenCode(Edit edit) {
    return !Collections.disjoint(unfinished, Placeholders.in(edit.retired))
        && !text(merge + "^2", edit.path).isEmpty();
  }

  /// Git moves the learner's own classes and tests along with a package that has no file left.
  private List<String> droppedOwnFiles() {
    return MovedSource.changed(git, "A", base, merge + "^1")
        .filter(path -> path.endsWith(".java") && modules.stream().anyMatch(path::startsWith))
        .filter(path ->
            !covers(path) && !Files.exists(root.resolve(path)) && text(merge, path).isEmpty())
        .toList();
  }

  private void remove(String path) {
    if (git.run("rm", "--quiet", "--", path).isGood()) {
      staged.add(path);
    }
    report.add("  ! " + path + " belongs to an unfinished exercise. Yours is in kept/.");
  }

  private void write(String path, String text) {
    clone.write(path, text);
    clone.stage(path);
    staged.add(path);
    report.add("  " + path + " keeps your code.");
  }

  /// A file in a commit, or else the given file with the same name, or else an empty string.
  private String text(String commit, String path) {
    Git.Answer file = git.run("show", commit + ":" + path);
    if (!file.isGood()) {
      file = git.run("show", commit + ":" + MovedSource.given(path));
    }
    return file.isGood() ? file.text().replace("\r\n", "\n") : "";
  }
}
