package dev.rediscover.grader.dating;

import dev.rediscover.lessons.source.Identifiers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A parsed file.
///
/// @param code its text, which for Java has no comment lines or indentation
/// @param types the top-level types that it declares
/// @param names the identifiers in its code
@NullMarked
public record SourceFile(
    String code,
    List<Fragment> fragments,
    Set<String> types,
    Set<String> names,
    Set<String> overrides) {
  /// A backslash in a comment can cause a compile error.
  private static final Pattern NO_CODE = Pattern.compile("(?m)^\\s*+//[^\\\\\n]*+\n|^\\s++");

  private static final Pattern TYPE =
      Pattern.compile("(?m)^(?:[\\w@-]++ ){0,4}?(?:class|record|enum|interface) ++(\\w++)");
  private static final Pattern OVERRIDE = Pattern.compile("@Override\\s[^(@]*?\\s(\\w++)\\s*+\\(");

  /// Parses each text once, because a commit leaves most files as they were.
  public static final class Parser {
    private final Map<List<String>, SourceFile> known = new HashMap<>();

    SourceFile parse(String path, String text) {
      return known.computeIfAbsent(List.of(path, text), _ -> of(path, text));
    }
  }

  private static SourceFile of(String path, String text) {
    String code = path.endsWith(".java") ? NO_CODE.matcher(text).replaceAll("") : text;
    // The file's own type counts however its declaration is laid out.
    Set<String> types = find(TYPE, text + "\nclass " + path.substring(path.lastIndexOf('/') + 1));
    return new SourceFile(
        code, Fragment.in(path, text), types, Identifiers.in(code), find(OVERRIDE, text));
  }

  private static Set<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(one -> one.group(1)).collect(Collectors.toSet());
  }
}
