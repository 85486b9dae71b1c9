package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import org.jspecify.annotations.NullMarked;

/// The parts of an exercise's row that the full and the brief board share.
@NullMarked
final class BoardRow {
  private BoardRow() {}

  static String word(ExerciseResult result, Surroundings around) {
    var state = result.state();
    if (state == ExerciseResult.State.DONE && !around.module().isWhole(result)) {
      return "passes";
    }
    return state == ExerciseResult.State.WAITS ? state.word + " " + result.waitsFor() : state.word;
  }

  static String columns(String left, String word, String checks) {
    return Layout.padded(left, 55) + Layout.padded(word, 14) + Layout.padded(checks, 6);
  }
}
