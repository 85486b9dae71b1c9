package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.page.LessonPage;
import java.util.ArrayList;
import java.util.List;

/// What the page of a drill must have beside its parts: answers folded away, a picture in a hint, and
/// a time to beat that the list of the drills says too.
final class DrillPage {
  private static final int FOLDED_MIN = 3;

  private DrillPage() {}

  /// What is wrong.
  ///
  /// @param page the page's name
  /// @param list the text of the page that lists all drills
  static List<Problem> check(String page, String id, LessonPage content, String list) {
    var problems = new ArrayList<Problem>();
    for (String heading : List.of("Ask first", "Follow-ups")) {
      int folded = content.section(heading).folds().size();
      if (folded < FOLDED_MIN) {
        String few = "\"%s\" has %d folded answers (<details>), %d are the least";
        problems.add(Problem.of(page, few, heading, folded, FOLDED_MIN));
      }
    }
    if (!content.section("Your turn").text().contains("\n```")) {
      problems.add(Problem.at(page, "\"Your turn\" has no picture: a fenced block in a hint"));
    }
    String minutes = content.minutesToBeat() + " minutes";
    String row =
        list.lines().filter(line -> line.contains("](" + id + ".md)")).findFirst().orElse("");
    if (content.minutesToBeat() == 0) {
      problems.add(Problem.at(page, "\"Time to beat\" says no number of minutes"));
    } else if (!row.contains(minutes)) {
      String told = "the list of the drills has no line with a link to it and " + minutes;
      problems.add(Problem.at(page, told));
    }
    int levels = content.steps().stream().mapToInt(s -> s.content().estimatedMinutes()).sum();
    if (levels != 0 && levels != content.minutesToBeat()) {
      problems.add(Problem.at(page, "the levels add up to " + levels + " minutes"));
    }
    return problems;
  }
}
