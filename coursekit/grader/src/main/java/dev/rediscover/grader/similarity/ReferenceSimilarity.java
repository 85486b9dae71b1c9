package dev.rediscover.grader.similarity;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.similarity.MemberTokens.Gram;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// Finds exercises whose code was copied or decompiled from the reference solution.
///
/// An exercise's fingerprint is the set of token n-grams that its reference solution has and the
/// starter lacks. The similarity is the share of these that also occur in the submission, so
/// reordering members or adding code does not lower it.
@NullMarked
public final class ReferenceSimilarity {
  /// By exercise. The project track has no exercise regions, so it is compared file by file.
  private final SortedMap<String, Set<Gram>> fingerprints;

  private final List<Comparison> comparisons;
  private final Map<String, String> starter;

  /// An exercise that resembles its reference solution.
  ///
  /// @param exercise its ID, or the name of a file in the project track
  /// @param share the similarity, from 0 to 1
  /// @param grams the number of n-grams in common
  public record Match(String exercise, double share, int grams) {}

  /// Computes the fingerprints of a module.
  public ReferenceSimilarity(CourseModule module, StarterTree tree) {
    Set<Gram> given = new HashSet<>();
    if (module.isProject()) {
      starter = module.starterSources();
      starter.putAll(Texts.read(SharedRaft.givenSources(module.root())));
      starter.values().forEach(text -> given.addAll(grams(text)));
      fingerprints = new TreeMap<>();
      var files = new ArrayList<>(module.solutionSources().values());
      files.addAll(SharedRaft.referenceSources(module.root()).values());
      files.forEach(file -> fingerprints.put("" + file.getFileName(), grams(Texts.read(file))));
    } else {
      starter = tree.starterTexts();
      fingerprints = new TreeMap<>(ExerciseId.IN_ORDER);
      tree.sources().values().forEach(marked -> addExercises(marked, given));
    }
    fingerprints.values().forEach(fingerprint -> fingerprint.removeAll(given));
    // Only the weeks have a compiled reference in a handout.
    comparisons =
        module.isProject() || module.isDrills()
            ? List.of(Comparison.STRUCTURE)
            : List.of(Comparison.values());
  }

  private void addExercises(Marked marked, Set<Gram> given) {
    if (marked.exercises().isEmpty()) {
      return;
    }
    given.addAll(grams(Starter.of(marked)));
    Set<Gram> solved = grams(String.join("\n", marked.lines()));
    for (String exercise : marked.exercises()) {
      var own = new HashSet<>(solved);
      if (marked.exercises().size() > 1) {
        own.removeAll(grams(without(marked, exercise)));
      }
      fingerprints.computeIfAbsent(exercise, _ -> new HashSet<>()).addAll(own);
    }
  }

  /// The reference without the regions of one exercise, including its helpers.
  private static String without(Marked marked, String exercise) {
    var lines = new ArrayList<>(marked.lines());
    for (var region : marked.regions().reversed()) {
      if (region.exercise().equals(exercise)) {
        lines.subList(region.begin() - 1, region.end()).clear();
      }
    }
    return String.join("\n", lines);
  }

  /// The exercises of a submission that are similar enough to be reviewed.
  ///
  /// @param sources the submitted files by their path under `src/main/java`
  public List<Match> flagged(Map<String, String> sources) {
    var flagged = new TreeMap<String, Match>(fingerprints.comparator());
    measure(
        sources,
        (comparison, all) ->
            comparison.flagged(all).forEach(match -> flagged.putIfAbsent(match.exercise(), match)));
    return List.copyOf(flagged.values());
  }

  /// Reports the matches of each comparison.
  void measure(Map<String, String> sources, BiConsumer<Comparison, List<Match>> report) {
    Set<Gram> submitted = new HashSet<>();
    sources.forEach((path, text) -> {
      if (!text.equals(starter.get(path))) {
        submitted.addAll(grams(text));
      }
    });
    for (Comparison comparison : comparisons) {
      report.accept(comparison, matches(comparison, submitted));
    }
  }

  /// The similarity of every exercise that is long enough to be judged.
  private List<Match> matches(Comparison comparison, Set<Gram> submitted) {
    var all = new ArrayList<Match>();
    fingerprints.forEach((exercise, fingerprint) -> {
      List<Gram> own = fingerprint.stream().filter(g -> g.comparison() == comparison).toList();
      if (own.size() >= comparison.gramsMin) {
        int shared = (int) own.stream().filter(submitted::contains).count();
        all.add(new Match(exercise, (double) shared / own.size(), shared));
      }
    });
    return all;
  }

  private static Set<Gram> grams(String source) {
    return new HashSet<>(MemberTokens.grams(source));
  }
}
