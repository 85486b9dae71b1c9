package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.source.Identifiers;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import dev.rediscover.workshop.lesson.LessonCheck;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Checks that a mutant names a test of the step in which a learner would make its mistake. An
/// exercise without steps counts as one step.
@NullMarked
final class MutantSteps {
  private final CourseModule module;
  private final Workbench bench;
  private final Map<String, List<Set<Region>>> stepsByExercise = new HashMap<>();
  private final Map<String, List<Member>> helpersByFile = new HashMap<>();

  MutantSteps(CourseModule module, Workbench bench) {
    this.module = module;
    this.bench = bench;
  }

  /// @param changed the mutant's files, by path under `src/main/java`
  /// @param killers the full names of the tests that must fail
  Optional<Problem> check(Mutant mutant, Map<String, String> changed, List<String> killers) {
    if (module.isServer() || module.isDesign()) {
      return Optional.empty();
    }
    var edited = new TreeSet<String>(ExerciseId.IN_ORDER);
    changed.forEach((path, text) -> {
      Marked reference = bench.tree(module).sources().get("java/" + path);
      if (reference != null) {
        edited.addAll(editedSteps(reference, text));
      }
    });
    if (!mutant.step().isEmpty()) {
      edited.clear();
      edited.add(mutant.step());
    }
    if (edited.isEmpty()
        || bench.tests(module).stream()
            .anyMatch(test ->
                killers.contains(test.test())
                    && edited.contains(ExerciseId.ofStep(test.exercise(), test.step())))) {
      return Optional.empty();
    }
    String steps = String.join(" or ", edited);
    return Optional.of(
        Problem.at(
            mutant.where(),
            "\"" + mutant.mistake() + "\" must name a test of " + steps + ", whose code it edits"));
  }

  private List<String> editedSteps(Marked reference, String mutated) {
    List<Member> helpers = helpersByFile.computeIfAbsent(reference.name(), _ -> helpers(reference));
    return reference.regions().stream()
        .filter(region -> region.kind() == Region.Kind.EXERCISE)
        .filter(region -> !codeOf(region, reference, helpers).stream().allMatch(mutated::contains))
        .map(this::stepOf)
        .toList();
  }

  /// The members that the starter lacks.
  private static List<Member> helpers(Marked file) {
    List<Region> removed =
        file.regions().stream().filter(region -> region.kind() == Region.Kind.SOLUTION).toList();
    return SourceMembers.withTypes(String.join("\n", file.lines())).stream()
        .filter(member ->
            removed.stream().anyMatch(r -> r.begin() < member.first() && member.last() < r.end()))
        .toList();
  }

  /// The text of a region, and of each helper that it uses directly or through other helpers.
  private static Set<String> codeOf(Region region, Marked file, List<Member> helpers) {
    var code = new HashSet<>(Set.of(text(file, region.begin(), region.end())));
    int before;
    do {
      before = code.size();
      Set<String> names = Identifiers.in(String.join("\n", code));
      helpers.stream()
          .filter(helper -> names.contains(helper.name()))
          .forEach(helper -> code.add(text(file, helper.first(), helper.last())));
    } while (code.size() > before);
    return code;
  }

  private static String text(Marked file, int firstLine, int lastLine) {
    return String.join("\n", file.lines().subList(firstLine - 1, lastLine));
  }

  private String stepOf(Region region) {
    List<Set<Region>> steps =
        stepsByExercise.computeIfAbsent(
            region.exercise(), id -> LessonCheck.regionsByStep(module, bench.tree(module), id));
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).contains(region)) {
        return region.exercise() + "." + (i + 1);
      }
    }
    return region.exercise();
  }
}
