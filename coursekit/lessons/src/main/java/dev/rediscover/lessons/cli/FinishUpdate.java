package dev.rediscover.lessons.cli;

import dev.rediscover.lessons.update.Update;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Runs [Update#finish] as a program, for scripts written against release 1.3.0.
@NullMarked
public final class FinishUpdate {
  private FinishUpdate() {}

  /// @param args the repository
  public static void main(String[] args) {
    Update.finish(Path.of(args[0])).forEach(System.out::println);
  }
}
