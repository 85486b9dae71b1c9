package dev.rediscover.lessons.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/// Helps where a checked exception cannot be declared.
@NullMarked
public final class Unchecked {
  public interface Query<T> {
    T get() throws IOException;
  }

  public interface Action {
    void run() throws IOException;
  }

  private Unchecked() {}

  public static <T> T get(Query<T> query) {
    try {
      return query.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Throws any exception as it is. The return type lets the caller end with a throw statement.
  @SuppressWarnings("unchecked")
  public static <T extends Throwable> RuntimeException rethrown(Throwable thrown) throws T {
    throw (T) thrown;
  }

  public static void run(Action action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
