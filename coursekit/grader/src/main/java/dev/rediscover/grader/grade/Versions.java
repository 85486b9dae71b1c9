package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.GitObjects.Unreadable;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.dating.FileDates;
import dev.rediscover.grader.dating.Fragment;
import dev.rediscover.grader.dating.GradedCode;
import dev.rediscover.grader.dating.SourceFile;
import dev.rediscover.grader.submission.CloneHistory;
import dev.rediscover.grader.submission.CloneHistory.Commit;
import dev.rediscover.grader.submission.Origin;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.grader.submission.SubmissionTime;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SharedRaft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The versions of one module that a submission contains: its commits or earlier attempts, and the
/// files as they were handed in.
@NullMarked
final class Versions {
  /// @param files texts as in [Sources#files]
  /// @param time when an exercise was submitted in this version
  /// @param isDated false for the files of a clone, whose time only a commit can give
  record Version(
      Map<String, String> files, Function<String, SubmissionTime> time, boolean isDated) {}

  private final CourseModule module;
  private final StarterTree tree;
  private final Map<String, String> tests;
  private final List<Version> all = new ArrayList<>();
  private final Map<String, List<Commit>> unmerged = new TreeMap<>();
  private final SourceFile.Parser parser = new SourceFile.Parser();

  /// Most commits leave a module as it was.
  private final Map<Map<String, String>, GradedCode> parsed = new HashMap<>();

  /// The name of the newest commit that has these files.
  private final Map<Map<String, String>, String> commits = new HashMap<>();

  /// Reads the history, and throws a `GraderFailure` if git cannot run.
  ///
  /// @param core see [FileDates#of]
  Versions(CourseModule module, StarterTree tree, Sources submitted, Set<String> core) {
    this.module = module;
    this.tree = tree;
    tests = Texts.read(module.testSources());
    submitted.earlier().forEach(attempt -> add(attempt, core));
    add(submitted, core);
  }

  /// The first one is the files that were handed in.
  List<Version> newestFirst() {
    return all.reversed();
  }

  /// Names the version with these files, as in ` in commit 1a2b3c4d5`, if there are several.
  String where(Map<String, String> files) {
    if (all.size() == 1) {
      return "";
    }
    Version latest = all.getLast();
    String upload = latest.isDated ? "the latest upload" : "the uncommitted files";
    return " in "
        + commits.getOrDefault(files, latest.files.equals(files) ? upload : "an earlier upload");
  }

  /// The commits of each branch that are not among the versions.
  Map<String, List<Commit>> unmerged() {
    return unmerged;
  }

  /// Selects the versions in which an exercise has the same code as in these files.
  Predicate<Version> withCodeOf(String id, Map<String, String> files) {
    Set<Fragment> own = code(files).comparable(id);
    return other ->
        other.files.equals(files)
            || (!own.isEmpty() && own.equals(code(other.files).comparable(id)));
  }

  Map<String, String> reachable(String id, Version version) {
    return code(version.files).reachable(id, tests);
  }

  private void add(Sources sources, Set<String> core) {
    Map<String, String> files = sources.files();
    switch (sources.origin()) {
      case Origin.Clone(GitObjects git) -> {
        SubmissionTime time = SubmissionTime.unknown(addCommits(git));
        all.add(new Version(files, _ -> time, false));
      }
      case Origin.Uploaded(var time) ->
          all.add(new Version(files, _ -> SubmissionTime.at(time, "upload"), true));
      case Origin.FileTimes(var times, boolean isLocal) ->
          all.add(
              new Version(
                  files,
                  id -> new FileDates(code(files), times).of(id, core).withLocal(isLocal),
                  true));
    }
  }

  /// Returns why work that none of the commits has is undated.
  private String addCommits(GitObjects git) {
    try {
      CloneHistory history = CloneHistory.read(git, module);
      for (Commit commit : history.commits()) {
        all.add(new Version(commit.files(), _ -> commit.time(), true));
        commits.put(commit.files(), commit.time().source());
      }
      unmerged.putAll(history.unmerged());
      return "graded code is not committed";
    } catch (Unreadable e) {
      return String.valueOf(e.getMessage());
    }
  }

  /// Parses a version when it is first needed.
  GradedCode code(Map<String, String> files) {
    return parsed.computeIfAbsent(files, this::parse);
  }

  /// Takes the same files that are compiled.
  private GradedCode parse(Map<String, String> files) {
    if (!module.isProject()) {
      return new GradedCode(files, starter(files), parser);
    }
    var own = new TreeMap<>(files);
    own.keySet().removeAll(SharedRaft.givenSources(module.root()).keySet());
    return new GradedCode(own, starter(files), parser);
  }

  /// The course's texts that a version with these files is compiled with.
  Map<String, String> starter(Map<String, String> files) {
    return module.isProject()
        ? Texts.read(ModuleSources.of(module.home()).files())
        : tree.starterTexts();
  }
}
