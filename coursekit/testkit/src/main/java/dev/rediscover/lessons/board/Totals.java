package dev.rediscover.lessons.board;

import dev.rediscover.lessons.course.Syllabus;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The score of some exercises: the total of the core path, and the optional points apart.
///
/// @param points what each exercise is worth, by its ID
@NullMarked
record Totals(Map<String, Integer> points, Predicate<String> isDone) {
  /// For example, `6 of 6 exercises, 18 of 18 points, optional 2 of 10`.
  String text(Syllabus syllabus) {
    List<String> optional = points.keySet().stream().filter(syllabus::isOptional).toList();
    List<String> core = points.keySet().stream().filter(id -> !optional.contains(id)).toList();
    if (core.isEmpty() && !optional.isEmpty()) {
      return exercises(optional) + points(optional) + " optional points";
    }
    String total = exercises(core) + points(core) + " points";
    return sum(optional) == 0 ? total : total + ", optional " + points(optional);
  }

  private String exercises(List<String> ids) {
    return ids.stream().filter(isDone).count() + " of " + ids.size() + " exercises, ";
  }

  private String points(List<String> ids) {
    return sum(ids.stream().filter(isDone).toList()) + " of " + sum(ids);
  }

  private int sum(List<String> ids) {
    return ids.stream().mapToInt(id -> points.getOrDefault(id, 0)).sum();
  }
}
