package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.Outcome;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.progress.ExerciseSources;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The innermost line of a stack trace that is in a method that the learner has written.
///
/// @param code the text of that line
/// @param callsGivenCode whether the trace continues from there into given code
@NullMarked
record LearnerLine(StackTraceElement frame, String code, boolean callsGivenCode) {
  /// The exceptions that become error replies.
  private static final String ERROR_REPLIES = "dev\\.rediscover\\.(store|expiry|resp)\\..*";

  /// @param frames the frames of the code under test, innermost first
  static Optional<LearnerLine> in(RunResult run, List<StackTraceElement> frames) {
    if (frames.isEmpty() || !run.learners() || ProjectTrack.isModule(run.folder())) {
      return Optional.empty();
    }
    ExerciseSources sources = ExerciseSources.of(run.folder());
    for (StackTraceElement frame : frames) {
      Optional<String> code = sources.writtenLine(frame);
      if (code.isPresent()) {
        return Optional.of(new LearnerLine(frame, code.get(), !frame.equals(frames.getFirst())));
      }
    }
    return Optional.empty();
  }

  /// Quotes the line, and says what to look for if the kind of failure suggests a cause.
  List<CheckFailed.Row> rows(Throwable thrown) {
    var rows = new ArrayList<CheckFailed.Row>();
    rows.add(new CheckFailed.Row(Kind.NOTE, "line " + frame.getLineNumber(), code));
    String cause = likelyCause(thrown);
    if (!cause.isEmpty()) {
      rows.add(new CheckFailed.Row(Kind.NOTE, "look for", cause));
    }
    return rows;
  }

  private String likelyCause(Throwable thrown) {
    if (Outcome.of(thrown) == Outcome.TIMED_OUT) {
      return "a loop that never ends, or a wait for a lock or for input";
    }
    if (thrown.getCause() != null) {
      return likelyCause(thrown.getCause());
    }
    return switch (thrown) {
      case StackOverflowError _ -> "a method that calls itself, directly or through another";
      case OutOfMemoryError _ -> "a loop that keeps allocating, or a size that is far too large";
      case RuntimeException _ when thrown.getClass().getName().matches(ERROR_REPLIES) ->
          "the check behind this error: a wrong condition, value, order or message";
      case RuntimeException _ when callsGivenCode ->
          "a bad argument on this line, or a missing call or check before it";
      case NullPointerException _ -> "a value on this line that can be null";
      case IndexOutOfBoundsException _ -> "an index that is negative, or not below the length";
      case IllegalMonitorStateException _ -> "a lock that this thread does not hold on this line";
      case NoSuchElementException _ -> "a missing check for an empty result before this line";
      case ArithmeticException _ -> "an overflow that is not caught, or a division by zero";
      default -> "";
    };
  }
}
