package dev.rediscover.grader.submission;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One file or folder that a learning management system (LMS) delivered for a student.
///
/// @param sender the student, as the LMS identifies them
/// @param path where it is
/// @param name the name under which the student uploaded it; empty for a folder of uploads and for
///     Blackboard's receipt
/// @param sequence orders the uploads of one attempt: Canvas' file ID, otherwise 0
/// @param attempt the time of the attempt, if the LMS records it
@NullMarked
public record Upload(
    Sender sender, Path path, String name, long sequence, Optional<Instant> attempt) {
  /// The systems whose layouts the grader knows.
  public enum Platform {
    CANVAS,
    MOODLE,
    BLACKBOARD,
    GRADESCOPE
  }

  /// A student as an LMS identifies them.
  ///
  /// @param id Canvas' user ID, Moodle's participant number or Blackboard's username
  /// @param isMarkedLate whether Canvas put `LATE` in the file name
  public record Sender(Platform platform, String name, String id, boolean isMarkedLate) {}

  /// Whether this is the summary that Blackboard writes for each attempt.
  boolean isReceipt() {
    return sender.platform() == Platform.BLACKBOARD && name.isEmpty();
  }
}
