package dev.rediscover.lessons.junit;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirDeletionStrategy;

/// Deletes as much of a `@TempDir` as it can, and never fails the test. Windows does not delete a
/// file that is still open, which says nothing about the rule that the test checks.
///
/// `junit-platform.properties` selects it. JUnit's own `IgnoreFailures` would print a stack trace
/// for each such test.
@NullMarked
public final class QuietTempDirDeletion implements TempDirDeletionStrategy {
  @Override
  public DeletionResult delete(
      Path directory, AnnotatedElementContext element, ExtensionContext context) {
    try {
      Standard.INSTANCE.delete(directory, element, context);
    } catch (IOException _) {
      // The directory stays behind, like the files that the standard strategy could not delete.
    }
    return DeletionResult.builder(directory).build();
  }
}
