package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.page.LessonPage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What each exercise of a module needs, as its lesson says in `Needs:` lines. An exercise without
/// one needs nothing.
record Needs(Map<String, List<String>> direct) {
  /// Reads the lesson of a module. Drills need nothing: each stands alone.
  static Needs of(CourseModule module) {
    var needs = new TreeMap<String, List<String>>();
    module.pages().forEach((id, page) -> needs.put(id, LessonPage.read(page).needs()));
    return new Needs(needs);
  }

  /// What the exercise's own line names.
  List<String> of(String exercise) {
    return direct.getOrDefault(exercise, List.of());
  }

  /// The exercise, what it needs, and what those need.
  Set<String> closure(String exercise) {
    var all = new TreeSet<String>();
    var open = new ArrayDeque<>(List.of(exercise));
    while (!open.isEmpty()) {
      String id = open.pop();
      if (all.add(id)) {
        open.addAll(of(id));
      }
    }
    return all;
  }

  /// As [#closure(String)], but one of them is not done.
  Set<String> closureWithout(String exercise, String need) {
    Set<String> all = closure(exercise);
    all.remove(need);
    return all;
  }
}
