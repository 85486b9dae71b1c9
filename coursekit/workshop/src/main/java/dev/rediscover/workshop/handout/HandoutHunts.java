package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.question.HuntPack;
import dev.rediscover.workshop.hunt.Hunts;
import java.util.HashSet;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The bug hunts' archive of a module whose second week is not released yet. The whole archive
/// would give away that week's compiled reference.
@NullMarked
final class HandoutHunts {
  private HandoutHunts() {}

  /// The archive without the hunts of the weeks after `week`, and without the classes that contain
  /// their solutions. Hunts and labs load the student's own version of a class that it lacks.
  static byte[] upTo(int week, CourseModule module) {
    var laterFiles = new HashSet<String>();
    StarterTree.of(module)
        .sources()
        .forEach((path, source) -> {
          if (source.regions().stream().anyMatch(each -> ExerciseId.week(each.exercise()) > week)) {
            laterFiles.add(path);
          }
        });
    HuntPack whole = Hunts.of(module).kept().orElseThrow();
    var right = new TreeMap<>(whole.right());
    right.keySet().removeIf(type -> laterFiles.contains(fileOf(type)));
    var wrong = new TreeMap<>(whole.wrong());
    wrong.keySet().removeIf(hunt -> ExerciseId.week(hunt) > week);
    return new HuntPack(whole.madeFrom(), right, wrong).toBytes();
  }

  private static String fileOf(String type) {
    return "java/" + type.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
  }
}
