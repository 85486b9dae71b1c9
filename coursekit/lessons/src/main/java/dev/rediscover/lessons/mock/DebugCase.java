package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.workspace.Place;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A bug for the debugging round.
///
/// @param id names the symptom, because the candidate sees it
/// @param level `easy`, `medium` or `hard`
/// @param mistake the name of the project's wrong solution that plants the bug
/// @param report the symptom, as a user of the server would report it
/// @param cost what the bug would cost in production
/// @param lesson the path of the page that explains it
@NullMarked
public record DebugCase(
    String id,
    String level,
    String mistake,
    String report,
    String cause,
    String cost,
    String lesson) {
  static final String FILE = "solutions/project/proof/debugging-cases.txt";

  /// Reads the cases of a repository. Each is a paragraph of `name: value` lines, in which an
  /// indented line continues the previous one.
  public static List<DebugCase> read(Path root) {
    return Stream.of(Place.read(root.resolve(FILE)).replace("\r\n", "\n").split("\n\n"))
        .filter(paragraph -> !paragraph.startsWith("#"))
        .map(DebugCase::parse)
        .toList();
  }

  private static DebugCase parse(String paragraph) {
    var fields = new Properties();
    Unchecked.run(() -> fields.load(new StringReader(paragraph.replace("\n  ", " "))));
    UnaryOperator<String> field =
        name -> Objects.requireNonNull(fields.getProperty(name), "a case has no " + name);
    return new DebugCase(
        field.apply("case"),
        field.apply("level"),
        field.apply("mistake"),
        field.apply("report"),
        field.apply("cause"),
        field.apply("cost"),
        field.apply("lesson"));
  }
}
