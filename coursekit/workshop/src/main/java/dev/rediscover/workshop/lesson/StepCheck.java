package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Checks the steps of an exercise page: their form, their times, and that each test has one.
@NullMarked
final class StepCheck {
  private static final int UNDIVIDED_MINUTES_MAX = 90;
  private static final int STEP_MINUTES_MAX = 120;
  private static final int TITLE_MAX = 39;

  private final ExercisePage page;
  private final List<LessonPage.Step> steps;
  private final List<Problem> problems = new ArrayList<>();

  private StepCheck(ExercisePage page) {
    this.page = page;
    steps = page.content().steps();
  }

  /// Checks one page against the tests of its exercise.
  static List<Problem> check(ExercisePage page, List<Listed> tests) {
    var check = new StepCheck(page);
    for (int i = 0; i < check.steps.size(); i++) {
      check.checkForm(check.steps.get(i), i + 1);
    }
    check.checkTotal();
    check.checkStrayLines();
    tests.forEach(check::checkMark);
    return check.problems;
  }

  private void checkForm(LessonPage.Step step, int position) {
    if (step.number() != position) {
      problem(step.content().first(), "expected step " + position + " here");
    }
    if (step.title().length() > TITLE_MAX) {
      problem(
          step.content().first(), "the board fits a step title of " + TITLE_MAX + " characters");
    }
    int minutes = step.content().estimatedMinutes();
    if (minutes == 0 || minutes % 5 != 0) {
      problem(
          step.content().first(), "expected a line `Time: about 45 minutes`, with a multiple of 5");
    } else if (minutes > STEP_MINUTES_MAX
        && page.content().time().filter(LessonPage.Time::isCore).isPresent()) {
      problem(step.content().first(), "a step may take at most " + STEP_MINUTES_MAX + " minutes");
    }
    if (ExerciseId.isLevel(ExerciseId.ofStep(page.id(), position))) {
      if (step.requirements().isBlank()) {
        problem(step.content().first(), "this level has no folded `Requirements`");
      }
    } else if (!step.isGiven() && step.content().lineOf("See it run:") == 0) {
      problem(step.content().first(), "this step has no `See it run:` line");
    }
  }

  private void checkTotal() {
    int line = page.content().lineOf("Time:");
    int sum = steps.stream().mapToInt(step -> step.content().estimatedMinutes()).sum();
    page.content()
        .time()
        .ifPresent(time -> {
          if (!steps.isEmpty() && sum != time.minutes()) {
            problem(line, "the steps add up to " + sum + " minutes");
          } else if (steps.isEmpty() && time.isCore() && time.minutes() > UNDIVIDED_MINUTES_MAX) {
            problem(
                line, "a core exercise above " + UNDIVIDED_MINUTES_MAX + " minutes needs steps");
          }
        });
  }

  private void checkStrayLines() {
    for (String prefix : steps.isEmpty() ? List.of("Step test:") : List.of("Step test:", "Edit:")) {
      for (int line : page.content().linesOf(prefix)) {
        if (steps.stream().noneMatch(step -> step.content().lineOf(prefix) == line)) {
          problem(line, "`" + prefix + "` belongs in a `### Step N: ...` section, once in each");
        }
      }
    }
    if (!steps.isEmpty() && page.content().lineOf("Test:") < steps.getLast().content().first()) {
      problem(steps.getLast().content().first(), "the `Test:` line must follow the last step");
    }
  }

  private void checkMark(Listed test) {
    String name = TestResult.shortName(test.test());
    if (test.step() == 0 && !steps.isEmpty()) {
      problem(1, name + " has no @Step");
    } else if (test.step() < 0 || test.step() > steps.size()) {
      problem(1, name + " names step " + test.step() + ", which the page does not have");
    }
  }

  private void problem(int line, String text) {
    problems.add(Problem.at(page.name(), line, text));
  }
}
