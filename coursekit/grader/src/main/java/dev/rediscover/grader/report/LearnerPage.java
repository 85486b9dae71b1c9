package dev.rediscover.grader.report;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.WeekGrade;
import java.util.Optional;
import java.util.function.Function;

/// One learner's page: every exercise, and for those that aren't done what the first failed test said.
final class LearnerPage {
  private LearnerPage() {}

  static String of(Grades grades, String name, boolean isHeld, Mistakes mistakes) {
    if (grades.failure().isPresent()) {
      String why = Html.text(grades.failure().get());
      return Html.page(name, "<p>This submission is not graded yet.</p>\n<pre>" + why + "</pre>\n");
    }
    var body = new StringBuilder();
    Html.add(
        body,
        "<p>%s of %s points.</p>\n",
        Grades.number(grades.points()),
        Grades.number(grades.pointsMax()));
    if (isHeld) {
      body.append(
          "<p><mark>This grade is not final.</mark> Your instructor has to review it.</p>\n");
    }
    for (WeekGrade week : grades.weeks()) {
      week(body, week, exercise -> mistakes.of(grades.submission(), exercise));
    }
    return Html.page(name, body.toString());
  }

  private static void week(
      StringBuilder body, WeekGrade week, Function<ExerciseGrade, Optional<String>> mistakes) {
    Html.add(body, "<h2>%s</h2>\n", Html.text(week.week()));
    for (String line : week.late().lines(LatePenalty::describe)) {
      body.append("<p>" + Html.text(line) + ".</p>\n");
    }
    if (week.weight() != 1) {
      Html.add(
          body,
          "<p>The points below have a weight of %s in the total.</p>\n",
          Grades.number(week.weight()));
    }
    if (!week.problem().isEmpty()) {
      Html.add(body, "<p>No test could run:</p>\n<pre>%s</pre>\n", Html.text(week.problem()));
    }
    if (!week.notes().isEmpty()) {
      body.append("<p>Please note:</p>\n<ul>\n");
      week.notes().forEach(note -> body.append("<li>" + Html.text(note) + "</li>\n"));
      body.append("</ul>\n");
    }
    body.append("<table>\n<tr><th>exercise</th><th>state</th><th>points</th><th>tests</th></tr>\n");
    for (ExerciseGrade exercise : week.exercises()) {
      Html.add(
          body,
          """
          <tr><td>%s</td><td class="%s">%s</td><td class="number">%s of %s</td>\
          <td class="number">%d of %d pass</td></tr>
          """,
          Html.text(exercise.exercise()),
          Html.style(exercise.state().word()),
          exercise.state().word(),
          Grades.number(week.points(exercise)),
          Grades.number(exercise.pointsMax()),
          exercise.passed(),
          exercise.results().size());
    }
    body.append("</table>\n");
    if (week.problem().isEmpty()) {
      week.exercises().forEach(exercise -> story(body, exercise, mistakes.apply(exercise)));
    }
  }

  private static void story(StringBuilder body, ExerciseGrade exercise, Optional<String> mistake) {
    boolean waits = exercise.state() == State.NOT_STARTED;
    if (exercise.state() == State.DONE || waits && !exercise.message().startsWith("it depends")) {
      return;
    }
    Html.add(body, "<h3>%s %s</h3>\n", Html.text(exercise.exercise()), exercise.state().word());
    if (!exercise.test().isEmpty()) {
      Html.add(body, "<p><code>%s</code> says:</p>\n", Html.text(exercise.test()));
    }
    Html.add(body, "<pre>%s</pre>\n", Html.text(exercise.message()));
    mistake.ifPresent(
        text -> Html.add(body, "<p>Your code has this mistake: %s.</p>\n", Html.text(text)));
  }
}
