package dev.rediscover.workshop.submission;

import dev.rediscover.workshop.course.Texts;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A submitted file that does not compile, and that the grader therefore left out.
///
/// @param path its path under `src/main/java`
/// @param error the compiler's messages
/// @param exercises the exercises whose placeholders the starter's version of the file throws
@NullMarked
public record BrokenFile(String path, String error, List<String> exercises) {
  /// The start of every message about a compile error.
  public static final String PREFIX = "it does not compile: ";

  /// The note for the reports.
  public String note() {
    return Texts.fileName(path) + " does not compile and was left out: " + error;
  }
}
