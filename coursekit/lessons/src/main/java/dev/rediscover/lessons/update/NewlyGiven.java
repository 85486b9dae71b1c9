package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.desk.SourceMerge;
import java.util.List;

/// Explains the methods that the learner wrote in a starter `X` and that the course has since moved
/// to a given class `XBase`. The merge mistakes them for methods whose signature has changed.
final class NewlyGiven {
  private static final String BASE = "Base.java";

  private NewlyGiven() {}

  /// The explanation, or nothing unless HEAD is a merge that has left such methods behind.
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
            .filter(path -> path.endsWith(BASE))
            .map(path -> MovedSource.replacement(path).replace(BASE, ".java"))
            .filter(path -> edited.contains(path) && updated.contains(path))
            .flatMap(path -> leftBehind(git, base, path).stream())
            .distinct()
            .toList();
    return LearnerWork.summary(
        "These methods are now given, so ignore any note about their new signatures.\n"
            + "You can keep your versions, but delete those that you have not finished:",
        methods);
  }

  private static List<String> leftBehind(Git git, String base, String path) {
    return SourceMerge.of(
            git.pipe("", "show", base + ":" + path),
            git.pipe("", "show", "HEAD^1:" + path),
            git.pipe("", "show", "HEAD^2:" + path))
        .left();
  }
}
