package dev.rediscover.workshop.dating;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.workshop.course.GitObjects;
import dev.rediscover.workshop.course.GitObjects.Unreadable;
import dev.rediscover.workshop.course.GraderFailure;
import dev.rediscover.workshop.course.TextDecoder;
import dev.rediscover.workshop.dating.CodeHistory.Version;
import dev.rediscover.workshop.submission.ServerSources;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Reads every committed version of some source files. Updates and students move files, so a file
/// is recognized by the end of its path.
@NullMarked
final class CommitReader {
  private static final Pattern NOT_SUBMITTED =
      Pattern.compile("(^|/)(solutions|coursekit|target|kept)/");
  private static final int FILE_VERSIONS_MAX = 1_000_000;

  private record Commit(String id, long seconds, String firstParent) {}

  /// @param file the name among the submission's sources
  private record Blob(String id, String file) {
    boolean isDeletion() {
      return id.matches("0+");
    }
  }

  private final GitObjects git;
  private final Map<String, List<String>> filesByName;

  private CommitReader(GitObjects git, Set<String> files) {
    this.git = git;
    filesByName = files.stream().collect(Collectors.groupingBy(CommitReader::fileName));
  }

  /// The ancestors of HEAD that change one of the files.
  static List<Version> read(Path dotGit, Set<String> files) throws Unreadable {
    try (var git = new GitObjects(dotGit)) {
      return new CommitReader(git, files).versions();
    } catch (IOException e) {
      throw new GraderFailure("git could not read the submission time", e);
    }
  }

  private List<Version> versions() throws IOException, Unreadable {
    List<Commit> commits = commits();
    Map<String, Map<String, Blob>> changes = changes(commits);
    Map<Blob, List<Fragment>> contents =
        contents(
            changes.values().stream()
                .flatMap(change -> change.values().stream())
                .filter(blob -> !blob.isDeletion())
                .distinct()
                .toList());
    var trees = new HashMap<String, Map<String, Blob>>();
    var versions = new ArrayList<Version>();
    int fileVersions = 0;
    for (Commit commit : commits) {
      Map<String, Blob> tree = trees.getOrDefault(commit.firstParent(), Map.of());
      Map<String, Blob> change = changes.get(commit.id());
      if (change != null) {
        tree = new HashMap<>(tree);
        tree.putAll(change);
        fileVersions += tree.size();
        if (fileVersions > FILE_VERSIONS_MAX) {
          throw new Unreadable("its history is too large");
        }
        var files = tree.values().stream().map(blob -> contents.getOrDefault(blob, List.of()));
        versions.add(new Version(time(commit), files.toList()));
      }
      trees.put(commit.id(), tree);
    }
    return versions;
  }

  private SubmissionTime time(Commit commit) {
    Instant time = Instant.ofEpochSecond(commit.seconds());
    return git.isShallow(commit.id())
        ? SubmissionTime.notAfter(
            time, "it is a shallow clone, which git fetch --unshallow completes")
        : SubmissionTime.at(time, "commit " + commit.id().substring(0, 9));
  }

  /// Parents come before their children.
  private List<Commit> commits() throws IOException, Unreadable {
    byte[] list =
        git.run(List.of(), "rev-list --timestamp --parents --topo-order --reverse HEAD --");
    var commits = new ArrayList<Commit>();
    for (String line : new String(list, UTF_8).lines().toList()) {
      String[] words = line.split(" ", -1);
      if (!words[0].matches("[1-9]\\d{0,10}")) {
        throw new Unreadable("commit " + words[1] + " has no valid date");
      }
      commits.add(new Commit(words[1], Long.parseLong(words[0]), words.length > 2 ? words[2] : ""));
    }
    return commits;
  }

  /// How each commit differs from its first parent, by path in the repository.
  private Map<String, Map<String, Blob>> changes(List<Commit> commits)
      throws IOException, Unreadable {
    var pairs = commits.stream().map(one -> (one.id() + " " + one.firstParent()).strip()).toList();
    byte[] output =
        git.run(pairs, "diff-tree --stdin --root -r -z --no-renames --ignore-submodules");
    var fields = List.of(new String(output, UTF_8).split("\0")).iterator();
    var changes = new LinkedHashMap<String, Map<String, Blob>>();
    String commit = "";
    while (fields.hasNext()) {
      // A commit's ID, or ":MODE MODE OLD NEW STATUS" before a path.
      String field = fields.next();
      if (!field.startsWith(":")) {
        commit = field;
        continue;
      }
      String path = Normalizer.normalize(fields.next(), Normalizer.Form.NFC);
      Optional<String> file = sourceAt(path);
      if (file.isPresent()) {
        var blob = new Blob(field.split(" ", -1)[3], file.get());
        changes.computeIfAbsent(commit, _ -> new HashMap<>()).put(path, blob);
      }
    }
    return changes;
  }

  private Optional<String> sourceAt(String path) {
    // A Java file outside a source root need not be in its package's folder.
    boolean isLoose = path.endsWith(".java") && !path.contains("/java/");
    return filesByName.getOrDefault(fileName(path), List.of()).stream()
        .filter(file -> isLoose || ("/" + path).endsWith("/" + ServerSources.withoutPrefix(file)))
        .max(Comparator.comparingInt(String::length))
        .filter(_ -> !NOT_SUBMITTED.matcher(path).find());
  }

  private Map<Blob, List<Fragment>> contents(List<Blob> blobs) throws IOException, Unreadable {
    byte[] output =
        git.run(blobs.stream().map(Blob::id).toList(), "cat-file --batch=%(objectsize)");
    var contents = new HashMap<Blob, List<Fragment>>();
    int start = 0;
    for (Blob blob : blobs) {
      int newline = start;
      while (output[newline] != '\n') {
        newline++;
      }
      String size = new String(output, start, newline - start, UTF_8);
      if (size.endsWith("missing")) {
        throw new Unreadable("its history lacks files, as after git clone --filter");
      }
      int end = newline + 1 + Integer.parseInt(size);
      String text = TextDecoder.decode(Arrays.copyOfRange(output, newline + 1, end));
      contents.put(blob, Fragment.in(blob.file(), text));
      start = end + 1;
    }
    return contents;
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
