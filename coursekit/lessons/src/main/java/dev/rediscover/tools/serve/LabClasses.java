package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
///
/// A [DesignedClass] is the learner's once its first exercise is started. The events of its
/// exercises that are not started then do nothing. Nor can the reference stand in for an exercise
/// that extends the learner's own methods. A handout may lack the reference, and the placeholders
/// then stay.
@NullMarked
public final class LabClasses {
  private final ClassSet completed = new ClassSet();

  /// The exercise of each method in the classes that the lab uses.
  private final Map<MemberId, String> exercises = new HashMap<>();

  private final Set<String> notStarted = new HashSet<>();

  /// The exercises that are not started, and that extend one that is.
  private final Set<String> extensions = new HashSet<>();

  /// The exercises whose reference a handout lacks.
  private final Set<String> withheld = new HashSet<>();

  private final List<DesignedClass> designed = new ArrayList<>();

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
    designed.removeIf(type -> !owners.contains(type.constructor().owner()));
  }

  private void complete(Path root, Path week, ClassSet mine) throws IOException {
    boolean isAlone = HandoutLayout.lacksReference(root, week);
    ClassSet reference = ClassSet.referenceOf(week);
    StarterMethods starter = StarterMethods.read(root, week, isAlone ? mine : reference);
    exercises.putAll(starter.exercises());
    ExerciseSources code = ExerciseSources.of(week);
    Set<String> ids = Set.copyOf(starter.exercises().values());
    List<String> started = ids.stream().filter(id -> !code.isUntouched(id)).toList();
    for (String id : ids) {
      if (!started.contains(id)) {
        notStarted.add(id);
        if (started.stream().anyMatch(earlier -> code.isExtendedBy(earlier, id))) {
          extensions.add(id);
        }
      }
    }

    if (isAlone) {
      withheld.addAll(ids);
    } else {
      graft(mine, reference, starter);
    }
    for (DesignedClass type : starter.designed()) {
      if (isOwn(type)) {
        designed.add(type);
        type.stubOut(mine, stubs(type));
      } else if (!isAlone) {
        designed.add(type);
        type.useReference(mine, reference);
      }
    }
    completed.addAll(mine);
  }

  private void graft(ClassSet mine, ClassSet reference, StarterMethods starter) {
    var graft = new ReferenceGraft(mine, reference, starter);
    graft.addMissingMethods();
    starter
        .graftable()
        .exercises()
        .forEach((method, id) -> {
          if (notStarted.contains(id) && mine.method(method).isPresent()) {
            graft.replace(method);
          }
        });
  }

  private boolean isOwn(DesignedClass type) {
    return !notStarted.contains(type.firstExercise());
  }

  private List<String> stubs(DesignedClass type) {
    return type.exercises().stream().filter(notStarted::contains).toList();
  }

  public ClassSet classes() {
    return completed;
  }

  /// Says whose code runs, unless all of it is the learner's.
  public List<String> banner() {
    var own = new HashMap<>(exercises);
    own.values().removeAll(notStarted);
    var reference = new HashMap<>(exercises);
    reference.values().retainAll(notStarted);
    var awaited = new HashMap<>(reference);
    awaited.values().retainAll(withheld);
    designed.forEach(type -> awaited.keySet().removeAll(type.events().keySet()));
    reference.values().removeAll(withheld);
    var missing = new HashMap<>(reference);
    missing.values().retainAll(extensions);
    designed.forEach(type -> missing.keySet().removeAll(type.events().keySet()));
    reference.keySet().removeAll(missing.keySet());
    var notes = new ArrayList<String>();
    if (!awaited.isEmpty()) {
      notes.add("Not started: " + ids(awaited) + " (the lab stops if it needs one)");
    }
    if (!missing.isEmpty()) {
      notes.add(
          "Missing: " + ids(missing) + " (not started; the reference cannot extend your code)");
    }
    for (DesignedClass type : designed) {
      if (isOwn(type)) {
        reference.keySet().removeAll(type.events().keySet());
        if (!stubs(type).isEmpty()) {
          notes.add(type.describeStubs(stubs(type)));
        }
      } else if (own.keySet().removeAll(type.events().keySet())) {
        notes.add(
            "The reference's " + type.title() + " runs until you start " + type.firstExercise());
      }
    }
    if (reference.isEmpty() && notes.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<>(List.of("Your code: " + (own.isEmpty() ? "none yet" : ids(own))));
    if (!reference.isEmpty()) {
      lines.add("Reference: " + ids(reference) + " (not started)");
    }
    lines.addAll(notes);
    lines.add("");
    return List.copyOf(lines);
  }

  private static String ids(Map<MemberId, String> methods) {
    return methods.values().stream()
        .distinct()
        .sorted(ExerciseId.IN_ORDER)
        .collect(Collectors.joining(" "));
  }
}
