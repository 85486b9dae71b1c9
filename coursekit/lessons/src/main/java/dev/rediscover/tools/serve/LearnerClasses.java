package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.tools.compile.WeekStack;
import java.io.IOException;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The classes that go before the reference server on the class path: the learner's weeks, with the
/// reference's methods in place of each unfinished exercise. A [DesignedClass] is chosen as a
/// whole. A handout may have only the starter in place of a week's reference.
@NullMarked
public final class LearnerClasses {
  /// The exercises for which `--own-raft` runs the learner's code or nothing, not the reference.
  private static final List<String> EXTENSIONS = List.of("7.6", "7.7", "7.8");

  private final ServedProgram program;
  private final List<ServerPart> parts;
  private final ClassSet classes = new ClassSet();
  private final Map<String, ExerciseState> states = new TreeMap<>(ExerciseId.IN_ORDER);
  private final Map<MemberId, String> ownMethods = new LinkedHashMap<>();
  private final List<ClassChoice> choices = new ArrayList<>();
  private final Set<String> withheld = new HashSet<>();
  private final List<Mixture> mixtures = new ArrayList<>();

  /// Compiles the weeks that have a finished exercise for the server, and ignores the others.
  ///
  /// @param weeks the learner's modules, in order
  /// @param incompatible the finished exercises that the reference must replace
  /// @throws ServerError if that code does not compile, or does not fit the server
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
      boolean isAlone = HandoutLayout.lacksReference(root, week);
      if (isAlone) {
        withheld.addAll(Lesson.read(week).sections().keySet());
        written.replaceAll(
            (_, state) -> state == ExerciseState.FAILED ? ExerciseState.IRREPLACEABLE : state);
      }
      states.putAll(written);
      if (parts.stream()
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
      add(ClassSet.read(stack.top()), reference, starter);
      // A failure could be due to untested code, which must run as it is.
      if (!isAlone && ownMethods.values().stream().noneMatch(this::isServedUntested)) {
        var served = new LinkedHashMap<>(starter.graftable().exercises());
        served.values().removeIf(id -> !isServed(id));
        served
            .entrySet()
            .removeIf(one -> !isFinished(one.getValue()) && classes.method(one.getKey()).isEmpty());
        mixtures.addAll(Mixture.in(week, served, this::isFinished, classes));
      }
    }
    MissingMembers.check(classes, references, server);
    ExerciseHooks.addFaultReports(classes, ownMethods);
    copyIntoServer(FaultReport.class);
  }

  /// Makes the learner's methods leave an [ExecutionRecord].
  public void recordExecution() {
    ExerciseHooks.addExecutionRecords(classes, ownMethods);
    copyIntoServer(ExecutionRecord.class);
  }

  private void copyIntoServer(Class<?> type) {
    classes.add(FileBytes.resource(type, type.getSimpleName() + ".class").orElseThrow());
  }

  private void add(ClassSet mine, ClassSet reference, StarterMethods starter) {
    // The check of the source misses a placeholder in a method that the learner has renamed.
    mine.constants(StringEntry.class)
        .forEach(text -> PlaceholderText.exercise(text.stringValue()).ifPresent(states::remove));
    var graft = new ReferenceGraft(mine, reference, starter);
    graft.addMissingMethods();
    for (Map.Entry<MemberId, String> entry : starter.graftable().exercises().entrySet()) {
      MemberId method = entry.getKey();
      String id = entry.getValue();
      if (isFinished(id)) {
        ownMethods.put(method, id);
      } else if (mine.method(method).isPresent()) {
        graft.replace(method);
      } else if (mine.type(method.owner()).isPresent()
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
    starter.designed().forEach(type -> choose(type, mine, reference));
    classes.addAll(mine);
  }

  private void choose(DesignedClass type, ClassSet mine, ClassSet reference) {
    ClassChoice choice = ClassChoice.of(type, mine, states);
    choices.add(choice);
    if (choice.isOwn()) {
      ownMethods.putAll(type.written(mine));
      type.stubOut(mine, choice.unwritten());
    } else {
      type.useReference(mine, reference);
    }
  }

  private boolean isFinished(String id) {
    return states.get(id) == ExerciseState.PASSED
        || states.get(id) == ExerciseState.UNTESTED
        || states.get(id) == ExerciseState.IRREPLACEABLE;
  }

  /// Refuses to start if a flag needs an exercise for which there is neither the learner's code nor
  /// a reference.
  ///
  /// @throws ServerError with the exercises to write
  public void requireCodeFor(List<String> flags) {
    List<String> awaited =
        activeParts().stream()
            .filter(part -> part.isSelectedBy(flags))
            .flatMap(part -> part.exercises().stream())
            .filter(id -> withheld.contains(id) && !isFinished(id))
            .toList();
    if (!awaited.isEmpty()) {
      throw new ServerError(
          "This server waits for your code of "
              + String.join(", ", awaited)
              + ".\nThe reference cannot stand in before the class's last release.");
    }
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
    return new LayerBanner(program, activeParts(), states, ownMethods, choices, withheld).lines();
  }
}
