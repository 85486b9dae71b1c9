package dev.rediscover.server.info;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A figure from `/proc`, which costs more to read than all the rest of INFO. It is read again only
/// after 10 ms, which is the resolution of the CPU times there.
///
/// Thread: any.
@NullMarked
public final class Sampled<T> {
  private static final long MAX_AGE_NANOS = 10_000_000;

  private final Supplier<T> source;
  private @Nullable T sample;
  private long sampleNanos;

  public Sampled(Supplier<T> source) {
    this.source = source;
  }

  public synchronized T get() {
    long nowNanos = System.nanoTime();
    if (sample == null || nowNanos - sampleNanos >= MAX_AGE_NANOS) {
      sample = source.get();
      sampleNanos = nowNanos;
    }
    return sample;
  }
}
