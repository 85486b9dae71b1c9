package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Checks the pages of a week other than its exercises: introduction, plan and wrap-up.
@NullMarked
final class WeekCheck {
  private static final int OVERVIEW_WORDS_MAX = 299;

  private WeekCheck() {}

  /// Checks a module's README, which must be short and link to each of its weeks.
  static List<Problem> checkOverview(CourseModule module, Collection<Integer> weeks) {
    var problems = new ArrayList<Problem>();
    String name = module.show(module.lesson());
    Markdown page = Markdown.read(TextDecoder.read(module.lesson()));
    if (page.words() > OVERVIEW_WORDS_MAX) {
      String text =
          "the overview has " + page.words() + " words; the limit is " + OVERVIEW_WORDS_MAX;
      problems.add(Problem.at(name, text));
    }
    for (int week : weeks) {
      String target = "week" + week + "/README.md";
      if (page.links().stream().noneMatch(link -> link.target().equals(target))) {
        problems.add(Problem.at(name, "expected a link to " + target));
      }
    }
    return problems;
  }

  /// Checks one week.
  ///
  /// @param exercises the week's exercise pages, in order
  static List<Problem> check(CourseModule module, int week, List<ExercisePage> exercises) {
    var problems = new ArrayList<Problem>();
    Path folder = module.weekFolder(week);
    for (String required : List.of("README.md", "plan.md", "wrap-up.md")) {
      if (!Files.exists(folder.resolve(required))) {
        problems.add(Problem.at(module.show(folder.resolve(required)), "the page is missing"));
      }
    }
    List<Path> chain = exercises.stream().map(each -> module.root().resolve(each.name())).toList();
    for (Path file : ExercisePages.markdownIn(folder)) {
      String name = module.show(file);
      String text = TextDecoder.read(file);
      LessonPage page = LessonPage.parse(text);
      problems.addAll(InterviewAnswers.checkSections(name, page));
      if (file.endsWith("README.md")) {
        problems.addAll(IntroductionCheck.check(name, page, week, exercises));
        String maven = "mvn test -pl " + module.name() + " -Dweek=" + week;
        for (String command : List.of("./course test week" + week, maven)) {
          if (!text.contains(command)) {
            problems.add(Problem.at(name, "expected the command `" + command + "`"));
          }
        }
      } else if (file.endsWith("wrap-up.md")) {
        problems.addAll(RequiredHeadings.check(name, page, RequiredHeadings.WRAP_UP));
        if (!page.title().equals("Week " + week + " wrap-up")) {
          problems.add(Problem.at(name, "expected the title `# Week " + week + " wrap-up`"));
        }
      } else if (ExercisePages.idOf(file).isPresent() && !chain.contains(file)) {
        problems.add(Problem.at(name, "this page is a duplicate, or its ID is not in this week"));
      }
    }
    problems.addAll(NavigationCheck.check(module, week, chain));
    return problems;
  }
}
