package dev.rediscover.lessons.board;

import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.Outcome;
import dev.rediscover.lessons.course.ExerciseId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One exercise after a run: its checks, the simplest first, and what they say together.
///
/// @param id its id, or nothing for checks that belong to no exercise
/// @param checks at least one
public record ExerciseResult(String id, List<CheckResult> checks) {
  /// What the board says of an exercise.
  public enum State {
    DONE("done", "✓"),
    BEGUN("begun", "◐"),
    NOT_STARTED("not started", "·"),
    WAITS("waits for", "·"),
    WRONG("wrong", "✗"),
    TIMED_OUT("timed out", "✗"),
    CRASHED("crashed", "✗"),
    SKIPPED("skipped", "-"),
    NOT_RUN("not run", "·"),
    NOT_JUDGED("not judged", "?");

    final String word;
    final String mark;

    State(String word, String mark) {
      this.word = word;
      this.mark = mark;
    }

    boolean isFailure() {
      return this == WRONG || this == TIMED_OUT || this == CRASHED;
    }
  }

  int passed() {
    return (int) checks.stream().filter(check -> check.outcome() == Outcome.PASSED).count();
  }

  boolean isGreen() {
    return passed() == counted();
  }

  /// How many checks say anything of the exercise: all but the skipped.
  int counted() {
    return (int) checks.stream().filter(check -> check.outcome() != Outcome.SKIPPED).count();
  }

  /// The results of the steps that have checks in this run, in order.
  List<ExerciseResult> steps() {
    var byId = new TreeMap<String, List<CheckResult>>(ExerciseId.IN_ORDER);
    byId.putAll(checks.stream().collect(Collectors.groupingBy(CheckResult::id)));
    return byId.entrySet().stream()
        .filter(step -> ExerciseId.isStep(step.getKey()))
        .map(step -> new ExerciseResult(step.getKey(), step.getValue()))
        .toList();
  }

  int points() {
    return checks.stream().mapToInt(check -> check.points).max().orElse(0);
  }

  public int earned() {
    return state() == State.DONE && !ExerciseId.isStep(id) ? points() : 0;
  }

  /// Small examples before properties and simulations, and each kind by step.
  Stream<CheckResult> simplestFirst() {
    return checks.stream().sorted(Comparator.comparing(check -> check.kind));
  }

  /// The simplest check that failed, once every simpler one has run.
  public Optional<CheckResult> settledFailure() {
    return simplestFirst()
        .takeWhile(check -> !check.isPending())
        .filter(check -> check.outcome().isFailure())
        .findFirst();
  }

  /// The simplest check that failed.
  Optional<CheckResult> firstFailure() {
    return simplestFirst().filter(check -> check.outcome().isFailure()).findFirst();
  }

  public State state() {
    if (firstFailure().isPresent()) {
      return switch (firstFailure().get().outcome()) {
        case WRONG -> State.WRONG;
        case TIMED_OUT -> State.TIMED_OUT;
        default -> State.CRASHED;
      };
    }
    if (counted() == 0) {
      return State.SKIPPED;
    }
    if (passed() == counted()) {
      return State.DONE;
    }
    if (checks.stream().anyMatch(check -> check.outcome() == Outcome.NOT_JUDGED)) {
      return State.NOT_JUDGED;
    }
    if (!waitsFor().isEmpty()) {
      return State.WAITS;
    }
    if (checks.stream().noneMatch(ExerciseResult::saysNotDone)) {
      return State.NOT_RUN;
    }
    return passed() == 0 ? State.NOT_STARTED : State.BEGUN;
  }

  private static boolean saysNotDone(CheckResult check) {
    return check.outcome() == Outcome.NOT_DONE;
  }

  /// The exercise that this one waits for: none of its checks says that it is itself not done.
  String waitsFor() {
    List<String> missing =
        checks.stream()
            .filter(check -> check.outcome() == Outcome.NOT_DONE)
            .flatMap(check -> NotDone.in(check.thrown()).stream())
            .map(NotDone::exercise)
            .toList();
    return missing.contains(ExerciseId.exercise(id))
        ? ""
        : missing.stream().min(ExerciseId.IN_ORDER).orElse("");
  }
}
