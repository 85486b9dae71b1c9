package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.progress.CurrentCode;
import dev.rediscover.lessons.progress.LearnerCode;
import dev.rediscover.lessons.progress.RetiredPasses;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.project.ProjectServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/// What is known of a module's exercises from this run and earlier ones: kept in
/// `.progress/progress.txt`, a line for each exercise or step that was tested whole. Each
/// [ProjectServer] other than the Java one has its own file, under `.progress/servers`.
///
/// A pass is **stale** once the [LearnerCode] that earned it has changed. It counts again after a
/// retest, or when that code is restored.
///
/// @param results the last result of each exercise by its id
/// @param stale the IDs of the stale results
/// @param retired the [RetiredPasses], which keep their points but count for no current exercise
public record Progress(
    Map<String, Result> results, Set<String> stale, Map<String, Result> retired) {
  /// @param done whether all its checks passed
  /// @param points what that earned
  /// @param code the fingerprint of the code that was tested
  public record Result(boolean done, int points, String code) {
    private String line(String id, String state) {
      return id + " " + state + " " + points + " " + code;
    }
  }

  /// Progress without stale or retired results.
  public Progress(Map<String, Result> results) {
    this(results, Set.of(), Map.of());
  }

  /// What earlier runs have left.
  public static Progress read(Path module) {
    return read(module, ProjectServer.optionsOfThisJvm());
  }

  /// The file with the results of the server that the options select.
  public static Path file(Path module, Map<String, String> options) {
    return StateFile.RESULTS.path(module, options);
  }

  /// The results of the server that the options select.
  public static Progress read(Path module, Map<String, String> options) {
    var results = new TreeMap<String, Result>(ExerciseId.IN_ORDER);
    var retired = new TreeMap<String, Result>(ExerciseId.IN_ORDER);
    for (String line : StateFile.RESULTS.read(module, options)) {
      String[] words = line.split(" ");
      if (words.length == 4 && words[2].matches("\\d{1,6}")) {
        boolean passed = words[1].equals("done") || words[1].equals("stale");
        var result = new Result(passed, Integer.parseInt(words[2]), words[3]);
        if (!RetiredPasses.isRetired(words[0], result.code)) {
          results.put(words[0], result);
        } else if (passed && RetiredPasses.wasExercise(words[0], result.points)) {
          retired.put(words[0], result);
        }
      }
    }
    return results.isEmpty() && retired.isEmpty()
        ? new Progress(results)
        : new Progress(results, Set.of(), retired).against(CurrentCode.of(module, options));
  }

  /// Finds the stale results. The other passes of an older release adopt the current code.
  private Progress against(LearnerCode code) {
    var all = new TreeMap<String, Result>(ExerciseId.IN_ORDER);
    var changed = new HashSet<String>();
    results.forEach((id, result) -> {
      all.put(id, result);
      boolean mayAdopt = LearnerCode.isLegacy(result.code) || !ProjectTrack.isStage(id);
      if (result.done && code.isStale(id, result.code)) {
        changed.add(id);
      } else if (result.done && mayAdopt && code.isWritten(id)) {
        all.put(id, new Result(true, result.points, code.fingerprint(id, "")));
      } else if (!result.done && !ProjectTrack.isStage(id) && code.isUntouched(id)) {
        // It would hide a solution that arrives later from another computer.
        all.remove(id);
      }
    });
    return new Progress(all, changed, retired);
  }

  /// The progress after a run, in which each result has the fingerprint of its own code.
  ///
  /// @param tested the results of the run's exercises and steps
  /// @param whole the IDs of those that ran in full
  public Progress after(
      RunResult run,
      List<ExerciseResult> tested,
      List<String> whole,
      WholeModule module,
      LearnerCode code) {
    UnaryOperator<String> fingerprint =
        id -> {
          Result last = results.get(id);
          return code.fingerprint(id, last != null && last.done ? last.code : "");
        };
    return with(tested, whole, fingerprint)
        .withFinishedSteps(run, module, fingerprint)
        .against(code);
  }

  /// Only the results that are still the same remain stale.
  private Progress replacedBy(Map<String, Result> all) {
    var remaining = new HashSet<>(stale);
    remaining.removeIf(id -> !results.get(id).equals(all.get(id)));
    return new Progress(all, remaining, retired);
  }

  /// With the results of a run in the place of earlier ones.
  ///
  /// @param whole the ids of the exercises of which all checks were asked for
  private Progress with(List<ExerciseResult> run, List<String> whole, UnaryOperator<String> code) {
    var all = new TreeMap<String, Result>(ExerciseId.IN_ORDER);
    all.putAll(results);
    for (ExerciseResult exercise : run) {
      if (exercise.state() == ExerciseResult.State.NOT_RUN
          || exercise.state() == ExerciseResult.State.NOT_JUDGED
          || exercise.state() == ExerciseResult.State.SKIPPED) {
        // The run decided nothing, so the earlier result stands.
        if (exercise.state() == ExerciseResult.State.SKIPPED
            && !ProjectTrack.isStage(exercise.id())
            && !isDone(exercise.id())) {
          // Without any result, every command would test it again.
          all.putIfAbsent(exercise.id(), new Result(false, 0, code.apply(exercise.id())));
        }
        continue;
      }
      if (exercise.state() == ExerciseResult.State.WAITS && isStale(exercise.id())) {
        // It stays stale, so that it is retested once the code that it now calls is written.
        continue;
      }
      boolean done = exercise.state() == ExerciseResult.State.DONE;
      if (whole.contains(exercise.id())) {
        all.put(exercise.id(), new Result(done, exercise.earned(), code.apply(exercise.id())));
      } else if (!done) {
        // A part of it is red: so is the whole, whatever it was before.
        all.put(exercise.id(), new Result(false, 0, code.apply(exercise.id())));
      }
    }
    return replacedBy(all);
  }

  /// Counts an exercise of the run as done once all its steps are, even if they ran separately.
  private Progress withFinishedSteps(
      RunResult run, WholeModule module, UnaryOperator<String> code) {
    var all = new TreeMap<String, Result>(ExerciseId.IN_ORDER);
    all.putAll(results);
    for (ExerciseResult exercise : run.numbered()) {
      List<String> steps = module.stepsOf(exercise.id());
      if (!steps.isEmpty()
          && !isDone(exercise.id())
          && exercise.state() == ExerciseResult.State.DONE
          && steps.stream().allMatch(this::isDone)) {
        all.put(
            exercise.id(), new Result(true, module.pointsOf(exercise), code.apply(exercise.id())));
      }
    }
    return replacedBy(all);
  }

  public void write(Path module) {
    write(module, ProjectServer.optionsOfThisJvm());
  }

  /// Stores the results of the server that the options select, unless the file already has them.
  public void write(Path module, Map<String, String> options) {
    var lines = new ArrayList<String>();
    results.forEach((id, result) -> {
      String state = isStale(id) ? "stale" : result.done ? "done" : "open";
      lines.add(result.line(id, state));
    });
    retired.forEach((id, pass) -> lines.add(pass.line(id, "done")));
    if (!StateFile.RESULTS.holds(module, options, lines)) {
      StateFile.RESULTS.write(module, options, lines);
    }
  }

  /// Whether the current version passes. A step without a result of its own has its exercise's.
  public boolean isDone(String id) {
    Result result = results.getOrDefault(id, results.get(ExerciseId.exercise(id)));
    return result != null && result.done && !isStale(id);
  }

  /// Whether an exercise or step passed with code that has changed since.
  public boolean isStale(String id) {
    return stale.contains(results.containsKey(id) ? id : ExerciseId.exercise(id));
  }

  /// What a board appends to the title of an exercise or step.
  public String note(String id) {
    return isStale(id) ? " (stale)" : "";
  }

  /// The points of all passes, including the retired ones.
  public int points() {
    return points(results.keySet()) + retiredPoints();
  }

  /// The points of the retired passes, less what the same code has since earned under another ID.
  public int retiredPoints() {
    return retired.entrySet().stream()
        .mapToInt(pass -> pass.getValue().points - points(RetiredPasses.successors(pass.getKey())))
        .filter(rest -> rest > 0)
        .sum();
  }

  private int points(Collection<String> ids) {
    return ids.stream().filter(this::isDone).mapToInt(id -> results.get(id).points).sum();
  }

  /// The exercises that count as done although the code has changed since they were tested.
  ///
  /// @param isCurrent takes an ID and its fingerprint
  public List<String> earlier(BiPredicate<String, String> isCurrent) {
    return results.entrySet().stream()
        .filter(entry ->
            isDone(entry.getKey()) && !isCurrent.test(entry.getKey(), entry.getValue().code))
        .map(Map.Entry::getKey)
        .filter(id -> !ExerciseId.isStep(id))
        .toList();
  }
}
