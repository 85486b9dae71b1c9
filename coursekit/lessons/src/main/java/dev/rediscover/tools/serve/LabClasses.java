package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.source.ReferenceSources;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The classes that go first on a lab's class path: the learner's weeks, with the reference's
/// methods in place of each exercise that is not started. Unlike the server, a lab runs a partly
/// written or failing exercise as it is, because it shows the effect of each step.
@NullMarked
public final class LabClasses {
  private final ClassSet completed = new ClassSet();

  /// The exercise of each method in the classes that the lab uses.
  private final Map<MemberId, String> exercises = new HashMap<>();

  private final Set<String> notStarted = new HashSet<>();

  /// @param workspace the lab's module, compiled
  /// @param weeks the learner's modules, of which only those on the class path count
  public LabClasses(Workspace workspace, List<Path> weeks, String mainClass) throws IOException {
    Set<String> main = Set.of(mainClass.replace('.', '/'));
    Set<String> used = UsedClasses.from(main, completed, workspace.classPath());
    // The reference of a later week may use more classes of an earlier one.
    for (Path week : weeks.reversed()) {
      Path classes = week.resolve("target/classes");
      Path sources = week.resolve(SourcePaths.MAIN);
      if (workspace.classPath().contains(classes)
          && used.stream().anyMatch(name -> Files.exists(sources.resolve(name + ".java")))) {
        complete(workspace.root(), week, ClassSet.read(classes));
        used = UsedClasses.from(main, completed, workspace.classPath());
      }
    }
    Set<String> owners = used;
    exercises.keySet().removeIf(method -> !owners.contains(method.owner()));
  }

  private void complete(Path root, Path week, ClassSet mine) throws IOException {
    String number = String.valueOf(week.getFileName()).replaceAll("\\D", "");
    ClassSet reference = ClassSet.referenceOf(Integer.parseInt(number));
    StarterMethods starter = StarterMethods.read(root, week, reference);
    exercises.putAll(starter.exercises());
    ExerciseSources code = ExerciseSources.of(week);
    for (String id : Set.copyOf(starter.exercises().values())) {
      if (code.isUntouched(id)) {
        notStarted.add(id);
      }
    }

    var graft = new ReferenceGraft(mine, reference, starter);
    graft.addMissingMethods();
    starter
        .exercises()
        .forEach((method, id) -> {
          if (notStarted.contains(id) && mine.method(method).isPresent()) {
            graft.replace(method);
          }
        });
    completed.addAll(mine);
  }

  public ClassSet classes() {
    return completed;
  }

  /// Says whose code runs, unless all of it is the learner's.
  public List<String> banner() {
    String reference = ids(true);
    String own = ids(false);
    return reference.isEmpty()
        ? List.of()
        : List.of(
            "Your code: " + (own.isEmpty() ? "none yet" : own),
            "Reference: " + reference + " (not started)",
            "");
  }

  private String ids(boolean isReference) {
    return exercises.values().stream()
        .filter(id -> notStarted.contains(id) == isReference)
        .distinct()
        .sorted(ExerciseId.IN_ORDER)
        .collect(Collectors.joining(" "));
  }
}
