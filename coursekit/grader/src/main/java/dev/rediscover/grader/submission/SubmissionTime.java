package dev.rediscover.grader.submission;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;

/// When a version was submitted. The evidence may give only a range, and a penalty then rests on
/// its start.
///
/// @param source where `earliest` comes from, such as `commit 1a2b3c4`
/// @param doubt why the time is not exact, or the empty string
/// @param isLocal whether the evidence has no time zone, and was read in that of the deadline
@NullMarked
public record SubmissionTime(
    Instant earliest, Instant latest, String source, String doubt, boolean isLocal) {
  private static final ZoneOffset FIRST_ZONE = ZoneOffset.ofHours(14);
  private static final ZoneOffset LAST_ZONE = ZoneOffset.ofHours(-12);

  public SubmissionTime(Instant earliest, Instant latest, String source, String doubt) {
    this(earliest, latest, source, doubt, false);
  }

  public static SubmissionTime at(Instant time, String source) {
    return new SubmissionTime(time, time, source, "");
  }

  public static SubmissionTime unknown(String why) {
    return notAfter(Instant.MAX, why);
  }

  public static SubmissionTime notAfter(Instant latest, String why) {
    return new SubmissionTime(Instant.EPOCH, latest, "", why);
  }

  public SubmissionTime withLocal(boolean local) {
    return new SubmissionTime(earliest, latest, source, doubt, local);
  }

  /// Widens a local time to every time zone that the student may be in.
  ///
  /// @param assumed the zone in which it was read
  public SubmissionTime inAnyZone(ZoneId assumed) {
    if (!isLocal) {
      return this;
    }
    String why = "the zip's file times have no time zone";
    return new SubmissionTime(
        move(earliest, assumed, FIRST_ZONE),
        move(latest, assumed, LAST_ZONE),
        source.isEmpty() ? "" : source + " in the earliest time zone",
        doubt.isEmpty() ? why : doubt + ", and " + why);
  }

  private static Instant move(Instant time, ZoneId from, ZoneOffset to) {
    boolean isUnknown = time.equals(Instant.EPOCH) || time.equals(Instant.MAX);
    return isUnknown ? time : time.atZone(from).withZoneSameLocal(to).toInstant();
  }
}
