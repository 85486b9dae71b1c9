package dev.rediscover.workshop.dating;

import dev.rediscover.workshop.submission.CloneHistory.Commit;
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

  /// A rebase or an amend renews the commit date but not the author date, so the earlier one
  /// counts.
  public static SubmissionTime of(Commit commit) {
    String source = "commit " + commit.id().substring(0, 9);
    Instant committed = commit.committed();
    if (commit.isShallow()) {
      String doubt = "it is a shallow clone, which git fetch --unshallow completes";
      return new SubmissionTime(Instant.EPOCH, committed, source, doubt);
    }
    Instant earliest = commit.authored().isBefore(committed) ? commit.authored() : committed;
    if (commit.isBeforeAncestor()) {
      String doubt = source + " is dated before a commit that it follows";
      return new SubmissionTime(earliest, Instant.MAX, source, doubt);
    }
    String doubt = source + " has a later commit date than author date, as after a rebase";
    return new SubmissionTime(earliest, committed, source, earliest.equals(committed) ? "" : doubt);
  }

  public static SubmissionTime unknown(String why) {
    return notAfter(Instant.MAX, why);
  }

  static SubmissionTime notAfter(Instant latest, String why) {
    return new SubmissionTime(Instant.EPOCH, latest, "", why);
  }
}
