package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.source.SourceMembers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges the learner's copies of given files into those files. A copy is a file in `src/main/java`
/// with the path of a given file, so the two would declare the same class.
final class GivenCopies {
  private static final String SUBJECT = "Move my copies onto the given files";

  private final Git git;
  private final WorkingCopy clone;
  private final UpdateReport report;

  GivenCopies(Path root, UpdateReport report) {
    this.report = report;
    git = new Git(root);
    clone = new WorkingCopy(root);
  }

  /// Commits each pair as it is and then merged, and returns whether there was any.
  ///
  /// @param course a commit whose history has the versions that the learner may have copied
  boolean move(String course) {
    List<String> copies =
        clone.list("ls-files", "-z", "--cached", "--others", "--", "week*/src/given/*").stream()
            .filter(given -> given.matches(LearnerWork.GIVEN_SOURCES) && clone.has(given))
            .map(MovedSource::copy)
            .filter(clone::has)
            .distinct()
            .toList();
    if (copies.isEmpty()) {
      return false;
    }
    List<String> pairs =
        copies.stream().flatMap(copy -> Stream.of(copy, MovedSource.given(copy))).toList();
    clone.commitChanges(LearnerWork.SUBJECT, pairs);
    for (String copy : copies) {
      String given = MovedSource.given(copy);
      report.add("  " + given);
      clone.write(given, merged(copy, given, course));
      clone.delete(copy);
      keepPasses(copy.substring(0, copy.indexOf('/')));
    }
    clone.commitChanges(SUBJECT, pairs);
    return true;
  }

  /// Where both files have changed a member, the copy wins, because the learner was running it.
  private String merged(String copy, String given, String course) {
    String mine = clone.read(copy).replace("\uFEFF", "");
    String theirs = clone.read(given);
    String base = original(mine, given, course);
    boolean isUtf8 = !mine.contains("\uFFFD");
    Optional<String> lines = isUtf8 ? mergeLines(base, mine, theirs) : Optional.empty();
    if (lines.isPresent()) {
      return lines.get();
    }
    report.keep(copy, clone.bytes(copy));
    report.keep(given, clone.bytes(given));
    if (!isUtf8 || !SourceMembers.isWhole(mine)) {
      String problem = isUtf8 ? "has a syntax error" : "is not in UTF-8";
      report.add("    ! Your copy " + problem + ", so take your changes from kept/.");
      return theirs;
    }
    if (!SourceMembers.isWhole(theirs)) {
      report.add("    ! This file had a syntax error, so your copy has replaced it.");
      return mine;
    }
    SourceMerge merge = SourceMerge.of(base, mine, theirs);
    report.add("    ! Merged member by member: check the class declaration and the comments.");
    Stream.concat(merge.conflicts().stream(), merge.left().stream())
        .forEach(member -> report.add("    ! " + member + " is your copy's version."));
    return merge.text();
  }

  /// The version of the given file that is closest to the copy. Of equal matches it is the oldest,
  /// because merging a change twice loses nothing.
  private String original(String copy, String given, String course) {
    String closest = "";
    for (String commit :
        clone.must("rev-list", "--reverse", course, "--", given).lines().toList()) {
      String version = clone.find(commit + ":" + given).orElse("");
      if (closest.isEmpty() || distance(version, copy) < distance(closest, copy)) {
        closest = version;
      }
    }
    return closest;
  }

  /// The number of lines that only one of two texts has, whatever their indentation.
  private static long distance(String a, String b) {
    Set<String> left = a.lines().map(String::strip).collect(Collectors.toSet());
    Set<String> right = b.lines().map(String::strip).collect(Collectors.toSet());
    return left.size() + right.size() - 2 * left.stream().filter(right::contains).count();
  }

  /// Git's merge, unless it has a conflict. It also keeps comments, declarations and deletions.
  private Optional<String> mergeLines(String base, String mine, String theirs) {
    try {
      Path folder = Files.createTempDirectory("merge");
      List<Path> files =
          List.of(
              Files.writeString(folder.resolve("mine"), mine),
              Files.writeString(folder.resolve("base"), base),
              Files.writeString(folder.resolve("theirs"), theirs));
      Git.Answer merge =
          git.run(
              Stream.concat(Stream.of("merge-file", "--stdout"), files.stream().map(Path::toString))
                  .toArray(String[]::new));
      for (Path file : files) {
        Files.delete(file);
      }
      Files.delete(folder);
      return Optional.of(merge).filter(Git.Answer::isGood).map(Git.Answer::text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// In a handout, a copy counts as a class that the learner has added, so it is in the last part
  /// of a pass's fingerprint. A pass without that part adopts the current one: `ExerciseSources`.
  private void keepPasses(String module) {
    if (clone.has(Upstream.HANDOUT)) {
      clone.replaceInResults(module, "(?m)^(\\S+ done \\d+ own:\\w+):\\w*$", "$1");
    }
  }

  /// Beside a copy, an IDE opened the other given files from a folder under `target`. Deletes that
  /// folder's files, and returns whether one had an edit, which is then [Kept].
  boolean keepGeneratedFiles() {
    List<String> paths =
        clone.list("ls-files", "-z", "--others", "--", ":(glob)week*/target/**/given-sources/**");
    List<String> edited = clone.withUnknownContents(paths);
    for (String path : edited) {
      report.add("  " + path);
      report.keep(path, clone.bytes(path));
    }
    paths.forEach(clone::delete);
    return !edited.isEmpty();
  }
}
