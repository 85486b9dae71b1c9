package dev.rediscover.lessons.source;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The names that a Java text uses: in its code, and in the links of its doc comments.
///
/// Names in other comments and in strings don't count: nobody imports a class for those.
public final class Identifiers {
  private static final Pattern NAME = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*");
  private static final Pattern LINK =
      Pattern.compile("\\[([^\\]]+)\\]|\\{@link(?:plain)?\\s+([^}]+)\\}|@(?:throws|see)\\s+(\\S+)");

  /// A comment or a literal, which may be unterminated.
  private static final Pattern NOT_CODE =
      Pattern.compile("(?s)//[^\n]*+|/\\*.*?(?:\\*/|\\z)|(\"\"\"|\"|')(?:\\\\.|(?!\\1).)*+\\1?");

  private Identifiers() {}

  /// The names that `text` uses.
  public static Set<String> in(String text) {
    Stream<String> links =
        NOT_CODE
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(skipped -> skipped.startsWith("///") || skipped.startsWith("/**"))
            .flatMap(comment -> LINK.matcher(comment).results())
            .map(link -> link.group().replaceFirst("^\\{?@\\w+", ""));
    return Stream.concat(Stream.of(NOT_CODE.matcher(text).replaceAll(" ")), links)
        .flatMap(code -> NAME.matcher(code).results())
        .map(MatchResult::group)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
