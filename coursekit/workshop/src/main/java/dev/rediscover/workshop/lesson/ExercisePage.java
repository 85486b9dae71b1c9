package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The parsed page of one exercise or drill.
///
/// @param id the exercise ID or drill name
/// @param name the page's path from the repository root
@NullMarked
public record ExercisePage(String id, String name, LessonPage content) {
  /// Reads a page of a module.
  public static ExercisePage read(CourseModule module, String id, Path file) {
    return new ExercisePage(id, module.show(file), LessonPage.read(file));
  }

  /// Warm-ups, predictions and bug hunts need no diagram or example, and only one hint.
  boolean isShort() {
    return id.endsWith(".0") || ExerciseId.isQuestion(id);
  }
}
