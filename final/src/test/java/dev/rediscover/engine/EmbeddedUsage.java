package dev.rediscover.engine;

/// Reports that the embedded servers of this JVM have reached their ceiling, until it is closed.
public final class EmbeddedUsage implements AutoCloseable {
  private final MemoryCeiling ceiling = MemoryCeiling.ofHostJvm();
  private final long bytes = ceiling.bytes();

  public EmbeddedUsage() {
    ceiling.add(bytes);
  }

  @Override
  public void close() {
    ceiling.add(-bytes);
  }
}
