package dev.rediscover.simulator.run;

/// Throws what came as it is.
public final class Sneaky {
  private Sneaky() {}

  @SuppressWarnings("unchecked")
  public static <T extends Throwable> RuntimeException rethrown(Throwable thrown) throws T {
    throw (T) thrown;
  }
}
