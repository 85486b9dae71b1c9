package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.page.LessonPage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Checks that a page has the required second-level headings, in order. Others may come between.
@NullMarked
final class RequiredHeadings {
  static final List<String> INTRODUCTION =
      List.of(
          "What you will learn",
          "Read first",
          "Terms",
          "Invariants",
          "Predict before coding",
          "Exercises");
  static final List<String> WRAP_UP =
      List.of(
          "What real systems do",
          "What the tests do not prove",
          "Interview questions",
          "Going further",
          "Reading",
          "Checkpoint");
  static final List<String> DRILL =
      List.of(
          "The question",
          "Ask first",
          "Target",
          "Time to beat",
          "Your turn",
          "Follow-ups",
          "In Redis",
          "What the tests do not prove");

  private RequiredHeadings() {}

  static List<Problem> check(String name, LessonPage page, List<String> required) {
    var problems = new ArrayList<Problem>();
    int previousLine = 0;
    String previous = "";
    for (String text : required) {
      LessonPage section = page.section(text);
      int line = section.first();
      if (section.isEmpty()) {
        problems.add(Problem.at(name, "the heading `## " + text + "` is missing"));
      } else if (line < previousLine) {
        problems.add(Problem.at(name, line, "`" + text + "` must come after `" + previous + "`"));
      } else {
        previousLine = line;
        previous = text;
      }
    }
    return problems;
  }
}
