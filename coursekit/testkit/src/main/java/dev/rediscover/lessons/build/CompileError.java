package dev.rediscover.lessons.build;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SourcePaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/// One error of the compiler, as Maven tells it.
///
/// @param file the source
/// @param line its line, from 1
/// @param column the place in the line, from 1
/// @param message what is wrong, in javac's words
/// @param details the lines below: `symbol: class Slice`, `location: class Keyspace`
public record CompileError(Path file, int line, int column, String message, List<String> details) {
  private static final Pattern HEAD = Pattern.compile("(.+\\.java):\\[(\\d+),(\\d+)] (.*)");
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

  /// All errors of `list`, in the compiler's order.
  static List<CompileError> parse(List<String> list) {
    var errors = new ArrayList<CompileError>();
    for (String line : list) {
      Matcher head = HEAD.matcher(line.strip());
      if (head.matches()) {
        errors.add(
            new CompileError(
                Path.of(head.group(1)),
                Integer.parseInt(head.group(2)),
                Integer.parseInt(head.group(3)),
                head.group(4),
                new ArrayList<>()));
      } else if (!errors.isEmpty() && !line.isBlank()) {
        errors.getLast().details.add(line.strip());
      }
    }
    return errors;
  }

  /// This error in the original file, if Maven compiled a copy of it: see `.mvn/given.bsh`.
  CompileError inOriginal(Path module) {
    Path copies = module.resolve("target/given-sources");
    if (!file.startsWith(copies)) {
      return this;
    }
    Path original = module.resolve(SourcePaths.GIVEN).resolve(copies.relativize(file));
    return new CompileError(original, line, column, message, details);
  }

  /// `LockedStore.java:32`.
  String place() {
    return file.getFileName() + ":" + line;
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
