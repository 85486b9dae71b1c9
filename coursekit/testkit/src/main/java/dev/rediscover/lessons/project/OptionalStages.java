package dev.rediscover.lessons.project;

import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.ProjectTrack;
import org.jspecify.annotations.NullMarked;

/// The optional stages of the project track, whose IDs start with `p9.` because they belong to no
/// week. They run only on request, and no other stage depends on them.
@NullMarked
public final class OptionalStages {
  /// The folder of their pages within the project's module.
  public static final String FOLDER = ExercisePages.OPTIONAL_FOLDER;

  /// The number that their IDs have in place of a week.
  public static final int NUMBER = 9;

  /// They build on the server as it stands at the end of this week.
  public static final int BASE_WEEK = 2;

  private OptionalStages() {}

  public static boolean contains(String id) {
    return ProjectTrack.isStage(id) && ProjectTrack.week(id) == NUMBER;
  }
}
