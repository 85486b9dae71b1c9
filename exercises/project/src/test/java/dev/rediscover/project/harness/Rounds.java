package dev.rediscover.project.harness;

import dev.rediscover.lessons.NotJudged;
import dev.rediscover.lessons.fixture.MachineLoad;
import java.util.function.BooleanSupplier;

/// Repeats a scenario that a timer of the server can spoil, such as an election timeout.
///
/// If every round is spoiled on a busy machine, the check is [NotJudged]. On an idle machine the
/// cause is a legal design, such as an immediate retry, and the rest of the check decides.
///
/// @param attempts how many rounds to play at most
/// @param isBusy whether the machine is overloaded now
public record Rounds(int attempts, BooleanSupplier isBusy) {
  public static Rounds atMost(int attempts) {
    return new Rounds(attempts, MachineLoad::isOverloaded);
  }

  /// Plays until `wanted` rounds have counted.
  ///
  /// @param spoiler what keeps a round from counting
  /// @param round returns whether it counts, and throws if the server is wrong
  public void play(int wanted, String spoiler, BooleanSupplier round) {
    int counted = 0;
    int busy = 0;
    for (int attempt = 0; attempt < attempts && counted < wanted; attempt++) {
      if (round.getAsBoolean()) {
        counted++;
      } else if (isBusy.getAsBoolean()) {
        busy++;
      }
    }
    if (counted == 0 && 2 * busy > attempts) {
      throw new NotJudged("the machine was busy, and in all " + attempts + " rounds " + spoiler);
    }
  }
}
