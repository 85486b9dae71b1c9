package dev.rediscover.prediction;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.question.Prediction;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@Exercise("3.21")
class LogPredictionsTest {
  @Test
  void torn_isWhatTheNextStartFinds() throws IOException {
    Prediction.of("3.21", LogPredictions.torn())
        .inTheForm("four numbers, such as 0 23 23 50", "(\\d+ ){3}\\d+")
        .lookAgainAt(
            "the valid prefix ends after a complete command, but not every complete command is valid")
        .is("b6d2987d5e410f6e");
  }

  @Test
  @Exercise("3.22")
  void safe_isWhatAPowerCutLeaves() throws IOException {
    Prediction.of("3.22", LogPredictions.safe())
        .inTheForm("three numbers, such as 0 27 77", "(\\d+ ){2}\\d+")
        .lookAgainAt(
            "an fsync is due a second after the previous one began, with or without a"
                + " new write, and it covers every earlier write")
        .is("823f5c79a1b9b96a");
  }

  @Test
  @Exercise("3.23")
  void photograph_hasWhatWasThere() {
    Prediction.of("3.23", LogPredictions.photograph())
        .inTheForm("each key followed by its value, such as d4 a1", "[a-e]\\d( [a-e]\\d)*")
        .lookAgainAt(
            "a snapshot writes each original entry once: when the scan reaches it, or"
                + " just before it changes")
        .is("fc47310cb0c87850");
  }
}
