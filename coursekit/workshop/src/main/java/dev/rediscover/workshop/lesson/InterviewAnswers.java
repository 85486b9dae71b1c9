package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.page.Fold;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks that each interview answer has a spoken answer followed by a checklist.
@NullMarked
public final class InterviewAnswers {
  private static final Pattern ANSWER =
      Pattern.compile("\\s*[^-\\s].*\n\nChecklist:\n\n- \\S.*", Pattern.DOTALL);

  private InterviewAnswers() {}

  /// Checks the system design page and the page of lines to explain, if the course has them.
  public static List<Problem> checkSharedPages(Path root) {
    var problems = new ArrayList<Problem>();
    String design = "exercises/system-design.md";
    if (Files.exists(root.resolve(design))) {
      String text = Texts.read(root.resolve(design));
      problems.addAll(check(design, text, "Model answer"::equals));
    }
    String lines = "vibing-history/explain-this-line.md";
    if (Files.exists(root.resolve(lines))) {
      problems.addAll(check(lines, Texts.read(root.resolve(lines)), _ -> true));
    }
    return problems;
  }

  /// Checks the answers in a page's interview questions or follow-ups.
  static List<Problem> checkSections(String name, LessonPage page) {
    return page.sections(2).stream()
        .filter(LessonPage::isInterview)
        .flatMap(section -> check(name, section.text(), _ -> true).stream())
        .toList();
  }

  private static List<Problem> check(String name, String text, Predicate<String> isAnswer) {
    List<Fold> answers =
        Fold.in(text).stream().filter(each -> isAnswer.test(each.summary())).toList();
    if (answers.isEmpty()) {
      return List.of(Problem.at(name, "expected folded interview answers (`<details><summary>`)"));
    }
    String form = "expected a spoken answer, then `Checklist:` and a bullet list";
    return answers.stream()
        .filter(answer -> !ANSWER.matcher(answer.body()).matches())
        .map(answer -> Problem.at(name, "\"" + answer.summary() + "\": " + form))
        .toList();
  }
}
