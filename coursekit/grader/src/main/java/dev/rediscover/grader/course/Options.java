package dev.rediscover.grader.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What the command line asks for, as system properties.
public final class Options {
  private Options() {}

  /// The value of an option, or another text where it was not given.
  public static String text(String name, String otherwise) {
    String value = System.getProperty(name, "").strip();
    return value.isEmpty() ? otherwise : value;
  }

  /// The value of an option.
  ///
  /// @throws IllegalArgumentException if it was not given
  public static String needed(String name) {
    String value = text(name, "");
    if (value.isEmpty()) {
      throw new IllegalArgumentException("-D" + name + "=… is missing");
    }
    return value;
  }

  /// The [real][#realPath] path in an option's value, which may be relative to `base`. Shells do
  /// not expand the tilde in `-Dreport=~/grades`.
  public static Path path(Path base, String value) {
    return realPath(
        value.startsWith("~/")
            ? Path.of(System.getProperty("user.home"), value.substring(2))
            : base.resolve(value));
  }

  /// An absolute path without links or dots, which can be compared with another. It need not exist.
  /// As for the operating system, `link/..` is the parent of the link's target.
  public static Path realPath(Path path) {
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

  /// Says which of these options were given although they have no effect.
  public static void warnIfGiven(String why, String... names) {
    for (String name : names) {
      if (!text(name, "").isEmpty()) {
        System.out.println("warning: --" + name + " is ignored, because " + why);
      }
    }
  }

  /// A time in seconds.
  ///
  /// @throws IllegalArgumentException if it is no number
  public static double seconds(String name, double otherwise) {
    String value = text(name, String.valueOf(otherwise));
    try {
      return Double.parseDouble(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("-D" + name + "=" + value + " is no number", e);
    }
  }

  /// How many processes may run tests at once: one for each processor.
  public static int workers() {
    int processors = Runtime.getRuntime().availableProcessors();
    return (int) Math.max(1, seconds("workers", processors));
  }
}
