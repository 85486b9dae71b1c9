package dev.rediscover.tools.blame;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.worker.Processes;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// `./course blame`: takes a failing check, and reports which of the learner's methods the
/// reference must replace for it to pass.
@NullMarked
public final class Blame {
  private Blame() {}

  /// Whether an ID names a guided exercise or step in which the learner writes methods.
  public static boolean appliesTo(String id) {
    return ExerciseId.week(id) > 0 && !ExerciseId.isQuestion(id);
  }

  /// Whether a check of the module's last run was wrong, crashed or timed out.
  public static boolean hasFailed(Path module) {
    return !CheckTrials.failedLast(module).isEmpty();
  }

  /// The weeks whose tests should run before the module's. Those of the server take many minutes,
  /// whereas a week's are quick and find most mistakes.
  public static List<Path> weeksToTestFirst(Workspace workspace) {
    List<Path> weeks = Suspects.weeksOf(workspace);
    boolean isKnown = !workspace.property("test").isEmpty() || hasFailed(workspace.module());
    return isKnown || weeks.contains(workspace.module()) ? List.of() : weeks;
  }

  /// Runs [#trace] for a command, which a signal may end.
  public static boolean compileAndTrace(Workspace workspace, String ids) {
    List<String> error = new ModuleCompiler(workspace).compile();
    if (!error.isEmpty()) {
      throw new DeskError(String.join("\n", error));
    }
    var stop = new Thread(Processes::killChildren);
    Runtime.getRuntime().addShutdownHook(stop);
    try {
      return trace(workspace, ids, System.out::println, () -> stop.getState() != Thread.State.NEW);
    } finally {
      Processes.removeHookOrAwaitExit(stop);
    }
  }

  /// Traces the first failing check in a compiled workspace. In a whole module, it passes over the
  /// checks for which it finds no cause.
  ///
  /// @param ids an exercise or some of its steps, separated by commas; empty for the whole module
  /// @param isCancelled once true, the search throws as soon as its worker ends
  /// @return whether the search has ended with a verdict on a check
  /// @throws DeskError if there is nothing to substitute or to run
  public static boolean trace(
      Workspace workspace, String ids, Consumer<String> out, BooleanSupplier isCancelled) {
    Consumer<String> say =
        text -> text.lines().forEach(line -> Layout.paragraph(line).forEach(out));
    var suspects = new Suspects(workspace, ExerciseId.exercise(ids.replaceFirst(",.*", "")));
    String scope = ids.isEmpty() ? workspace.name() : ids.replace(",", ", ");
    out.accept("Looking for a failing check of " + scope + " ...");
    try (var trials =
        new CheckTrials(workspace.with("exercise", ids).with("week", ""), isCancelled)) {
      Optional<TestResult> failure = trials.nextFailure(out);
      if (failure.isEmpty()) {
        say.accept(trials.nothingFound());
      }
      while (failure.isPresent()) {
        out.accept(Layout.row("found", failure.get().shortName()));
        MethodSearch.Verdict verdict = new MethodSearch(trials, suspects, out).run();
        // A long search has scrolled everything above it out of view.
        out.accept("");
        FailureSummary.of(failure.get()).forEach(out);
        say.accept("\n" + verdict.text());
        if (verdict.hasCause() || !ids.isEmpty()) {
          return true;
        }
        say.accept("\nLooking for another failing check ...");
        failure = trials.nextFailure(out);
        if (failure.isEmpty()) {
          out.accept("There is none.");
        }
      }
      return false;
    }
  }
}
