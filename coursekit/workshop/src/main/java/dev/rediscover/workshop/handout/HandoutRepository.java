package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.retired.RetiredExercises;
import dev.rediscover.lessons.retired.RetiredHandout;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The git repository of a handout. It never receives an object from the course's repository.
///
/// Each release is a commit on top of the previous release, and is then merged into the current
/// branch, so commits that the instructor has added are kept.
@NullMarked
record HandoutRepository(Path folder) {
  /// The last line of the message of every release.
  private static final String TRAILER = "Generated-by: rediscover-handout";

  private static final Pattern VERSION = Pattern.compile("<version>(\\d[\\d.]*)</version>");

  /// The settings of the last release, or empty if the folder is ready for a first one.
  ///
  /// @throws IllegalArgumentException if the folder holds anything else, or uncommitted changes
  Optional<HandoutSettings> settings() {
    Optional<String> release = lastRelease();
    if (release.isEmpty()) {
      if (!isUnused()) {
        throw new IllegalArgumentException(
            folder + " is neither empty nor a handout with its history: choose a new folder");
      }
      return Optional.empty();
    }
    if (!git(folder, "status", "--porcelain", "--untracked-files=no").isEmpty()) {
      throw new IllegalArgumentException(
          folder + " has uncommitted changes: commit or discard them first");
    }
    return Optional.of(
        HandoutSettings.parse(git(folder, "show", release.get() + ":" + HandoutLayout.PROPERTIES)));
  }

  /// The text of a file in the last release, if it has that file.
  Optional<String> releasedText(String path) {
    return lastRelease().flatMap(release -> textIn(release, path));
  }

  private Optional<String> textIn(String release, String path) {
    return git(folder, "ls-tree", release, path).isEmpty()
        ? Optional.empty()
        : Optional.of(git(folder, "show", release + ":" + path));
  }

  /// For each released week, the version of the course whose checks the class must pass. Versions
  /// up to 1.4.0 do not record it, so it is then the version that first released the week.
  ///
  /// @param older the list that marks a class which was running before its first handout
  /// @throws IllegalArgumentException if the answer is in commits that the handout's clone lacks
  ClassReleases releases(ClassPoints older) {
    Optional<String> list = releasedText(ClassPoints.FILE).filter(ClassReleases::isRecordedIn);
    if (list.isPresent()) {
      return ClassReleases.parse(list.get());
    }
    if (git(folder, "rev-parse", "--is-shallow-repository").equals("true")) {
      throw new IllegalArgumentException(
          folder
              + " lacks the history that shows which checks the class began with:"
              + " run git fetch --unshallow there");
    }
    var byLastWeek = new TreeMap<Integer, String>();
    for (String release : releaseCommits().reversed()) {
      int week =
          HandoutSettings.parse(git(folder, "show", release + ":" + HandoutLayout.PROPERTIES))
              .week();
      boolean wasRunning =
          byLastWeek.isEmpty()
              && textIn(release, ClassPoints.FILE)
                  .map(ClassPoints::parse)
                  .equals(Optional.of(older));
      byLastWeek.putIfAbsent(week, wasRunning ? CheckHistory.COURSE.first() : versionOf(release));
    }
    return ClassReleases.of(week ->
        byLastWeek.tailMap(week).values().stream()
            .findFirst()
            .orElse(CheckHistory.COURSE.current()));
  }

  private String versionOf(String release) {
    Matcher version = VERSION.matcher(git(folder, "show", release + ":pom.xml"));
    if (!version.find()) {
      throw new IllegalArgumentException(folder + ": pom.xml has no version in commit " + release);
    }
    return version.group(1);
  }

  /// The retired exercises of the next release.
  RetiredHandout retired(Course course) {
    List<String> modules = course.taught().stream().map(CourseModule::name).toList();
    return RetiredExercises.inHandout(
        course.root(), modules, lastRelease(), arguments -> git(folder, arguments));
  }

  /// Whether a student may have the updater of 1.3.0 or earlier. Only later releases have a policy.
  boolean needsShim(String path) {
    return lastRelease()
        .map(release -> git(folder, "ls-tree", release, path, RetiredExercises.POLICY))
        .filter(found -> found.contains(path) || !found.contains(RetiredExercises.POLICY))
        .isPresent();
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
    git(staging, identified("commit", "--quiet", "--message", subject + "\n\n" + TRAILER));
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
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the release conflicts with your own changes in %s. Resolve that there"
                  + " and commit.\n%s",
              folder,
              e.getMessage()),
          e);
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
    return releaseCommits().stream().findFirst();
  }

  /// Newest first.
  private List<String> releaseCommits() {
    return hasCommits()
        ? git(folder, "rev-list", "--topo-order", "--grep=^" + TRAILER + "$", "HEAD")
            .lines()
            .toList()
        : List.of();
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
