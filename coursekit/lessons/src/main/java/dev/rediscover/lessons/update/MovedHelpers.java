package dev.rediscover.lessons.update;

import dev.rediscover.lessons.source.Graft;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.source.SourceMembers.Member;
import java.util.List;
import java.util.regex.Pattern;

/// Restores the private methods that the course has moved from a starter `X` to `XBase`, if the
/// learner's code still calls them. A given method calls them once it has a debug print, because
/// the merge then keeps it.
final class MovedHelpers {
  private static final Pattern PRIVATE_METHOD = Pattern.compile("private [^=;(]* (\\w+)\\(");

  private MovedHelpers() {}

  /// @param merged the starter after the update
  /// @param mine the learner's version before it
  /// @param base the given class `XBase`
  static String restore(String merged, String mine, String base) {
    List<String> declared = privateMethods(merged);
    List<String> missing =
        privateMethods(base).stream()
            .filter(name -> !declared.contains(name) && isCalled(name, merged))
            .filter(privateMethods(mine)::contains)
            .toList();
    if (missing.isEmpty()) {
      return merged;
    }
    List<Member> helpers =
        SourceMembers.of(mine).stream()
            .filter(one -> one.kind() == SourceMembers.Kind.METHOD && missing.contains(one.name()))
            .toList();
    String text = Graft.of(merged, mine, helpers);
    // A restored method may call another.
    return text.equals(merged) ? text : restore(text, mine, base);
  }

  private static List<String> privateMethods(String source) {
    return PRIVATE_METHOD.matcher(source).results().map(match -> match.group(1)).toList();
  }

  private static boolean isCalled(String name, String source) {
    return Pattern.compile("(?<![\\w.])" + name + "\\(|this(\\.|::)" + name + "\\b")
        .matcher(source)
        .find();
  }
}
