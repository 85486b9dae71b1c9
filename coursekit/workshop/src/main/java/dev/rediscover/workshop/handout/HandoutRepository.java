package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.build.Git;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The git repository of a handout. It never receives an object from the course's repository.
///
/// Each release is a commit on top of the previous release, and is then merged into the current
/// branch, so commits that the instructor has added are kept.
@NullMarked
record HandoutRepository(Path folder) {
  /// The start of the last line of every release's message.
  private static final String TRAILER = "Generated-by: rediscover-handout";

  /// The rest of that line. The tools of 1.x do not check a handout's release, but they refuse a
  /// folder whose line they do not know.
  private static final String FORMAT = " 2";

  /// The settings of the last release, or empty if the folder is ready for a first one.
  ///
  /// @throws IllegalArgumentException if the folder holds anything else
  Optional<HandoutSettings> settings() {
    Optional<String> text = releasedText(HandoutLayout.PROPERTIES);
    if (text.isEmpty() && !isUnused()) {
      throw new IllegalArgumentException(
          folder + " is neither empty nor a handout with its history: choose a new folder");
    }
    return text.map(HandoutSettings::parse);
  }

  /// Refuses a handout with uncommitted changes.
  void requireCommitted() {
    if (!git(folder, "status", "--porcelain", "--untracked-files=no").isEmpty()) {
      throw new IllegalArgumentException(
          folder + " has uncommitted changes: commit or discard them first");
    }
  }

  /// The text of a file of the last release, or empty before the first one.
  Optional<String> releasedText(String path) {
    return lastRelease().map(release -> git(folder, "show", release + ":" + path));
  }

  /// Commits the files, and returns whether they differ from the last release.
  boolean release(Map<String, byte[]> files, String subject) {
    Path staging = Unchecked.get(() -> Files.createTempDirectory("handout"));
    try {
      if (!commit(staging, files, subject)) {
        return false;
      }
      merge(staging, subject);
      return true;
    } finally {
      TemporaryFiles.delete(staging);
    }
  }

  private boolean commit(Path staging, Map<String, byte[]> files, String subject) {
    init(staging);
    Optional<String> previous = lastRelease();
    if (previous.isPresent()) {
      fetch(staging, folder);
      git(staging, "update-ref", "HEAD", previous.get());
    }
    files.forEach((path, bytes) -> FileBytes.write(staging.resolve(path), bytes));
    // The user's own git settings must neither ignore jars nor commit CRLF line endings.
    git(staging, "-c", "core.autocrlf=input", "add", "--force", ".");
    git(staging, "update-index", "--chmod=+x", "course", "serve", "compare");
    if (new Git(staging).run("diff", "--cached", "--quiet").isGood()) {
      return false;
    }
    git(staging, identified("commit", "--quiet", "--message", subject + "\n\n" + TRAILER + FORMAT));
    return true;
  }

  private void merge(Path staging, String subject) {
    if (!isRepository()) {
      init(Unchecked.get(() -> Files.createDirectories(folder)));
    }
    fetch(folder, staging);
    try {
      git(folder, identified(Git.merge("--ff", "--message", "Merge: " + subject, "FETCH_HEAD")));
    } catch (IllegalArgumentException e) {
      if (git(folder, "ls-files", "--unmerged").isEmpty()) {
        throw e;
      }
      String advice = ". Resolve that there and commit.\n" + e.getMessage();
      throw new IllegalArgumentException(
          "the release conflicts with your own changes in " + folder + advice, e);
    }
  }

  /// A new handout uses SHA-1, which every Git host accepts, and none of the user's templates.
  private void init(Path where) {
    String hash = isRepository() ? git(folder, "rev-parse", "--show-object-format") : "sha1";
    git(where, "init", "--template=", "--initial-branch=main", "--object-format=" + hash);
  }

  private static void fetch(Path into, Path from) {
    String local = "protocol.file.allow=always";
    git(into, "-c", local, "fetch", "--quiet", "--update-shallow", from.toString(), "HEAD");
  }

  private boolean isRepository() {
    return Files.exists(folder.resolve(".git"));
  }

  private boolean hasCommits() {
    return isRepository() && !git(folder, "rev-list", "--all", "--max-count=1").isEmpty();
  }

  private Optional<String> lastRelease() {
    return hasCommits()
        ? git(folder, "rev-list", "--topo-order", "--grep=^" + TRAILER, "HEAD").lines().findFirst()
        : Optional.empty();
  }

  /// Whether the folder is missing, empty, or a clone of an empty repository.
  private boolean isUnused() {
    if (!Files.isDirectory(folder)) {
      return !Files.exists(folder);
    }
    return FileBytes.list(folder).stream().allMatch(entry -> entry.endsWith(".git"))
        && !hasCommits();
  }

  private static String git(Path where, String... arguments) {
    Git.Answer answer = new Git(where).run(arguments);
    if (!answer.isGood()) {
      throw new IllegalArgumentException(
          "git " + String.join(" ", arguments) + " failed: " + answer.text().strip());
    }
    return answer.text().strip();
  }

  private String[] identified(String... command) {
    return new Git(isRepository() ? folder : Path.of(".")).identified("Instructor", command);
  }
}
