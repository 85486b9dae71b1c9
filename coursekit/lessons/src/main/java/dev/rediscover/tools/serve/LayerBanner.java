package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The table that `./course serve` prints first.
///
/// @param states the written exercises
/// @param ownMethods the exercise of each method that keeps the learner's code
/// @param choices whose version of each [DesignedClass] runs
/// @param withheld the exercises whose reference a handout lacks
@NullMarked
record LayerBanner(
    ServedProgram program,
    List<ServerPart> parts,
    Map<String, ExerciseState> states,
    Map<MemberId, String> ownMethods,
    List<ClassChoice> choices,
    Set<String> withheld) {
  List<String> lines() {
    var lines = new ArrayList<>(List.of("", row("Layer", "Your code", "Reference", "Runs")));
    String previous = "";
    for (ServerPart part : parts) {
      String layer = part.layer().equals(previous) ? "" : part.layer();
      lines.add(
          row(
              layer,
              cell(part, ownMethods::containsValue),
              cell(part, id -> runsReference(id) && !withheld.contains(id)),
              part.condition()));
      previous = part.layer();
    }
    lines.add("");
    if (ownMethods.isEmpty()) {
      lines.add("None of this server's code is yours yet. " + program.whereToStart());
    }
    note(lines, "This server does not use your", Stream.concat(unusedExercises(), unusedMethods()));
    if (unusedExercises().anyMatch("7.1"::equals)) {
      lines.add("To run your Raft: " + CourseCommand.of("serve", OwnRaftOptions.FLAG));
    }
    note(
        lines,
        "Yours, but not tested since the last edit:",
        inState(ExerciseState.UNTESTED).filter(ownMethods::containsValue));
    note(lines, "Yours, but unfinished:", unfinished());
    choices.stream()
        .filter(choice -> choice.isOwn() || !withheld.contains(choice.type().firstExercise()))
        .forEach(choice -> choice.note().ifPresent(text -> lines.add(text + ".")));
    note(lines, "Missing until you write them:", awaited());
    note(lines, "Yours runs, although it failed its tests:", inState(ExerciseState.IRREPLACEABLE));
    note(lines, "Yours failed its tests, so the reference runs:", inState(ExerciseState.FAILED));
    inState(ExerciseState.FAILED)
        .limit(1)
        .forEach(id -> lines.add("To see why: " + CourseCommand.of("test", id)));
    note(
        lines,
        "Yours failed the test above, so the reference runs:",
        inState(ExerciseState.INCOMPATIBLE));
    if (!lines.getLast().isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  private static String row(String layer, String yours, String reference, String condition) {
    return String.format(Locale.ROOT, "%-21s%-17s%-17s%s", layer, yours, reference, condition);
  }

  private static String cell(ServerPart part, Predicate<String> isShown) {
    List<String> ids = part.exercises().stream().filter(isShown).toList();
    return ids.isEmpty() ? "-" : String.join(" ", ids);
  }

  /// An exercise that spans two designed classes may be in both columns, and an unwritten one in
  /// neither.
  private boolean runsReference(String id) {
    List<ClassChoice> its =
        choices.stream().filter(choice -> choice.type().exercises().contains(id)).toList();
    return its.isEmpty()
        ? !ownMethods.containsValue(id)
        : !its.stream().allMatch(ClassChoice::isOwn);
  }

  private Stream<String> awaited() {
    return withheld.stream()
        .filter(id -> isUsed(id) && !ownMethods.containsValue(id))
        .sorted(ExerciseId.IN_ORDER);
  }

  private Stream<String> unfinished() {
    return ownMethods.values().stream()
        .filter(id -> !states.containsKey(id))
        .distinct()
        .sorted(ExerciseId.IN_ORDER);
  }

  private Stream<String> unusedExercises() {
    return states.keySet().stream().filter(id -> !isUsed(id));
  }

  private Stream<String> unusedMethods() {
    return parts.stream()
        .flatMap(part -> part.unused().stream())
        .filter(name -> ownMethods.keySet().stream().anyMatch(method -> method.isNamedBy(name)));
  }

  private Stream<String> inState(ExerciseState state) {
    return states.keySet().stream().filter(id -> states.get(id) == state && isUsed(id));
  }

  private boolean isUsed(String id) {
    return parts.stream().anyMatch(part -> part.exercises().contains(id));
  }

  private static void note(List<String> lines, String label, Stream<String> items) {
    String list = items.collect(Collectors.joining(", "));
    if (!list.isEmpty()) {
      String wrapped = (label + " " + list + ".").replaceAll("(.{1,78})(?: |$)", "$1\n  ");
      lines.addAll(wrapped.strip().lines().toList());
    }
  }
}
