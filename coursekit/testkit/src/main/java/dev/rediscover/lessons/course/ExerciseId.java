package dev.rediscover.lessons.course;

import java.util.Comparator;
import java.util.regex.Pattern;

/// The id of an exercise: a number in a week (`1.2` is the second of week 1), or for an interview
/// drill the name of its page (`skip-list`).
public final class ExerciseId {
  /// What an id looks like, as a regular expression without a group.
  public static final String REGEX = "(?:\\d+\\.\\d+|[a-z]+(?:-[a-z]+)*)";

  /// Exercises in the order in which they are taught: no id first, then the drills by name, then
  /// 1.2 before 1.10.
  public static final Comparator<String> IN_ORDER =
      Comparator.comparingInt(ExerciseId::week)
          .thenComparingInt(ExerciseId::place)
          .thenComparing(ExerciseId::exercise)
          .thenComparingInt(ExerciseId::step)
          .thenComparing(Comparator.naturalOrder());

  /// From this place on a week's exercises ask what somebody has understood: 1.21 and up are
  /// predictions, 1.31 and up bug hunts.
  private static final int FIRST_QUESTION = 21;

  private static final int FIRST_HUNT = 31;

  private static final Pattern NUMBERED = Pattern.compile("\\d{1,9}(\\.\\d{1,9}){1,2}");
  private static final Pattern STEP =
      Pattern.compile("(\\d{1,9}\\.\\d{1,9}|[a-z]+(-[a-z]+)*)\\.\\d{1,9}");

  private ExerciseId() {}

  /// The week of an exercise: 3 for `3.1`; 0 for a drill and for no id.
  public static int week(String id) {
    return part(id, 0);
  }

  /// Whether an exercise is a prediction or a bug hunt. No other code stands on these.
  public static boolean isQuestion(String id) {
    return place(id) >= FIRST_QUESTION;
  }

  /// Whether an exercise is a bug hunt.
  public static boolean isHunt(String id) {
    return place(id) >= FIRST_HUNT;
  }

  /// Whether an ID names a step of an exercise, as `4.2.1` does.
  public static boolean isStep(String id) {
    return STEP.matcher(id).matches();
  }

  /// Whether an ID names a level, which is a step of a drill, as `window-counter.2` does.
  public static boolean isLevel(String id) {
    return isStep(id) && !NUMBERED.matcher(id).matches();
  }

  /// The ID of an exercise's step, or for step 0 that of the exercise.
  public static String ofStep(String exercise, int step) {
    return step == 0 ? exercise : exercise + "." + step;
  }

  /// The exercise of a step: `4.2` for `4.2.1`. Any other ID is returned unchanged.
  public static String exercise(String id) {
    return isStep(id) ? id.substring(0, id.lastIndexOf('.')) : id;
  }

  /// The number of a step: 1 for `4.2.1`, and 0 for any other ID.
  public static int step(String id) {
    return isStep(id) ? Integer.parseInt(id.substring(id.lastIndexOf('.') + 1)) : 0;
  }

  private static int place(String id) {
    return part(id, 1);
  }

  private static int part(String id, int index) {
    return NUMBERED.matcher(id).matches() ? Integer.parseInt(id.split("\\.")[index]) : 0;
  }
}
