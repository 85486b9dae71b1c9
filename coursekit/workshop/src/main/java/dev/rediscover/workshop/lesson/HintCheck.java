package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.Fold;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Checks that tests point to hints that exist, and that later weeks keep their pitfalls folded.
@NullMarked
public final class HintCheck {
  /// From this week on, the open text gives the contract but not the recipe.
  private static final int FIRST_HINTED_WEEK = 3;

  /// From this week on, the pitfalls are folded too.
  private static final int FIRST_FOLDED_WEEK = 4;

  private HintCheck() {}

  /// Whether a hint shows Java code, which keeps it out of handouts.
  public static boolean showsCode(String hint) {
    return hint.contains("```java");
  }

  /// Checks one page against the tests of its exercise.
  static List<Problem> check(ExercisePage page, List<Listed> tests) {
    var problems = new ArrayList<Problem>();
    int week = ExerciseId.week(page.id());
    if (week >= FIRST_FOLDED_WEEK) {
      for (Markdown.Heading heading : page.content().markdown().headings()) {
        if (heading.text().equals(ExercisePageCheck.PITFALLS)) {
          String text = "from week " + FIRST_FOLDED_WEEK + " on, pitfalls belong in folded hints";
          problems.add(Problem.at(page.name(), heading.line(), text));
        }
      }
    }
    List<Integer> hints = page.content().linesOf("<details><summary>Hint");
    if (tests.stream().anyMatch(test -> test.hint() != 0)) {
      for (int number = 1; number <= hints.size(); number++) {
        int line = hints.get(number - 1);
        String form = "<details><summary>Hint " + number + ": ";
        if (!page.content().markdown().lines().get(line - 1).matches(form + ".+</summary>\\s*")) {
          String text = "expected the line `" + form + "topic</summary>`";
          problems.add(Problem.at(page.name(), line, text));
        }
      }
    }
    List<String> texts = page.content().hints().stream().map(Fold::body).toList();
    for (Listed test : tests) {
      String name = TestResult.shortName(test.test());
      if (test.hint() == 0 && week >= FIRST_HINTED_WEEK && !page.isShort()) {
        problems.add(Problem.at(page.name(), 1, name + " has no @SeeHint"));
      } else if (test.hint() < 0 || test.hint() > texts.size()) {
        String text = name + " names hint " + test.hint() + ", which the page does not have";
        problems.add(Problem.at(page.name(), 1, text));
      } else if (test.hint() > 0 && showsCode(texts.get(test.hint() - 1))) {
        String text = name + " names hint " + test.hint() + ", which handouts omit for its code";
        problems.add(Problem.at(page.name(), 1, text));
      }
    }
    return problems;
  }
}
