package dev.rediscover.tools.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/// The options of every subcommand that runs the learner's code.
@NullMarked
final class CommonOptions {
  @Option(
      names = "--layers",
      paramLabel = "WEEKS",
      split = ",",
      description = "Build on your own earlier weeks: mine for all of them, or one such as week01.")
  private List<String> layers = new ArrayList<>();

  @Option(
      names = "-D",
      hidden = true,
      mapFallbackValue = "true",
      description = "Set a system property.")
  private Map<String, String> properties = new LinkedHashMap<>();

  /// The defaults, overridden by these options.
  Map<String, String> over(Context context) {
    Map<String, String> options = context.options();
    options.putAll(properties);
    layers.stream().map(LayerOptions::parse).forEach(e -> options.put(e.getKey(), e.getValue()));
    return options;
  }

  boolean hasLayers() {
    return !layers.isEmpty();
  }
}
