package dev.rediscover.grader.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Resolves the paths that the instructor gives.
@NullMarked
public final class RealPaths {
  private RealPaths() {}

  /// The real path in an option's value. Shells do not expand the tilde in `--report=~/grades`.
  public static Path ofOption(String value) {
    return of(
        value.startsWith("~/")
            ? Path.of(System.getProperty("user.home"), value.substring(2))
            : Path.of(value));
  }

  /// An absolute path without links or dots, which can be compared with another. It need not
  /// exist. As for the operating system, `link/..` is the parent of the link's target.
  public static Path of(Path path) {
    Path absolute = path.toAbsolutePath();
    Path real = absolute.getRoot();
    try {
      for (Path name : absolute) {
        real = real.resolve(name).normalize();
        real = Files.exists(real) ? real.toRealPath() : real;
      }
      return real;
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot resolve " + path + ": " + e.getMessage(), e);
    }
  }
}
