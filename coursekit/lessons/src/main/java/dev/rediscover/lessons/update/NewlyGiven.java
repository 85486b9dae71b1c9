package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.desk.SourceMerge;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.source.SourceMembers.Member;
import java.util.List;
import java.util.stream.Stream;

/// Finds the methods that the learner wrote in a starter `X` and that the course has since moved to
/// a given class `XBase`. [SourceMerge] cannot tell them from methods whose signature has changed.
final class NewlyGiven {
  private static final String BASE = "Base.java";

  private NewlyGiven() {}

  static String baseClass(String starter) {
    return MovedSource.given(starter).replace(".java", BASE);
  }

  /// Corrects an older updater's report, if HEAD is a merge that has left such methods behind.
  static List<String> note(Git git) {
    Git.Answer common = git.run("merge-base", "HEAD^1", "HEAD^2");
    if (!common.isGood()) {
      return List.of();
    }
    String base = common.text().strip();
    List<String> edited = MovedSource.changed(git, "M", base, "HEAD^1").toList();
    List<String> updated = MovedSource.changed(git, "M", base, "HEAD^2").toList();
    List<String> methods =
        MovedSource.changed(git, "A", base, "HEAD^2")
            .filter(path -> path.contains("/src/given/") && path.endsWith(BASE))
            .map(path -> MovedSource.replacement(path).replace(BASE, ".java"))
            .filter(path -> edited.contains(path) && updated.contains(path))
            .flatMap(path -> leftBehind(git, base, path))
            .distinct()
            .toList();
    if (methods.isEmpty()) {
      return List.of();
    }
    return List.of(
        "These methods are now given, so ignore any note about their new signatures.\n"
            + "You can keep your versions, but delete those that you have not finished:\n  "
            + String.join("\n  ", methods));
  }

  private static Stream<String> leftBehind(Git git, String base, String path) {
    String mine = git.pipe("", "show", "HEAD^1:" + path);
    String starter = git.pipe("", "show", "HEAD^2:" + path);
    List<String> left =
        SourceMerge.of(git.pipe("", "show", base + ":" + path), mine, starter).left();
    String given = git.pipe("", "show", "HEAD^2:" + baseClass(path));
    return among(left, mine, given).stream();
  }

  /// @param left the learner's members that the new starter lacks
  /// @param mine the learner's source
  /// @param given the source of the base class
  static List<String> among(List<String> left, String mine, String given) {
    List<String> inherited = SourceMembers.of(given).stream().map(NewlyGiven::signature).toList();
    return SourceMembers.of(mine).stream()
        .filter(member -> inherited.contains(signature(member)))
        .map(Member::title)
        .filter(left::contains)
        .toList();
  }

  private static String signature(Member member) {
    return member.name() + "(" + member.parameters() + ")";
  }
}
