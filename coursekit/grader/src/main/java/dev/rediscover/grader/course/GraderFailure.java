package dev.rediscover.grader.course;

import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A failure of the grader or its machine. It says nothing about the submission, which therefore
/// gets neither a score nor a record.
@NullMarked
public final class GraderFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  public GraderFailure(String message) {
    super(message);
  }

  public GraderFailure(String what, Throwable cause) {
    super(what + ": " + describe(cause), cause);
  }

  /// Runs a step, and runs it once more if the grader fails.
  public static <T> T retryOnce(Supplier<T> step) {
    try {
      return step.get();
    } catch (GraderFailure first) {
      return step.get();
    }
  }

  /// The reason for the instructor, including what the operating system reported.
  public static String describe(Throwable failure) {
    return switch (failure) {
      case GraderFailure own -> String.valueOf(own.getMessage());
      case UncheckedIOException io -> io.getMessage() + " (" + io.getCause() + ")";
      default -> failure.toString();
    };
  }
}
