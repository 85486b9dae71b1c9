package dev.rediscover.tools.update;

/// A problem that stops an update. The learner sees only its message.
public final class UpdateError extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UpdateError(String message) {
    super(message);
  }
}
