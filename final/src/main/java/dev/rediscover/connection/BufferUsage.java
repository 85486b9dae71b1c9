package dev.rediscover.connection;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The accounting behind one client's buffer limits and its share of `maxmemory-clients`.
///
/// Thread: engine.
@NullMarked
public final class BufferUsage {
  /// The client's memory when it was last counted.
  long countedBytes;

  /// The part of it that was a large request.
  long countedRequestBytes;

  long blockedCommandBytes;
  long awaitedKeyBytes;
  long trackingBytes;

  /// The limit for which the client is being disconnected.
  @Nullable ExceededLimit exceeded;

  private long sharedOutputBytes;
  private long aboveSoftLimitSinceMillis;

  public void setExceeded(ExceededLimit limit) {
    exceeded = limit;
  }

  long sharedOutputBytes() {
    return sharedOutputBytes;
  }

  /// Sets the output that waits for this client in a buffer that it shares with others.
  public void setSharedOutputBytes(long bytes) {
    sharedOutputBytes = bytes;
  }

  void markBelowSoftLimit() {
    aboveSoftLimitSinceMillis = 0;
  }

  /// Returns for how many milliseconds the output has been above the soft limit.
  long markAboveSoftLimit(long nowMillis) {
    if (aboveSoftLimitSinceMillis == 0) {
      aboveSoftLimitSinceMillis = nowMillis;
    }
    return nowMillis - aboveSoftLimitSinceMillis;
  }
}
