package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Checks the last line of each page of a week. It must have the page's [WeekLinks], and continue
/// the core path into the neighboring weeks. The texts of the links are free.
@NullMarked
final class NavigationCheck {
  private NavigationCheck() {}

  /// Checks a week's introduction, its exercises and its wrap-up.
  static List<Problem> check(CourseModule module, int week, List<Path> exercises) {
    Path folder = module.weekFolder(week);
    var texts = new HashMap<String, String>();
    Stream.concat(
            Stream.of(WeekLinks.INTRODUCTION, WeekLinks.WRAP_UP).map(folder::resolve),
            exercises.stream())
        .filter(Files::exists)
        .forEach(page -> texts.put(String.valueOf(page.getFileName()), TextDecoder.read(page)));
    var links = new WeekLinks(texts);
    Path before =
        pageOf(module, week - 1, WeekLinks.WRAP_UP).orElse(module.root().resolve("START-HERE.md"));
    Optional<Path> after = pageOf(module, week + 1, WeekLinks.INTRODUCTION);

    var problems = new ArrayList<Problem>();
    for (String file : links.files()) {
      String text = texts.get(file);
      if (text == null) {
        continue;
      }
      var parts = new ArrayList<String>();
      parts.add(links.backward(file).orElseGet(() -> "Previous: " + link(folder, before)));
      parts.add(
          file.equals(WeekLinks.INTRODUCTION)
              ? link(folder, module.lesson())
              : "[Week " + week + "](" + WeekLinks.INTRODUCTION + ")");
      links
          .forward(file)
          .or(() -> after.map(page -> "Next: " + link(folder, page)))
          .ifPresent(parts::add);
      String expected = String.join(" · ", parts);
      String actual = text.strip().substring(text.strip().lastIndexOf('\n') + 1);
      if (!withoutTexts(actual).equals(withoutTexts(expected))) {
        String name = module.show(folder.resolve(file));
        problems.add(Problem.at(name, "the last line must be `" + expected + "`"));
      }
    }
    return problems;
  }

  private static Optional<Path> pageOf(CourseModule module, int week, String file) {
    return Course.at(module.root()).teaching(week).map(each -> each.weekFolder(week).resolve(file));
  }

  private static String link(Path folder, Path page) {
    String target = folder.relativize(page).toString().replace('\\', '/');
    return "[" + LessonPage.readOrEmpty(page).title() + "](" + target + ")";
  }

  private static String withoutTexts(String line) {
    return line.replaceAll("\\[[^·]*?]\\(", "(");
  }
}
