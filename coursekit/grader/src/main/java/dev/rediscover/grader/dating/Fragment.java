package dev.rediscover.grader.dating;

import dev.rediscover.lessons.progress.MemberTokens;
import dev.rediscover.lessons.progress.MemberTokens.MemberKey;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The unit of code that is compared: a method or field without comments and layout, or a whole
/// file in another language.
@NullMarked
public record Fragment(String file, MemberKey key, String code) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("UnsupportedOperationException \\( \"exercise ([\\w.-]+):");
  private static final Pattern ACCESS = Pattern.compile("^(public|protected|private) ");

  /// Identifies a fragment in both the starter and a submission.
  record Member(String file, MemberKey key) {}

  static List<Fragment> in(String file, String text) {
    if (!file.endsWith(".java")) {
      return List.of(new Fragment(file, new MemberKey("", "", -1), text));
    }
    return MemberTokens.of(text).entrySet().stream()
        .map(member -> new Fragment(file, member.getKey(), member.getValue()))
        .toList();
  }

  Member member() {
    return new Member(file, key);
  }

  /// A later exercise in a subclass may need wider access to a member, which changes no result.
  Fragment withoutAccess() {
    return new Fragment(file, key, ACCESS.matcher(code).replaceFirst(""));
  }

  /// The exercises whose placeholders it contains.
  List<String> placeholders() {
    return PLACEHOLDER.matcher(code).results().map(match -> match.group(1)).toList();
  }
}
