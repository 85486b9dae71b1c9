package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks the page of a system design: its timed interview, its lab and its rubric.
@NullMarked
public final class DesignPage {
  private static final List<String> HEADINGS =
      List.of(
          "Requirements",
          "Estimates",
          "API",
          "Data model",
          "High-level design",
          "Deep dives",
          "Failure modes",
          "Lab",
          "Pushback",
          "Rubric");

  private static final int MINUTES = 45;
  private static final int WORDS_LIMIT = 3200;
  private static final String INTERVIEWER = "**Interviewer:**";
  private static final Pattern ANSWERED =
      Pattern.compile(
          "(?m)^\\*\\*Interviewer:\\*\\* (?:.+\n)+?\n?<details><summary>Model answer</summary>");
  private static final Pattern FACTS =
      Pattern.compile(
          "</details>\n\n<details><summary>The interviewer's facts</summary>\n\n"
              + "(?:- .+\n)+\n</details>");
  private static final Pattern POINTS =
      Pattern.compile(
          "<details><summary>Check your answer</summary>\n\n"
              + "(?:- (?!.*]\\().+\n){3}\n</details>\\s*\\z");

  private final String name;
  private final String id;
  private final LessonPage content;
  private final List<Problem> problems = new ArrayList<>();

  private DesignPage(String name, String id, String text) {
    this.name = name;
    this.id = id;
    content = LessonPage.parse(text);
  }

  /// Checks all pages, and that each lab has a page that the README lists.
  ///
  /// @param labs the tests of each lab
  public static List<Problem> checkAll(CourseModule module, Map<String, List<String>> labs) {
    var problems = new ArrayList<Problem>();
    String list = Files.exists(module.lesson()) ? TextDecoder.read(module.lesson()) : "";
    var ids = new TreeSet<>(labs.keySet());
    DesignTrack.pages(module.root()).forEach(page -> ids.add(DesignTrack.idOf(page)));
    for (String id : ids) {
      Path page = module.drill(id);
      String name = module.show(page);
      if (!Files.exists(page)) {
        problems.add(Problem.at(name, "the lab has no page"));
        continue;
      }
      problems.addAll(
          check(name, id, TextDecoder.read(page), labs.getOrDefault(id, List.of()).size()));
      if (ExercisePages.filesToEdit(page).isEmpty()) {
        problems.add(Problem.at(name, "expected a line `Edit:` with links into src/main"));
      }
      if (!list.contains("](" + id + ".md)")) {
        problems.add(Problem.at(module.show(module.lesson()), "does not link to " + id + ".md"));
      }
    }
    return problems;
  }

  static List<Problem> check(String name, String id, String text, int tests) {
    var page = new DesignPage(name, id, text);
    Markdown markdown = page.content.markdown();
    page.problems.addAll(RequiredHeadings.check(name, page.content, HEADINGS));
    page.require(markdown.title().startsWith("Design "), "the title must start with `# Design `");
    page.require(
        markdown.words() < WORDS_LIMIT,
        "has " + markdown.words() + " words, but must have fewer than " + WORDS_LIMIT);
    page.checkInterview();
    page.checkLab(tests);
    page.checkFacts();
    page.checkFigures();
    page.require(
        page.section("Rubric").matches("(?is).*\\|.*mid-level.*senior.*staff.*"),
        "`Rubric` must be a table for mid-level, senior and staff candidates");
    return page.problems;
  }

  private void checkInterview() {
    int total = 0;
    for (String heading : HEADINGS) {
      if (heading.equals("Lab") || heading.equals("Rubric")) {
        continue;
      }
      String section = section(heading);
      int minutes = content.section(heading).allottedMinutes();
      boolean isTimed = minutes > 0 && section.startsWith("Time:");
      require(isTimed, "`" + heading + "` must start with a line such as `Time: 5 minutes`");
      total += minutes;
      long prompts = section.lines().filter(line -> line.contains(INTERVIEWER)).count();
      require(
          prompts > 0 && ANSWERED.matcher(section).results().count() == prompts,
          "`" + heading + "` needs `" + INTERVIEWER + "` prompts, each with a folded model answer");
      require(
          POINTS.matcher(section).find(),
          "`" + heading + "` must end with `Check your answer`: three bullets without links");
    }
    require(total == MINUTES, "the times add up to " + total + " minutes instead of " + MINUTES);
  }

  private void checkFacts() {
    String[] prompts = section("Requirements").split(Pattern.quote(INTERVIEWER), -1);
    require(
        prompts.length > 1 && FACTS.matcher(prompts[1]).find(),
        "the first model answer must be followed by `The interviewer's facts`: one-line bullets");
  }

  private void checkFigures() {
    for (String stage : List.of("-1", "-2", "")) {
      String figure = "images/" + id + stage + ".svg";
      require(
          section("High-level design").contains("](" + figure + ")"),
          "`High-level design` must show " + figure);
    }
  }

  private void checkLab(int tests) {
    String lab = section("Lab");
    int minutes = content.section("Lab").estimatedMinutes();
    require(
        lab.startsWith("Time:") && minutes >= 20 && minutes <= 40,
        "`Lab` must start with `Time: about N minutes`, from 20 to 40");
    require(lab.contains("./course lab " + id), "`Lab` must show `./course lab " + id + "`");
    String test = "Test: `./course test " + id + "` (" + Texts.count(tests, "test") + ")";
    require(lab.lines().anyMatch(test::equals), "expected the line: " + test);
    require(content.section("Lab").hints().size() >= 2, "`Lab` needs two folded hints");
  }

  /// The text below a second-level heading, or an empty string.
  private String section(String heading) {
    return content.section(heading).text().replaceFirst(".*\n+", "");
  }

  private void require(boolean holds, String message) {
    if (!holds) {
      problems.add(Problem.at(name, message));
    }
  }
}
