package dev.rediscover.tools.update;

import dev.rediscover.tools.source.Graft;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.List;
import java.util.regex.Pattern;

/// Restores the private methods that the course has removed from a starter, if the learner's code
/// still calls them.
final class MovedHelpers {
  private static final Pattern PRIVATE = Pattern.compile("[^{]*\\bprivate\\s");

  private MovedHelpers() {}

  /// @param merged the learner's file after the update
  /// @param mine the same before it
  /// @param starter the course's version. If it has a method of the same name, the signature has
  ///     changed, and the old overload could capture the calls of the new one.
  static String restore(String merged, String mine, String starter) {
    List<Member> present = SourceMembers.of(merged);
    List<String> given = methods(starter).stream().map(Member::title).toList();
    List<Member> missing =
        methods(mine).stream()
            .filter(method -> PRIVATE.matcher(mine).region(method.from(), method.to()).lookingAt())
            .filter(method -> present.stream().noneMatch(method::isSame))
            .filter(method -> !given.contains(method.title()) && isCalled(method, merged))
            .toList();
    String text = missing.isEmpty() ? merged : Graft.of(merged, mine, missing);
    // A restored method may call another.
    return text.equals(merged) ? text : restore(text, mine, starter);
  }

  private static List<Member> methods(String source) {
    return SourceMembers.of(source).stream()
        .filter(member -> member.kind() == SourceMembers.Kind.METHOD)
        .toList();
  }

  private static boolean isCalled(Member method, String source) {
    String name = Pattern.quote(method.name());
    String receiver = "\\b(this|" + Pattern.quote(method.type()) + ")(\\.|::)";
    return Pattern.compile("(?<![\\w.])" + name + "\\s*\\(|" + receiver + name + "\\b")
        .matcher(source)
        .find();
  }
}
