package dev.rediscover.grader.report;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Kind;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Looks up what the reports quote from the course: test methods and the titles of exercises.
@NullMarked
public final class TestCode {
  private static final Pattern SUPERTYPE = Pattern.compile("\\b(?:extends|implements)\\s+(\\w+)");

  /// The test sources by the binary name of their class.
  private final Map<String, Path> files = new HashMap<>();

  private final Map<Path, Map<String, String>> methods = new HashMap<>();

  private final Map<String, String> titles = new HashMap<>();

  /// Knows the tests of some modules.
  public TestCode(List<CourseModule> modules) {
    for (CourseModule module : modules) {
      module
          .testSources()
          .forEach((path, file) -> files.put(path.replace(".java", "").replace('/', '.'), file));
      Lesson.read(module.home()).sections().forEach((id, page) -> titles.put(id, page.title()));
    }
  }

  /// The title of each exercise by its ID.
  Map<String, String> titles() {
    return titles;
  }

  /// The declaration of a test such as `dev.rediscover.store.DictTest#find`, or else its name.
  String of(String test) {
    String[] parts = test.split("#", 2);
    String type = parts[0].substring(parts[0].lastIndexOf('.') + 1).replace('$', '.');
    return Optional.ofNullable(files.get(parts[0].replaceFirst("\\$.*", "")))
        .flatMap(file -> find(file, type, parts[parts.length - 1], 0))
        .orElse(test);
  }

  private Optional<String> find(Path file, String type, String method, int depth) {
    Map<String, String> own = methods.computeIfAbsent(file, TestCode::parse);
    String code = own.getOrDefault(type + "#" + method, own.get(method));
    if (code != null || depth > 2) {
      return Optional.ofNullable(code);
    }
    // The test is inherited from a contract that several implementations share.
    Matcher supertype = SUPERTYPE.matcher(Texts.read(file));
    return supertype
        .results()
        .map(result -> result.group(1))
        .flatMap(name -> files.values().stream().filter(other -> other.endsWith(name + ".java")))
        .flatMap(other -> find(other, type, method, depth + 1).stream())
        .findFirst();
  }

  /// The methods of a file, each under `Type#name` and under its name alone.
  private static Map<String, String> parse(Path file) {
    String text = Texts.read(file);
    Map<String, String> found = new HashMap<>();
    for (SourceMembers.Member member : SourceMembers.of(text)) {
      if (member.kind() == Kind.METHOD) {
        int lineStart = text.lastIndexOf('\n', member.from()) + 1;
        String code = text.substring(lineStart, member.to()).stripIndent();
        found.putIfAbsent(member.type() + "#" + member.name(), code);
        found.putIfAbsent(member.name(), code);
      }
    }
    return found;
  }
}
