package dev.rediscover.tools.worker;

/// The process that started this one.
public final class Parent {
  private Parent() {}

  /// Ends this process when that one ends, however it does.
  ///
  /// The end of the standard input says so, too, but nobody reads it while a test or the compiler is at work.
  /// And the clock that would end them has gone with the parent.
  public static void endWithIt() {
    ProcessHandle.current()
        .parent()
        .ifPresent(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
  }
}
