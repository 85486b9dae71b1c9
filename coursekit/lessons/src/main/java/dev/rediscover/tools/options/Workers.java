package dev.rediscover.tools.options;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option `--workers`.
@NullMarked
public final class Workers {
  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "Parallel jobs; one per processor by default.")
  private @Nullable Integer count;

  public int count() {
    return Math.max(1, count == null ? Runtime.getRuntime().availableProcessors() : count);
  }

  /// The option's value, or the empty string if it was not given.
  public String given() {
    return Objects.toString(count, "");
  }
}
