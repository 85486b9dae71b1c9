package dev.rediscover.tools.update;

import dev.rediscover.tools.source.Graft;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Kind;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A newer starter with the learner's code in it: everything comes from the starter, but for the members
/// that the learner changed or added.
///
/// The given lines of a method are those around its placeholders. If the course has changed them, the
/// learner's method gets the new ones, or is reported as a conflict if the learner has changed them too.
///
/// @param text the new source
/// @param left members of the learner's whose place is gone: they are in the text, and nobody calls them
/// @param merged methods of the learner's that received new given lines
/// @param conflicts members that both sides changed: the text has the learner's version
public record SourceMerge(
    String text, List<String> left, List<String> merged, List<String> conflicts) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("throw new UnsupportedOperationException\\(\\s*\"exercise (?s:.*?)\"\\);");

  /// @param base the starter that the learner began with
  /// @param mine what the learner made of it
  /// @param theirs the newer starter
  public static SourceMerge of(String base, String mine, String theirs) {
    SourceMerge given = givenLines(base, mine, theirs);
    List<Member> before = SourceMembers.withTypes(base);
    List<Member> now = SourceMembers.withTypes(theirs);
    List<Member> edited =
        SourceMembers.withTypes(mine).stream()
            .filter(member -> isChanged(member, mine, before, base))
            .toList();
    List<Member> changed =
        SourceMembers.withTypes(given.text).stream()
            .filter(member -> edited.stream().anyMatch(member::isSame))
            .toList();
    List<String> left =
        changed.stream()
            .filter(member -> before.stream().anyMatch(member::isSame))
            .filter(member -> now.stream().noneMatch(member::isSame))
            .map(Member::title)
            .toList();
    return new SourceMerge(
        Graft.of(theirs, given.text, changed), left, given.merged, given.conflicts);
  }

  /// The same for a file without an exercise. If both sides changed a member, the result is the
  /// course's file with only the members that the learner added, as in the grader. Otherwise a
  /// debug print would keep an outdated method among the new ones.
  public static SourceMerge ofGivenFile(String base, String mine, String theirs) {
    SourceMerge merge = of(base, mine, theirs);
    List<String> conflicts = union(merge.conflicts, merge.left);
    if (conflicts.isEmpty()) {
      return merge;
    }
    var known = new ArrayList<>(SourceMembers.withTypes(base));
    known.addAll(SourceMembers.withTypes(theirs));
    List<Member> added =
        SourceMembers.withTypes(mine).stream()
            .filter(member -> known.stream().noneMatch(member::isSame))
            .toList();
    String text = added.isEmpty() ? theirs : Graft.of(theirs, mine, added);
    return new SourceMerge(text, List.of(), List.of(), conflicts);
  }

  /// Whether `base` has exercises and `mine` has replaced all their placeholders.
  public static boolean isSolved(String base, String mine) {
    return PLACEHOLDER.matcher(base).find() && !PLACEHOLDER.matcher(mine).find();
  }

  /// `mine`, with the course's changes to the given lines of the members that the learner edited.
  private static SourceMerge givenLines(String base, String mine, String theirs) {
    List<Member> before = SourceMembers.of(base);
    List<Member> now = SourceMembers.of(theirs);
    var text = new StringBuilder(mine);
    var merged = new ArrayList<String>();
    var conflicts = new ArrayList<String>();
    int limit = mine.length();
    // Backwards, so that a replacement does not move the members that are still to come.
    for (Member member :
        SourceMembers.of(mine).stream().sorted((a, b) -> b.to() - a.to()).toList()) {
      String own = textOf(member, mine);
      List<String> old = given(member, before, base);
      List<String> fresh = given(member, now, theirs);
      if (fresh.isEmpty()
          || isSameCode(old, fresh)
          || !isChanged(member, mine, before, base)
          || match(fresh, own).isPresent() && !isShorter(fresh, old, own)) {
        continue;
      }
      Optional<Matcher> written = old.size() == fresh.size() ? match(old, own) : Optional.empty();
      if (written.isEmpty() || member.to() > limit) {
        conflicts.addFirst(member.title());
        continue;
      }
      var updated = new StringBuilder(fresh.getFirst());
      for (int i = 1; i < fresh.size(); i++) {
        updated.append(written.get().group(i)).append(fresh.get(i));
      }
      text.replace(member.from(), member.to(), updated.toString());
      limit = member.from();
      merged.addFirst(member.title());
    }
    return new SourceMerge(text.toString(), List.of(), merged, conflicts);
  }

  private static List<String> union(List<String> a, List<String> b) {
    return Stream.concat(a.stream(), b.stream()).distinct().toList();
  }

  /// The text before, between and after the placeholders of a member; empty if there is no such member.
  private static List<String> given(Member member, List<Member> members, String source) {
    return members.stream()
        .filter(member::isSame)
        .findFirst()
        .map(same -> List.of(PLACEHOLDER.split(textOf(same, source), -1)))
        .orElse(List.of());
  }

  private static boolean isSameCode(List<String> a, List<String> b) {
    return pattern(a).equals(pattern(b));
  }

  /// Whether the course removed given lines that `own` still has, where they pass for the learner's code.
  private static boolean isShorter(List<String> fresh, List<String> old, String own) {
    return pattern(fresh).length() < pattern(old).length() && match(old, own).isPresent();
  }

  /// Matches `own` against given lines. Each group is what the learner wrote for one placeholder.
  private static Optional<Matcher> match(List<String> given, String own) {
    return Optional.of(Pattern.compile(pattern(given)).matcher(own)).filter(Matcher::matches);
  }

  /// Whitespace is ignored, because editors reformat code.
  private static String pattern(List<String> given) {
    return given.stream()
        .map(part ->
            Pattern.compile("\\w+|\\S")
                .matcher(part)
                .results()
                .map(token -> Pattern.quote(token.group()))
                .collect(Collectors.joining("\\s*")))
        .collect(Collectors.joining("\\s*((?s:.*?))\\s*"));
  }

  private static boolean isChanged(Member member, String mine, List<Member> before, String base) {
    Optional<Member> old = before.stream().filter(member::isSame).findFirst();
    // What changed in a class inside the class is among its own members.
    return old.isEmpty()
        || member.kind() != Kind.TYPE && !textOf(member, mine).equals(textOf(old.get(), base));
  }

  private static String textOf(Member member, String text) {
    return text.substring(member.from(), member.to());
  }
}
