package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.GitObjects.Unreadable;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.dating.FileDates;
import dev.rediscover.workshop.dating.GradedCode;
import dev.rediscover.workshop.dating.SubmissionTime;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.CloneHistory;
import dev.rediscover.workshop.submission.CloneHistory.Commit;
import dev.rediscover.workshop.submission.Origin;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The versions of one module that a submission contains: its commits or earlier attempts, and the
/// files as they were handed in.
@NullMarked
final class Versions {
  /// @param files texts as in [Sources#files]
  /// @param time when some exercises were submitted in this version
  /// @param isDated false for the files of a clone, whose time only a commit can give
  record Version(
      Map<String, String> files,
      GradedCode code,
      Function<Set<String>, SubmissionTime> time,
      boolean isDated) {}

  private final CourseModule module;
  private final StarterTree tree;
  private final List<Version> all = new ArrayList<>();
  private final Map<String, GradedCode> unmerged = new TreeMap<>();

  /// Most commits leave a module as it was.
  private final Map<Map<String, String>, GradedCode> parsed = new HashMap<>();

  /// Reads the history, and throws a `GraderFailure` if git cannot run.
  Versions(CourseModule module, StarterTree tree, Sources submitted) {
    this.module = module;
    this.tree = tree;
    submitted.earlier().stream().sorted(Comparator.comparing(Sources::handedIn)).forEach(this::add);
    add(submitted);
  }

  /// Oldest first, so the last one is the files that were handed in.
  List<Version> all() {
    return all;
  }

  /// The code of each branch that the submitted commit does not contain.
  Map<String, GradedCode> unmerged() {
    return unmerged;
  }

  private void add(Sources sources) {
    GradedCode code = code(sources.files());
    Function<Set<String>, SubmissionTime> time =
        switch (sources.origin()) {
          case Origin.Clone(Path git) -> always(addCommits(git));
          case Origin.Uploaded(var upload) -> always(SubmissionTime.at(upload, "upload"));
          case Origin.FileTimes(var times) -> new FileDates(code, times)::of;
        };
    all.add(new Version(sources.files(), code, time, !(sources.origin() instanceof Origin.Clone)));
  }

  /// Returns the time of work that none of the commits has.
  private SubmissionTime addCommits(Path git) {
    try {
      CloneHistory history = CloneHistory.read(git, module);
      for (Commit commit : history.commits()) {
        var time = always(SubmissionTime.of(commit));
        all.add(new Version(commit.files(), code(commit.files()), time, true));
      }
      history.unmerged().forEach((branch, files) -> unmerged.put(branch, code(files)));
      return SubmissionTime.unknown("graded code is not committed");
    } catch (Unreadable e) {
      return SubmissionTime.unknown(String.valueOf(e.getMessage()));
    }
  }

  private static Function<Set<String>, SubmissionTime> always(SubmissionTime time) {
    return _ -> time;
  }

  private GradedCode code(Map<String, String> files) {
    return parsed.computeIfAbsent(files, this::parse);
  }

  /// Takes the same files that are compiled.
  private GradedCode parse(Map<String, String> files) {
    if (!module.isProject()) {
      var retired = new RetiredGrading(module, files);
      return new GradedCode(retired.submitted(), retired.addTo(tree).starterTexts());
    }
    var own = new TreeMap<>(files);
    own.keySet().removeAll(SharedRaft.givenSources(module.root()).keySet());
    return new GradedCode(own, Texts.read(ModuleSources.of(module.home()).files()));
  }
}
