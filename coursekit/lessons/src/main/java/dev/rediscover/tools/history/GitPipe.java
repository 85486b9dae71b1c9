package dev.rediscover.tools.history;

import java.util.List;

/// Runs Git commands whose output is parsed. A command that fails throws an unchecked exception.
@FunctionalInterface
public interface GitPipe {
  /// The standard output of a command that is given this standard input.
  String pipe(String input, String... arguments);

  /// The output of a command that has the option `-z`, split into its fields.
  default List<String> list(String... arguments) {
    String text = pipe("", arguments);
    return text.isEmpty() ? List.of() : List.of(text.split("\0"));
  }
}
