package dev.rediscover.tools.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Searches every version of the course for the one that a template copy was made from.
public final class CourseHistory {
  /// How many of a repository's first commits may hold the copy.
  private static final int FIRST_COMMITS = 10;

  /// An instructor may have edited a few files of the template. If more differ, apart from the
  /// learner's sources, the copy is of a version that this history lacks.
  private static final int MAX_EDITED_FILES = 50;

  private static final String STARTERS = "(week|exercises).*/src/main/.*";

  private static final Match NONE = new Match("", 0, 0);
  private static final Comparator<Match> BEST_FIRST =
      Comparator.comparingInt(Match::equalFiles).reversed().thenComparingInt(Match::files);

  private record Change(String path, String before, String after, int addedFiles) {}

  private record Version(String commit, String parent, List<Change> changes) {}

  private record Match(String commit, int equalFiles, int files) {}

  private final GitPipe git;
  private final List<Version> versions = new ArrayList<>();

  /// Reads each commit's changes from its first parent, which is much less than each commit's tree.
  public CourseHistory(GitPipe git, String newest) {
    this.git = git;
    var input = new StringBuilder();
    for (String line :
        git.pipe("", "rev-list", "--topo-order", "--reverse", "--parents", newest)
            .lines()
            .toList()) {
      String[] commits = line.split(" ", -1);
      String parent = commits.length > 1 ? commits[1] : "";
      versions.add(new Version(commits[0], parent, new ArrayList<>()));
      input.append((commits[0] + " " + parent).strip()).append('\n');
    }
    String changes =
        git.pipe(input.toString(), "diff-tree", "--stdin", "--root", "--always", "-r", "-z");
    Iterator<String> output = List.of(changes.split("\0")).iterator();
    int index = -1;
    while (output.hasNext()) {
      // Either a commit, or ":MODE MODE BLOB BLOB STATUS" followed by a path.
      String[] fields = output.next().split(" ", -1);
      if (fields[0].startsWith(":")) {
        int added = count(fields[4].equals("A")) - count(fields[4].equals("D"));
        versions.get(index).changes.add(new Change(output.next(), fields[2], fields[3], added));
      } else {
        index++;
      }
    }
  }

  /// The versions that match the start of a learner's history best, oldest first. The list is empty
  /// if that history does not start with a copy of this course.
  public List<String> originsOf(String learner) {
    return git.pipe("", "rev-list", "--first-parent", "--reverse", learner)
        .lines()
        .limit(FIRST_COMMITS)
        .flatMap(commit -> closestTo(Tree.of(git, commit)).stream())
        .findFirst()
        .orElse(List.of());
  }

  private Optional<List<String>> closestTo(Tree copy) {
    List<Match> matches = matches(copy).values().stream().sorted(BEST_FIRST).toList();
    Match best = matches.getFirst();
    if (best.equalFiles * 2 <= best.files || editedFiles(copy, best) > MAX_EDITED_FILES) {
      return Optional.empty();
    }
    return Optional.of(
        matches.stream()
            .takeWhile(match -> BEST_FIRST.compare(match, best) == 0)
            .map(Match::commit)
            .toList());
  }

  private Map<String, Match> matches(Tree copy) {
    var matches = new LinkedHashMap<String, Match>();
    for (Version version : versions) {
      Match parent = matches.getOrDefault(version.parent, NONE);
      int equalFiles = parent.equalFiles;
      int files = parent.files;
      for (Change change : version.changes) {
        String blob = copy.blob(change.path);
        equalFiles += count(blob.equals(change.after)) - count(blob.equals(change.before));
        files += change.addedFiles;
      }
      matches.put(version.commit, new Match(version.commit, equalFiles, files));
    }
    return matches;
  }

  private long editedFiles(Tree copy, Match match) {
    Tree course = Tree.of(git, match.commit);
    return course.differences(copy).stream()
        .filter(path -> course.has(path) && copy.has(path) && !path.matches(STARTERS))
        .count();
  }

  private static int count(boolean condition) {
    return condition ? 1 : 0;
  }
}
