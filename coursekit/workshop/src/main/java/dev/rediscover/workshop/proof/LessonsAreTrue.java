package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.workshop.lesson.CommandCheck;
import dev.rediscover.workshop.lesson.DesignPage;
import dev.rediscover.workshop.lesson.GlossaryCheck;
import dev.rediscover.workshop.lesson.InterviewAnswers;
import dev.rediscover.workshop.lesson.LessonCheck;
import dev.rediscover.workshop.lesson.LinkCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Every lesson names the code and the tests as they are, and has all its parts.
final class LessonsAreTrue implements Proof {

  @Override
  public Finding judge(CourseModule module, Workbench bench) {
    if (module.isServer() || !bench.isBuilt(module) || !bench.tree(module).problems().isEmpty()) {
      return Finding.notBuilt();
    }
    if (module.isDesign()) {
      Map<String, List<String>> labs = bench.testsByExercise(module);
      String proved = Texts.count(labs.size(), "design") + ": pages, labs and tests agree";
      return Finding.of(proved, DesignPage.checkAll(module, labs));
    }
    List<Problem> problems = LessonCheck.check(module, bench.tree(module), bench.tests(module));
    int exercises = bench.tree(module).exercises().size();
    String proved = Texts.count(exercises, "exercise") + ": marks, tests and lesson agree";
    return Finding.of(proved, problems);
  }

  /// Checks the links and commands of all pages, whatever their module, and the glossary.
  static Finding links(Workbench bench) {
    LinkCheck.Found found = LinkCheck.check(bench.course().root());
    var problems = new ArrayList<>(found.problems());
    problems.addAll(CommandCheck.check(bench.course().root()));
    problems.addAll(GlossaryCheck.check(bench.course().root()));
    problems.addAll(InterviewAnswers.checkSharedPages(bench.course().root()));
    String links = Texts.count(found.links(), "link") + " in " + Texts.count(found.pages(), "page");
    return Finding.of(links + " resolve", problems);
  }
}
