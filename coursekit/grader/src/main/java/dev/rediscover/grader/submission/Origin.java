package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.GitObjects;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The evidence of when a submission's sources were written. Files are named as in
/// [Submission.Sources#files].
@NullMarked
public sealed interface Origin {
  /// No evidence.
  Origin NONE = new FileTimes(Map.of(), false);

  /// A clone, whose files have the time of the download.
  record Clone(GitObjects git) implements Origin {}

  /// A folder or zip. A file that was uploaded by itself has no time.
  ///
  /// @param isLocal see [SubmissionTime#isLocal]
  record FileTimes(Map<String, Instant> times, boolean isLocal) implements Origin {}

  /// An attempt, with the time that the learning management system recorded.
  record Uploaded(Instant time) implements Origin {}
}
