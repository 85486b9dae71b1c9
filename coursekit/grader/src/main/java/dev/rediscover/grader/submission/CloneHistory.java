package dev.rediscover.grader.submission;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.GitObjects.Unreadable;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.tools.history.GitProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// A module's sources in each commit of a student's clone, found as they are in a folder.
///
/// @param commits HEAD and its ancestors, parents first
/// @param unmerged the commits of each branch that HEAD does not contain
@NullMarked
public record CloneHistory(List<Commit> commits, Map<String, List<Commit>> unmerged) {
  /// @param files texts as in [Submission.Sources#files]
  public record Commit(SubmissionTime time, Map<String, String> files) {}

  /// Reads a clone, and throws a `GraderFailure` if git cannot run.
  public static CloneHistory read(GitObjects git, CourseModule module) throws Unreadable {
    try {
      return new Reader(git, module).read();
    } catch (IOException e) {
      if (e.getCause() instanceof Unreadable cause) {
        throw cause;
      }
      throw new GraderFailure("git could not read the history", e);
    }
  }

  private static final class Reader {
    /// How far behind a clock may be before its dates say nothing about the deadline.
    private static final long CLOCK_ERROR_SECONDS = 3600;

    private final GitObjects git;
    private final CourseModule module;
    private final Map<String, byte[]> blobs = new HashMap<>();

    /// Lets the commits share the text of a file that they do not change.
    private final Map<String, String> texts = new HashMap<>();

    /// For each commit, the latest date that it or one of its ancestors has.
    private final Map<String, Long> latest = new HashMap<>();

    Reader(GitObjects git, CourseModule module) {
      this.git = git;
      this.module = module;
    }

    CloneHistory read() throws IOException, Unreadable {
      Set<String> course = courseCommits();
      List<Commit> commits = commits("HEAD", course);
      Set<String> merged = Set.copyOf(latest.keySet());
      var unmerged = new TreeMap<String, List<Commit>>();
      for (Map.Entry<String, String> branch : git.branches().entrySet()) {
        if (!merged.contains(branch.getValue()) && !course.contains(branch.getValue())) {
          unmerged.put(branch.getKey(), commits("HEAD.." + branch.getValue(), course));
        }
      }
      return new CloneHistory(commits, unmerged);
    }

    private List<Commit> commits(String range, Set<String> course) throws IOException, Unreadable {
      var commits = new ArrayList<Commit>();
      String log = git.ask("log --topo-order --reverse --format=%H,%at,%ct,%P " + range + " --");
      for (String line : log.lines().toList()) {
        List<String> words = List.of(line.split("[, ]", -1));
        String id = words.getFirst();
        if (!line.matches("\\w+(,\\d{1,11}){2},.*")) {
          throw new Unreadable("commit " + id + " has no valid date");
        }
        long committed = Long.parseLong(words.get(2));
        long last =
            words.stream()
                .skip(3)
                .mapToLong(parent -> latest.getOrDefault(parent, 0L))
                .reduce(committed, Math::max);
        latest.put(id, last);
        if (!course.contains(id)) {
          commits.add(
              new Commit(time(id, Long.parseLong(words.get(1)), committed, last), files(id)));
        }
      }
      return commits;
    }

    /// A rebase or an amend renews the commit date but not the author date, so the earlier counts.
    private SubmissionTime time(String id, long authored, long committed, long lastAncestor) {
      String source = "commit " + id.substring(0, 9);
      Instant earliest = Instant.ofEpochSecond(Math.min(authored, committed));
      Instant latest = Instant.ofEpochSecond(committed);
      String doubt = source + " has a later commit date than author date, as after a rebase";
      if (git.isShallow(id)) {
        earliest = Instant.EPOCH;
        doubt = "it is a shallow clone, which git fetch --unshallow completes";
      } else if (lastAncestor > committed) {
        boolean isSlowClock = lastAncestor - committed <= CLOCK_ERROR_SECONDS;
        latest = isSlowClock ? latest.plusSeconds(CLOCK_ERROR_SECONDS) : Instant.MAX;
        doubt = source + " is dated before a commit that it follows";
      }
      return new SubmissionTime(earliest, latest, source, earliest.equals(latest) ? "" : doubt);
    }

    /// A clone of the full course includes the course's own commits, which are not the student's
    /// work. The grading image keeps the course's `.git` for this.
    private Set<String> courseCommits() throws IOException {
      Process list =
          GitProcess.in(module.root(), "--git-dir=.git", "rev-list", "--all")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (var lines = list.inputReader(UTF_8)) {
        return new HashSet<>(lines.readAllLines());
      }
    }

    /// None if the commit's sources are too large or otherwise unusable.
    private Map<String, String> files(String commit) throws IOException, Unreadable {
      var tree = new HashMap<String, Contents.Opener>();
      // Each entry is "MODE TYPE ID", a tab and the path. Only regular files have such a mode.
      for (String entry : git.ask("ls-tree -r -z " + commit).split("\0", -1)) {
        if (entry.startsWith("100")) {
          int tab = entry.indexOf('\t');
          String blob = entry.substring(entry.lastIndexOf(' ', tab) + 1, tab);
          tree.put(entry.substring(tab + 1), () -> open(blob));
        }
      }
      try (Contents contents = Contents.ofCommit(tree)) {
        Map<String, String> files = SourceFinder.texts(new SourceFinder(module, contents).find());
        files.replaceAll((_, text) -> texts.computeIfAbsent(text, _ -> text));
        return files;
      } catch (IllegalArgumentException unusable) {
        return Map.of();
      }
    }

    private InputStream open(String blob) throws IOException {
      byte[] bytes = blobs.get(blob);
      if (bytes == null) {
        try {
          bytes = git.run("cat-file blob " + blob);
        } catch (Unreadable e) {
          String why = e.getMessage() + "; a clone made with --filter lacks files";
          throw new IOException(new Unreadable(why));
        }
        blobs.put(blob, bytes);
      }
      return new ByteArrayInputStream(bytes);
    }
  }
}
