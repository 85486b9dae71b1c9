package dev.rediscover.lessons.update;

import dev.rediscover.lessons.build.Git;
import dev.rediscover.lessons.desk.SourceMerge;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Repairs the merges of the first release, which dropped new given lines from solved methods.
final class LossyMerges {
  static final String LOSSY_SUBJECT = "Newer lessons and tests";
  static final String REPAIR_SUBJECT = "Restore given lines of the course";

  private final Git git;
  private final WorkingCopy clone;
  private final UpdateReport report;

  LossyMerges(Path root, UpdateReport report) {
    this.report = report;
    git = new Git(root);
    clone = new WorkingCopy(root);
  }

  boolean needRepair() {
    return !repairs().isEmpty();
  }

  void repair(String course) {
    Map<String, SourceMerge> repairs = repairs();
    repairs.forEach((path, repair) -> {
      LearnerWork.requireSyntax(path, clone.read(path));
      report.add("  " + path + " lacked given lines after an earlier update.");
      report.merged(repair, List.of(), path, course);
      clone.write(path, repair.text());
      clone.stage(path);
    });
    if (!repairs.isEmpty()) {
      clone.commit(REPAIR_SUBJECT);
    }
  }

  /// The learner's files, by path, that lack given lines because of a merge by the first release.
  private Map<String, SourceMerge> repairs() {
    var repairs = new TreeMap<String, SourceMerge>();
    List<String> history = clone.must("log", "--first-parent", "--format=%H %s").lines().toList();
    List<String> lossy =
        history.stream()
            .takeWhile(
                line -> !line.endsWith(CourseMerge.SUBJECT) && !line.endsWith(REPAIR_SUBJECT))
            .filter(line -> line.endsWith(" " + LOSSY_SUBJECT))
            .map(line -> line.substring(0, line.indexOf(' ')))
            .toList();
    for (String merge : lossy.reversed()) {
      Git.Answer common = git.run("merge-base", merge + "^1", merge + "^2");
      if (!common.isGood()) {
        continue;
      }
      String base = common.text().strip();
      List<String> byCourse = clone.modified(base, merge + "^2");
      for (String path : clone.modified(base, merge + "^1")) {
        String mine = repairs.containsKey(path) ? repairs.get(path).text() : clone.read(path);
        if (path.matches(LearnerWork.OWN_SOURCES) && byCourse.contains(path) && clone.has(path)) {
          SourceMerge repair =
              SourceMerge.givenLines(
                  clone.show(base + ":" + path), mine, clone.show(merge + "^2:" + path));
          if (!repair.merged().isEmpty() || !repair.conflicts().isEmpty()) {
            repairs.merge(path, repair, SourceMerge::followedBy);
          }
        }
      }
    }
    return repairs;
  }
}
