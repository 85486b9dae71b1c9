package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.Texts;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A submitted file that does not compile, and that the grader therefore left out.
///
/// @param path its path under `src/main/java`
/// @param error the compiler's messages
/// @param exercises the exercises whose placeholders the starter's version of the file throws
@NullMarked
public record BrokenFile(String path, String error, List<String> exercises) {
  private static final String FAILS = " does not compile";

  /// The note for the reports.
  ///
  /// @param where such as ` in commit 1a2b3c4d5`, or the empty string
  public String note(String where) {
    return Texts.fileName(path) + FAILS + where + " and was left out: " + error;
  }

  /// Whether a text is a [#note].
  public static boolean isNote(String text) {
    return text.contains(".java" + FAILS);
  }
}
