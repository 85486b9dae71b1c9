package dev.rediscover.tools.update;

import dev.rediscover.tools.history.Tree;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks that every file which the learner has not changed equals the course's after a merge.
public final class UpdateCheck {
  private UpdateCheck() {}

  /// Throws an [UpdateError] unless HEAD is a correct merge of the two commits.
  public static void verify(WorkingCopy clone, String learner, String course) {
    Tree before = Tree.of(clone, learner);
    Set<String> wrong = Tree.of(clone, "HEAD").differences(Tree.of(clone, course));
    for (String base : clone.must("merge-base", "--all", learner, course).lines().toList()) {
      Set<String> edited = before.differences(Tree.of(clone, base));
      wrong.removeAll(edited);
      for (String path : edited) {
        wrong.remove(MovedSource.given(path));
        wrong.remove(MovedSource.copy(path));
      }
      if (!wrong.isEmpty()) {
        wrong.removeAll(renamed(clone, edited, base, course));
      }
    }
    if (!wrong.isEmpty()) {
      String heading = "You have not changed these files, but they would differ from the course's:";
      throw new UpdateError(
          String.join("\n", LearnerWork.summary(heading, wrong))
              + "\nCheck Git's merge settings (git config --list), or report this as a bug.");
    }
  }

  /// The new paths of the edited files that the course has renamed. The edits follow them.
  static Set<String> renamed(WorkingCopy clone, Set<String> edited, String base, String course) {
    var targets = new HashSet<String>();
    // A diff may take the copy in solutions for the source, but a merge takes the edited file.
    for (String scope : List.of(".", ":!solutions")) {
      String diff = "diff-tree -r -z -M -l0 --name-status --diff-filter=R";
      List<String> fields =
          clone.list(String.join(" ", diff, base, course, "--", scope).split(" "));
      for (int i = 0; i < fields.size(); i += 3) {
        if (edited.contains(fields.get(i + 1))) {
          targets.add(fields.get(i + 2));
        }
      }
    }
    return targets;
  }

  /// Names the course's files that still differ in HEAD, apart from the learner's sources.
  public static List<String> remainingEdits(WorkingCopy clone, String course) {
    Tree latest = Tree.of(clone, course);
    Set<String> paths = Tree.of(clone, "HEAD").differences(latest);
    paths.removeIf(path -> !latest.has(path) || LearnerWork.isInSourceFolder(path));
    return LearnerWork.summary("These course files keep the changes made in your copy:", paths);
  }
}
