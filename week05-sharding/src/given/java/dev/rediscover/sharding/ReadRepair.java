package dev.rediscover.sharding;

import org.jspecify.annotations.NullMarked;

/// What a coordinator does about the stale replicas that a read discovers.
@NullMarked
enum ReadRepair {
  /// It leaves them stale.
  NONE,
  /// It replies to the client at once, and repairs them in the background.
  ASYNC,
  /// It repairs them, and replies only when R replicas have the result.
  BLOCKING
}
