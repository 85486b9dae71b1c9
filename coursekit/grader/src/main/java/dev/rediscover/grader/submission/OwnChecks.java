package dev.rediscover.grader.submission;

import dev.rediscover.tools.source.Graft;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Kind;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Puts `checkInvariants` back into classes that learners write: tests ask it whether all is well inside.
///
/// The private methods that it calls come with it. Whoever hasn't touched them keeps their file as it is.
final class OwnChecks {
  private static final String CHECK = "checkInvariants";

  /// Whatever the lines that the formatter made of it.
  private static final Pattern TO_DO =
      Pattern.compile("UnsupportedOperationException\\(\\s*\"exercise ");

  private OwnChecks() {}

  /// A learner's text with the checks of the text that the course gives.
  static String in(String given, String theirs) {
    if (!given.contains(" " + CHECK + "(") || !SourceMembers.isWhole(theirs)) {
      return theirs;
    }
    String own = plain(theirs);
    List<Member> changed =
        checks(given).stream().filter(check -> !own.contains(plain(code(given, check)))).toList();
    return changed.isEmpty() ? theirs : Graft.of(theirs, given, changed);
  }

  private static List<Member> checks(String given) {
    List<Member> methods =
        SourceMembers.of(given).stream().filter(member -> member.kind() == Kind.METHOD).toList();
    var found =
        new ArrayList<>(methods.stream().filter(each -> each.name().equals(CHECK)).toList());
    for (int i = 0; i < found.size(); i++) {
      String caller = code(given, found.get(i));
      for (Member method : methods) {
        String text = code(given, method);
        boolean isHelper = text.startsWith("private ") && !TO_DO.matcher(text).find();
        if (isHelper && !found.contains(method) && caller.contains(method.name() + "(")) {
          found.add(method);
        }
      }
    }
    return found;
  }

  private static String code(String text, Member member) {
    return text.substring(member.from(), member.to());
  }

  private static String plain(String text) {
    return text.replaceAll("\\s+", " ");
  }
}
