package dev.rediscover.storage;

/// What the replies to clients wait for, before they may leave: that a change is safe.
///
/// Thread: engine.
public interface Durability {
  /// Whether anything that clients are told has to wait.
  boolean isAwaited();

  /// Whether the wait usually ends within the event-loop iteration.
  default boolean isBrief() {
    return false;
  }

  /// Ends a brief wait now, if possible. No command may have logged only a part of its effects.
  default void flush() {}

  /// Whether what they have read has to wait, too, and not only what they have changed.
  boolean coversReads();

  /// How far it has come with changes; grows with each.
  long appended();

  /// Up to where they are safe.
  long acknowledged();
}
