package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.nio.file.Path;
import java.util.Map;

/// A repository in which the course's branch and the learner's begin with the same files.
final class ToyUpdate extends ToyGit {
  ToyUpdate(Path root, Map<String, String> files) {
    super(root);
    git("init", "--quiet");
    git("checkout", "--quiet", "-b", "learner");
    commit("The course", files);
    git("branch", "course");
  }

  /// Commits these texts by their paths. An empty text deletes its file.
  void commit(String subject, Map<String, String> files) {
    files.forEach((path, text) -> {
      if (text.isEmpty()) {
        git("rm", "--quiet", path);
      } else {
        write(path, text);
        git("add", path);
      }
    });
    git("commit", "--quiet", "--message", subject);
  }

  /// Releases these changes and merges them as an older updater does, which drops every file of
  /// the learner's that has a conflict.
  void merge(Map<String, String> changes) {
    git("checkout", "--quiet", "course");
    commit("A release", changes);
    git("checkout", "--quiet", "learner");
    new Git(root).run(withAuthor("merge", "--no-commit", "--no-ff", "course"));
    for (String path : git("diff", "--name-only", "--diff-filter=U").lines().toList()) {
      if (!new Git(root).run("checkout", "course", "--", path).isGood()) {
        git("rm", "--quiet", path);
      }
    }
    git("commit", "--quiet", "--message", CourseMerge.SUBJECT);
  }
}
