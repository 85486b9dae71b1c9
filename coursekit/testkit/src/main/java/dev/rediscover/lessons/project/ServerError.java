package dev.rediscover.lessons.project;

import org.jspecify.annotations.NullMarked;

/// A learner's server cannot be built or started. The message is complete and needs no stack trace.
@NullMarked
public class ServerError extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ServerError(String message) {
    super(message, null, false, false);
  }

  /// A compiler or an interpreter is not installed, so the server's code is not at fault.
  public static final class MissingProgram extends ServerError {
    private static final long serialVersionUID = 1;

    MissingProgram(String message) {
      super(message);
    }
  }
}
