package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.page.LessonPage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks a week's introduction, including that its table and hours match the exercise pages.
/// The book takes the order of the exercises from that table.
@NullMarked
final class IntroductionCheck {
  /// The minutes that the estimate allows for the introduction and the checkpoint.
  private static final int OVERHEAD_MINUTES = 45;

  private static final Pattern ROW =
      Pattern.compile(
          "\\|\\s*\\[(.+)]\\(([^)]+)\\)\\s*\\|\\s*(\\w+)\\s*\\|\\s*(\\d+) min\\s*\\|\\s*");
  private static final Pattern HOURS =
      Pattern.compile("The core path takes about (\\d+(?:\\.\\d+)?) hours?");

  private final String name;
  private final LessonPage page;
  private final List<Problem> problems = new ArrayList<>();

  private IntroductionCheck(String name, LessonPage page) {
    this.name = name;
    this.page = page;
  }

  static List<Problem> check(String name, LessonPage page, int week, List<ExercisePage> exercises) {
    var check = new IntroductionCheck(name, page);
    check.require(
        page.title().startsWith("Week " + week + ": "), "a title `# Week " + week + ": `");
    check.problems.addAll(RequiredHeadings.check(name, page, RequiredHeadings.INTRODUCTION));
    for (String target : List.of("../../GLOSSARY.md", "../../START-HERE.md#time-estimates")) {
      boolean isLinked =
          page.markdown().links().stream().anyMatch(link -> link.target().equals(target));
      check.require(isLinked, "a link to " + target);
    }
    check.checkTable(exercises);
    check.checkHours(exercises);
    return check.problems;
  }

  private void checkTable(List<ExercisePage> exercises) {
    var unlisted = new LinkedHashMap<String, ExercisePage>();
    exercises.forEach(each -> unlisted.put(each.name().replaceFirst(".*/", ""), each));
    LessonPage section = page.section("Exercises");
    if (section.isEmpty()) {
      return;
    }
    String group = "";
    String previous = "";
    for (int line = section.first() + 1; line <= section.last(); line++) {
      String text = page.markdown().lines().get(line - 1);
      group = text.startsWith("### ") ? text.strip() : group;
      Matcher row = ROW.matcher(text);
      if (row.matches()) {
        ExercisePage exercise = unlisted.remove(row.group(2));
        if (exercise == null) {
          String problem = row.group(2) + " is listed twice or is not an exercise of this week";
          problems.add(Problem.at(name, line, problem));
        } else {
          checkRow(line, row, group, exercise);
          if (ExerciseId.IN_ORDER.compare(exercise.id(), previous) < 0) {
            problems.add(Problem.at(name, line, exercise.id() + " must come before " + previous));
          }
          previous = exercise.id();
        }
      }
    }
    unlisted.forEach((file, exercise) -> require(false, "the row " + rowOf(exercise, file)));
  }

  private void checkRow(int line, Matcher row, String group, ExercisePage exercise) {
    String expected = rowOf(exercise, row.group(2));
    String actual = row(row.group(1), row.group(2), row.group(3), row.group(4));
    if (exercise.content().time().isPresent() && !actual.equals(expected)) {
      problems.add(Problem.at(name, line, "the row differs from its page; expected " + expected));
    }
    String own = ExerciseId.isHunt(exercise.id()) ? "### Bug hunts" : "### Predictions";
    if (ExerciseId.isQuestion(exercise.id()) && !group.equals(own)) {
      problems.add(Problem.at(name, line, exercise.id() + " must be listed under `" + own + "`"));
    }
  }

  private static String rowOf(ExercisePage exercise, String file) {
    LessonPage.Time time = exercise.content().time().orElse(new LessonPage.Time(0, "core"));
    return row(exercise.content().title(), file, time.path(), String.valueOf(time.minutes()));
  }

  private static String row(String title, String file, String path, String minutes) {
    return String.format(
        Locale.ROOT, "| [%s](%s) | %s | %s min |", title.replace("`", ""), file, path, minutes);
  }

  private void checkHours(List<ExercisePage> exercises) {
    int minutes =
        OVERHEAD_MINUTES
            + exercises.stream()
                .flatMap(exercise -> exercise.content().time().stream())
                .filter(LessonPage.Time::isCore)
                .mapToInt(LessonPage.Time::minutes)
                .sum();
    String prose = String.join(" ", page.markdown().lines()).replaceAll("]\\([^)]*\\)|[\\[*]", "");
    Matcher stated = HOURS.matcher(prose);
    // A total that lies exactly between two half hours may be rounded either way.
    boolean matches =
        stated.find()
            && stated.group(1).matches("\\d+(\\.[05])?")
            && Math.abs(Double.parseDouble(stated.group(1)) * 60 - minutes) <= 15;
    String hours = String.valueOf(Math.round(minutes / 30.0) / 2.0).replace(".0", "");
    require(matches, "`The core path takes about " + hours + " hours` (" + minutes + " minutes)");
  }

  private void require(boolean isPresent, String what) {
    if (!isPresent) {
      problems.add(Problem.at(name, "expected " + what));
    }
  }
}
