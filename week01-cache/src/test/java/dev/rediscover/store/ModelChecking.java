package dev.rediscover.store;

import dev.rediscover.lessons.fixture.JdkSupport;
import java.time.Duration;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;

/// The options that all Lincheck tests share.
final class ModelChecking {
  private ModelChecking() {}

  /// Lincheck's own limit is 30 s of wall-clock time, which a busy machine can exceed. The test's
  /// limit ends a hanging run instead, and Lincheck finds deadlocks without any limit.
  static ModelCheckingOptions options() {
    JdkSupport.requireReadable();
    var options = new ModelCheckingOptions().minimizeFailedScenario(false);
    // Lincheck has no public setter for it.
    return options.invocationTimeout$lincheck(Duration.ofHours(1).toMillis());
  }
}
