package dev.rediscover.lessons.board;

import com.google.gson.stream.JsonWriter;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.io.StringWriter;

/// The machine-readable report of a run, `target/board.json`, for whoever grades many of them.
public final class Json {
  private Json() {}

  public static String of(RunResult run) {
    var text = new StringWriter();
    var json = new JsonWriter(text);
    json.setIndent("  ");
    Unchecked.run(() -> write(json, run));
    return text + "\n";
  }

  private static void write(JsonWriter json, RunResult run) throws IOException {
    var numbered = run.numbered();
    json.beginObject();
    json.name("module").value(run.module());
    json.name("green").value(run.isGreen());
    json.name("success").value(RunVerdict.succeeds(run));
    json.name("partial").value(run.partial());
    json.name("tests").value(run.tests());
    json.name("failed").value(run.failed());
    json.name("skipped").value(run.skipped());
    json.name("points").value(numbered.stream().mapToInt(one -> earned(run, one)).sum());
    json.name("pointsMax").value(numbered.stream().mapToInt(ExerciseResult::points).sum());
    json.name("exercises").beginArray();
    for (ExerciseResult exercise : run.exercises()) {
      json.beginObject();
      json.name("id").value(exercise.id());
      json.name("state").value(state(run, exercise).word);
      json.name("waitsFor").value(exercise.waitsFor());
      json.name("points").value(earned(run, exercise));
      json.name("pointsMax").value(exercise.points());
      json.name("checks").beginArray();
      for (CheckResult check : exercise.checks()) {
        json.beginObject();
        json.name("test").value(check.testName());
        json.name("outcome").value(check.outcome().word());
        json.name("reason").value(reason(check));
        json.endObject();
      }
      json.endArray().endObject();
    }
    json.endArray().endObject();
  }

  /// An exercise of which only some steps were selected is at best begun.
  private static ExerciseResult.State state(RunResult run, ExerciseResult exercise) {
    boolean isPart = run.namesSteps() && !run.selection().includes(exercise.id());
    return isPart && exercise.state() == ExerciseResult.State.DONE
        ? ExerciseResult.State.BEGUN
        : exercise.state();
  }

  private static int earned(RunResult run, ExerciseResult exercise) {
    return state(run, exercise) == ExerciseResult.State.DONE ? exercise.points() : 0;
  }

  private static String reason(CheckResult check) {
    boolean said = check.thrown() != null && check.thrown().getMessage() != null;
    return check.reason().isEmpty() && said ? check.thrown().getMessage() : check.reason();
  }
}
