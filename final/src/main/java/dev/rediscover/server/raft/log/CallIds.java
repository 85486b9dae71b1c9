package dev.rediscover.server.raft.log;

import java.util.concurrent.atomic.AtomicLong;

/// Numbers for what this process asks of Ratis. It takes a number that comes again for a repeated request.
final class CallIds {
  private static final AtomicLong LAST = new AtomicLong();

  private CallIds() {}

  static long next() {
    return LAST.incrementAndGet();
  }
}
