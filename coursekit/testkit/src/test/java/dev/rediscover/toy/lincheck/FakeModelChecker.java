package dev.rediscover.toy.lincheck;

/// Stands in for Lincheck, which is not on this module's class path.
public final class FakeModelChecker {
  private FakeModelChecker() {}

  /// Does nothing; only the call matters.
  public static void check() {}
}
