package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Tells the instructor which solutions a release adds, and so which deadlines must have passed.
@NullMarked
record Exposure(Course course, Optional<HandoutSettings> previous, HandoutSettings next) {
  List<String> lines() {
    if (next.hasSource()) {
      return List.of(
          "This release exposes every solution, also of the drills and the project.",
          "Push it only after the class's last deadline, including extensions.");
    }
    int first = previous.map(this::lastExposedWeek).orElse(0) + 1;
    int last = lastExposedWeek(next);
    var lines = new ArrayList<String>();
    if (first > last) {
      lines.add("This release exposes no further reference solution.");
    } else {
      String weeks = first == last ? "week " + last : "weeks " + first + " to " + last;
      lines.add("This release exposes the reference solution of " + weeks + ".");
      lines.add(
          next.references() == References.ALL
              ? "Students can decompile it, also before its deadlines."
              : "Push it only after the deadline of week " + last + ", including extensions.");
    }
    if (next.week() == course.lastWeek()) {
      lines.add("After the last deadline, add everything else with --references source.");
    }
    return List.copyOf(lines);
  }

  private int lastExposedWeek(HandoutSettings settings) {
    return course.taught().stream()
        .filter(module -> !module.isDrills() && settings.hasReference(module))
        .mapToInt(CourseModule::lastWeek)
        .max()
        .orElse(0);
  }
}
