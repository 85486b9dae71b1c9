package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.checkpoints.Transcript.Command;
import dev.rediscover.acceptance.checkpoints.Transcript.Step;
import java.io.IOException;
import java.util.ArrayList;

/// Follows the server session of a week's wrap-up in a learner's clone.
final class WrapUp {
  private final LearnerClone clone;
  private String page = "";

  WrapUp(LearnerClone clone) {
    this.clone = clone;
  }

  void follow(int week) throws IOException {
    clone.solveThrough(week);
    followAsSolved(week);
  }

  /// Follows the session on the clone's current code, and returns the output of its servers.
  String followAsSolved(int week) throws IOException {
    clone.type("rm -rf data").succeed();
    page = clone.page(week, "wrap-up.md");
    return Terminals.follow(clone, Transcript.read(page));
  }

  void followOnTheReference() throws IOException {
    Terminals.follow(clone, Transcript.read(page.replace("$ ./course serve", "$ ./serve")));
  }

  /// Repeats the steps on empty data, up to a command that must now give the wrong output.
  void followUntil(String command, String wrongOutput) throws IOException {
    clone.type("rm -rf data").succeed();
    var steps = new ArrayList<Step>();
    for (Step step : Transcript.read(page)) {
      if (step instanceof Command(String line, String output) && line.contains(command)) {
        assertThat(output).isNotEqualTo(wrongOutput);
        steps.add(new Command(line, wrongOutput));
        Terminals.follow(clone, steps);
        return;
      }
      steps.add(step);
    }
    throw new AssertionError("The page has no command with: " + command);
  }
}
