package dev.rediscover.grader.submission;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// When a version was submitted. The evidence may give only a range, and a penalty then rests on
/// its start.
///
/// @param source where `earliest` comes from, such as `commit 1a2b3c4`
/// @param doubt why the time is not exact, or the empty string
@NullMarked
public record SubmissionTime(Instant earliest, Instant latest, String source, String doubt) {
  public static SubmissionTime at(Instant time, String source) {
    return new SubmissionTime(time, time, source, "");
  }

  public static SubmissionTime unknown(String why) {
    return notAfter(Instant.MAX, why);
  }

  public static SubmissionTime notAfter(Instant latest, String why) {
    return new SubmissionTime(Instant.EPOCH, latest, "", why);
  }
}
