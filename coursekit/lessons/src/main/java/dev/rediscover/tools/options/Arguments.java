package dev.rediscover.tools.options;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/// What `./course` passes to a program that it starts.
@NullMarked
public final class Arguments {
  /// The system property with the clone's cohort.
  public static final String COHORT = "cohort";

  private Arguments() {}

  /// Sets the fields of `options`, and returns it.
  public static <T> T parse(T options, String... arguments) {
    new CommandLine(options).setExpandAtFiles(false).parseArgs(arguments);
    return options;
  }

  /// The repository, from the system property `course.root`.
  public static Path root() {
    return Path.of(System.getProperty("course.root", "")).toAbsolutePath().normalize();
  }

  static String cohort(String given) {
    return given.isEmpty() ? System.getProperty(COHORT, "") : given;
  }
}
