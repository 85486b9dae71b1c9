package dev.rediscover.playground;

import org.jspecify.annotations.NullMarked;

/// An action of the playground that is impossible at present. The message is for the user.
@NullMarked
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  Refusal(String message) {
    super(message);
  }
}
