package dev.rediscover.grader.report;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.mutant.Editor;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.grader.mutant.MutantFile;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.similarity.MemberTokens;
import dev.rediscover.tools.worker.TestResult;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Recognizes the mistakes that the course has mutants for.
///
/// A failing test does not identify a mistake, because many different ones fail it in the same way.
/// So the submission must also contain the mutant's version of every member that the mutant changes.
public final class Mistakes {
  private final Map<CourseModule, List<Mutant>> mutants = new HashMap<>();

  /// The members that a mutant changes, by the path of their file.
  private final Map<Mutant, Map<String, Set<List<String>>>> mutated = new HashMap<>();

  /// The diagnoses by submission and exercise.
  private final Map<List<String>, String> found = new HashMap<>();

  /// Knows the mutants of some modules.
  public Mistakes(List<CourseModule> modules) {
    modules.forEach(module -> mutants.put(module, MutantFile.of(module).mutants()));
  }

  /// Looks for the mistake behind an exercise's failures, and remembers it for the reports.
  ///
  /// @param sources the submitted files by their path under `src/main/java`
  public void diagnose(
      CourseModule module, String submission, ExerciseGrade grade, Map<String, String> sources) {
    if (!Set.of(State.WRONG, State.CRASHED, State.TIMED_OUT).contains(grade.state())) {
      return;
    }
    Map<String, List<List<String>>> members = new HashMap<>();
    for (Mutant mutant : mutants.getOrDefault(module, List.of())) {
      if (grade.results().stream().noneMatch(result -> kills(result, mutant))) {
        continue;
      }
      var changes = mutated.computeIfAbsent(mutant, _ -> changedMembers(module, mutant));
      boolean isPresent = !changes.isEmpty();
      for (String path : changes.keySet()) {
        isPresent &=
            members
                .computeIfAbsent(path, _ -> MemberTokens.exact(sources.getOrDefault(path, "")))
                .containsAll(changes.get(path));
      }
      if (isPresent) {
        found.putIfAbsent(List.of(submission, grade.exercise()), mutant.mistake());
      }
    }
  }

  /// The mistake that was identified in an exercise of a submission.
  public Optional<String> of(String submission, ExerciseGrade grade) {
    return Optional.ofNullable(found.get(List.of(submission, grade.exercise())));
  }

  private static boolean kills(TestResult failure, Mutant mutant) {
    String test = failure.shortName().replace('$', '.');
    return mutant.death().verdict() == failure.verdict()
        && mutant.killers().stream().anyMatch(killer -> killer.replace('$', '.').equals(test));
  }

  /// Empty if the mutant only deletes members or does not fit, since that leaves nothing to find.
  private static Map<String, Set<List<String>>> changedMembers(CourseModule module, Mutant mutant) {
    Map<String, Set<List<String>>> changes = new HashMap<>();
    try {
      Map<String, Path> reference = module.solutionSources();
      Editor.apply(module, mutant.edits())
          .forEach((path, text) -> {
            var members = new HashSet<>(MemberTokens.exact(text));
            MemberTokens.exact(Texts.read(reference.get(path))).forEach(members::remove);
            changes.put(path, members);
          });
    } catch (Editor.DoesNotFit e) {
      return Map.of();
    }
    return changes.values().stream().anyMatch(Set::isEmpty) ? Map.of() : changes;
  }
}
