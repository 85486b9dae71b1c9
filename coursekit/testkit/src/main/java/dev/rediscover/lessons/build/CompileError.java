package dev.rediscover.lessons.build;

import dev.rediscover.lessons.course.ModuleSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/// One error of the compiler.
///
/// @param file the source
/// @param line its line, from 1
/// @param column the place in the line, from 1
/// @param message what is wrong, in javac's words
/// @param details the lines below: `symbol: class Slice`, `location: class Keyspace`
public record CompileError(Path file, int line, int column, String message, List<String> details) {
  private static final Pattern LOCATION =
      Pattern.compile("(?:class|interface|enum|record|.* of type) (?:.*\\.)?(\\w+)(?:<.*>)?");

  /// An error of a compiler in this JVM, whose sources are named by their paths in these roots.
  public static CompileError of(Diagnostic<? extends JavaFileObject> error, ModuleSources sources) {
    List<String> lines = error.getMessage(Locale.ROOT).lines().map(String::strip).toList();
    return new CompileError(
        sources.file(error.getSource().getName().replaceFirst("^/", "")),
        (int) error.getLineNumber(),
        (int) error.getColumnNumber(),
        lines.getFirst(),
        lines.subList(1, lines.size()));
  }

  /// `LockedStore.java:32`.
  String place() {
    return file.getFileName() + ":" + line;
  }

  /// The message, with the symbol if one is missing.
  String summary() {
    return message + symbol().map(symbol -> ": " + symbol).orElse("");
  }

  /// What the compiler looked for and did not find: `class Slice`, `method bucketCount()`.
  Optional<String> symbol() {
    return message.equals("cannot find symbol") ? detail("symbol:") : Optional.empty();
  }

  /// The class in which it looked: `Dict`.
  Optional<String> location() {
    return detail("location:").map(LOCATION::matcher).filter(Matcher::matches).map(m -> m.group(1));
  }

  private Optional<String> detail(String label) {
    return details.stream()
        .filter(detail -> detail.startsWith(label))
        .map(detail -> detail.substring(label.length()).strip())
        .findFirst();
  }
}
