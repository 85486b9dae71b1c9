package dev.rediscover.lessons.serve;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.compile.WeekStack;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.lessons.retired.RetiredExercises;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The classes that go before the reference server on the class path: the learner's weeks, with the
/// reference's methods in place of each unfinished exercise.
@NullMarked
public final class LearnerClasses {
  /// The exercises for which `--own-raft` runs the learner's code or nothing, not the reference.
  private static final List<String> EXTENSIONS = List.of("7.6", "7.7", "7.8");

  private final ServedProgram program;
  private final List<ServerPart> parts;
  private final ClassSet classes = new ClassSet();
  private final Map<String, ExerciseState> states = new TreeMap<>(ExerciseId.IN_ORDER);
  private final Map<MemberId, String> ownMethods = new LinkedHashMap<>();

  /// The exercises that run in the learner's retired version, which hides the current one.
  private final Map<String, ExerciseState> retired = new TreeMap<>(ExerciseId.IN_ORDER);

  private final Set<String> failedRetired = new HashSet<>();
  private final List<Mixture> mixtures = new ArrayList<>();

  /// Compiles the weeks that have a finished exercise for the server, and ignores the others.
  ///
  /// @param weeks the learner's modules, in order
  /// @throws ServerError if that code does not compile, or does not fit the server
  public LearnerClasses(Path root, List<Path> weeks, ReferenceServer server, ServedProgram program)
      throws IOException {
    this(root, weeks, server, program, Set.of());
  }

  /// @param incompatible the finished exercises that the reference must replace
  public LearnerClasses(
      Path root,
      List<Path> weeks,
      ReferenceServer server,
      ServedProgram program,
      Set<String> incompatible)
      throws IOException {
    this.program = program;
    parts = program.parts();
    var stack = new WeekStack(root, server.libraries());
    var references = new ClassSet();
    for (Path week : weeks.stream().filter(program::runsCodeOf).toList()) {
      Map<String, ExerciseState> written = ExerciseState.of(week);
      written.replaceAll(
          (id, state) -> incompatible.contains(id) ? ExerciseState.INCOMPATIBLE : state);
      states.putAll(written);
      var old = new RetiredExercises(week);
      addRetired(week, old);
      boolean runsRetired = old.served().stream().anyMatch(retired::containsKey);
      if (!runsRetired
          && parts.stream()
              .flatMap(part -> part.exercises().stream())
              .noneMatch(id -> written.containsKey(id) && isFinished(id))) {
        continue;
      }
      List<String> error = stack.compile(week);
      if (!error.isEmpty()) {
        throw new ServerError(String.join("\n", error));
      }
      ClassSet reference = server.weeks(String.valueOf(week.getFileName()));
      references.addAll(reference);
      StarterMethods starter = StarterMethods.read(root, week, reference);
      add(withoutRetired(ClassSet.read(stack.top()), old), reference, starter);
      // A failure could be due to untested code, which must run as it is.
      if (ownMethods.values().stream().noneMatch(this::isServedUntested)) {
        var served = new LinkedHashMap<>(starter.exercises());
        served.values().removeIf(id -> !isServed(id));
        served
            .entrySet()
            .removeIf(one -> !isFinished(one.getValue()) && classes.method(one.getKey()).isEmpty());
        mixtures.addAll(Mixture.in(week, served, this::isFinished, classes));
      }
    }
    MissingMembers.check(classes, references, server);
    FaultHandlers.addTo(classes, ownMethods);
    try (InputStream report = FaultReport.class.getResourceAsStream("FaultReport.class")) {
      classes.add(Objects.requireNonNull(report).readAllBytes());
    }
  }

  /// Notes the written retired exercises whose files replace given classes.
  private void addRetired(Path week, RetiredExercises old) {
    Map<String, Progress.Result> results = Progress.read(week, Map.of()).retired();
    for (String id : old.served()) {
      Progress.Result last = results.get(id);
      if (last != null && (!last.done() || last.hasAdvice())) {
        failedRetired.add(id);
      } else {
        retired.put(id, last == null ? ExerciseState.UNTESTED : ExerciseState.PASSED);
      }
    }
  }

  private void add(ClassSet mine, ClassSet reference, StarterMethods starter) {
    // The check of the source misses a placeholder in a method that the learner has renamed.
    mine.constants(StringEntry.class)
        .forEach(text -> PlaceholderText.exercise(text.stringValue()).ifPresent(states::remove));
    var graft = new ReferenceGraft(mine, reference, starter);
    graft.addMissingMethods();
    for (Map.Entry<MemberId, String> entry : starter.exercises().entrySet()) {
      MemberId method = entry.getKey();
      String id = entry.getValue();
      if (isFinished(id)) {
        ownMethods.put(method, id);
      } else if (mine.method(method).isPresent()) {
        graft.replace(method);
      } else if (mine.type(method.owner())
              .filter(type -> !FormerlyGiven.isStillGivenIn(type, id))
              .isPresent()
          && activeParts().stream().anyMatch(part -> part.runs(method, id))) {
        throw new ServerError(
            "The reference cannot replace "
                + method.title()
                + ", which you have changed.\n"
                + "Restore its name and types from the starter, or finish exercise "
                + id
                + ".");
      }
    }
    starter.classesWithOnly(id -> !isFinished(id)).forEach(graft::restoreGiven);
    classes.addAll(mine);
  }

  /// Drops the retired classes that no server uses, and those of unfinished or failed exercises.
  /// Their placeholders have the IDs of current exercises.
  private ClassSet withoutRetired(ClassSet mine, RetiredExercises old) {
    Set<String> unused = old.unserved(retired.keySet());
    mine.all().stream()
        .map(type -> type.thisClass().asInternalName())
        .filter(name -> unused.contains(name.replaceFirst("\\$.*", "") + ".java"))
        .toList()
        .forEach(mine::remove);
    return mine;
  }

  private boolean isFinished(String id) {
    return states.get(id) == ExerciseState.PASSED || states.get(id) == ExerciseState.UNTESTED;
  }

  private boolean isServed(String id) {
    return activeParts().stream().anyMatch(part -> part.exercises().contains(id));
  }

  private boolean isServedUntested(String id) {
    return isServed(id) && states.get(id) == ExerciseState.UNTESTED;
  }

  /// The exercises of the first mixture that fails its tests, or none.
  public List<String> incompatible(MixtureCheck check) throws IOException {
    for (Mixture mixture : mixtures) {
      if (check.fails(mixture)) {
        return mixture.own();
      }
    }
    return List.of();
  }

  /// The optional exercises that the program runs. The class of 7.8 extends that of 7.6.
  public List<String> extensions() {
    return EXTENSIONS.stream()
        .filter(id -> program == ServedProgram.OWN_RAFT && isFinished(id))
        .filter(id -> !id.equals("7.8") || isFinished("7.6"))
        .toList();
  }

  private List<ServerPart> activeParts() {
    return parts.stream()
        .map(part ->
            part.exercises().equals(EXTENSIONS)
                ? new ServerPart(part.layer(), extensions(), part.condition(), part.unused())
                : part)
        .filter(part -> !part.exercises().isEmpty())
        .toList();
  }

  public ClassSet classes() {
    return classes;
  }

  /// Shows whose code runs in each layer.
  public List<String> banner() {
    var shown = new TreeMap<String, ExerciseState>(ExerciseId.IN_ORDER);
    failedRetired.forEach(id -> shown.put(id, ExerciseState.FAILED));
    shown.putAll(states);
    shown.putAll(retired);
    return new LayerBanner(program, activeParts(), shown, ownMethods, retired.keySet()).lines();
  }
}
