package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.Lesson;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A timed interview: the interviewer's part of a drill or of a system design page.
///
/// @param kind `coding` or `design`, as in the command that starts the round
/// @param page the page's path in the repository
/// @param task the opening statement
/// @param facts the answers to the candidate's questions
/// @param phases the timed parts, in order
/// @param nextSteps what to do after the round, one line each
@NullMarked
record Round(
    String kind,
    String id,
    String title,
    String page,
    String task,
    List<String> facts,
    List<Phase> phases,
    List<String> nextSteps) {
  /// The usual length of a round.
  static final int MINUTES = 45;

  /// A part of the round, planned from minute `from` to minute `to`.
  ///
  /// @param heading the section of the page that has the model answers
  record Phase(String heading, int from, int to, List<String> prompts, List<String> points) {}

  /// Whether each word occurs in the ID or the title.
  boolean isAbout(List<String> words) {
    return words.stream().allMatch((id + " " + title).toLowerCase(Locale.ROOT)::contains);
  }

  int prompts() {
    return phases.stream().mapToInt(phase -> phase.prompts().size()).sum();
  }

  int minutes() {
    return phases.getLast().to();
  }

  /// The path and anchor of one of the page's sections.
  String link(String heading) {
    return page + "#" + Lesson.anchor(heading);
  }
}
