package dev.rediscover.tools.build;

import dev.rediscover.lessons.board.Layers;
import dev.rediscover.lessons.build.TestClasses;
import dev.rediscover.lessons.build.TestNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Checks the names of the selected tests before a run.
@NullMarked
public final class SelectionErrors {
  private SelectionErrors() {}

  /// The message for an invalid `test` property, or an empty list.
  ///
  /// @param module the module's path in the repository
  public static List<String> of(Path root, String module, Map<String, String> properties) {
    String flags = Layers.of(properties::getOrDefault).flags();
    String pattern = properties.getOrDefault("test", "");
    if (pattern.isEmpty()) {
      return List.of();
    }
    var tests = new TestClasses(root.resolve(module).resolve("target/test-classes"));
    return new TestNames(tests.names()).wrong(module, pattern, flags);
  }
}
