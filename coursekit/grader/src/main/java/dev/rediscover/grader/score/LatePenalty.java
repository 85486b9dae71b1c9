package dev.rediscover.grader.score;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// How late some work is, and on what evidence.
///
/// @param time when it was submitted, or the epoch if that is unknown
/// @param share what is left of its points, from 0 to 1
/// @param basis the time and its source for the reports, or the empty string
/// @param doubt why the work may be late enough for a lower `share`, or the empty string
/// @param leastShare what would be left at the latest possible time
@NullMarked
public record LatePenalty(
    Instant time, double days, double share, String basis, String doubt, double leastShare) {
  public static final LatePenalty NONE = new LatePenalty(Instant.EPOCH, 0, 1, "", "", 1);

  /// Such as `2 days late (2027-02-03 10:15:00 +01:00, commit 1a2b3c4d5): 80% of the points count`.
  public String describe() {
    if (days == 0) {
      return "The version that counts: " + basis;
    }
    return Grades.number(days)
        + (days == 1 ? " day late (" : " days late (")
        + basis
        + "): "
        + Grades.number(100 * share)
        + "% of the points count";
  }
}
