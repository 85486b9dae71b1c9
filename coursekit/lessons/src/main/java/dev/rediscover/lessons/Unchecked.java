package dev.rediscover.lessons;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/// Runs I/O where a checked exception cannot be thrown.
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

  public static void run(Action action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
