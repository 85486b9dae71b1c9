package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.mock.Round.Phase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Turns a drill into a round: clarifying questions, the code or each level, and two follow-ups.
@NullMarked
final class CodingRound {
  private static final int QUESTION_MINUTES = 2;

  /// With the questions and the follow-ups, this fills a round of 45 minutes.
  private static final int CODING_MINUTES = 35;

  private static final int FOLLOW_UPS = 2;
  private static final List<String> QUESTION_POINTS =
      List.of(
          "Asks before writing any code.",
          "Asks about an edge case that the facts settle.",
          "States the time and space complexity to aim for.");
  private static final List<String> CODING_POINTS =
      List.of(
          "Explains the data structure before writing it.",
          "Traces an example through the code before running the tests.",
          "Passes the tests in time.");

  private final Path root;
  private final Path file;
  private final String id;
  private final LessonPage page;
  private final List<Phase> phases = new ArrayList<>();

  private CodingRound(Path root, Path file) {
    this.root = root;
    this.file = file;
    id = String.valueOf(file.getFileName()).replace(".md", "");
    page = LessonPage.read(file);
  }

  /// The rounds of all drills, whose follow-ups are among `questions`.
  static List<Round> read(Path root, List<Question> questions) {
    return ExercisePages.markdownIn(root.resolve("exercises")).stream()
        .map(file -> new CodingRound(root, file))
        .filter(drill -> !drill.page.section("Follow-ups").isEmpty())
        .map(drill -> drill.round(questions))
        .toList();
  }

  private Round round(List<Question> questions) {
    String place = SourcePaths.pathIn(root, file);
    add("Ask first", QUESTION_MINUTES, "What do you need to know first?", QUESTION_POINTS);
    if (page.steps().isEmpty()) {
      addCoding();
    }
    page.steps().forEach(this::addLevel);
    questions.stream()
        .filter(each -> each.source().place().equals(place))
        .limit(FOLLOW_UPS)
        .forEach(each -> add("Follow-ups", each.level().minutes, each.text(), each.points()));
    String task = Markdown.plain(QuestionPages.asked(page.section("The question").text()));
    List<String> facts =
        page.section("Ask first").folds().stream()
            .map(fold -> Markdown.plain(fold.summary() + " " + fold.body().strip()))
            .toList();
    List<String> nextSteps = List.of("Hints and the other follow-ups: " + place);
    return new Round("coding", id, page.title(), place, task, facts, phases, nextSteps);
  }

  private void addCoding() {
    String contract = body("Your turn").split("(?m)^Edit:", 2)[0] + body("Example");
    int minutes = Math.max(CODING_MINUTES, page.minutesToBeat());
    add("Your turn", minutes, codingPrompt(contract, id), CODING_POINTS);
  }

  private void addLevel(LessonPage.Step level) {
    String prompt = codingPrompt(level.requirements(), ExerciseId.ofStep(id, level.number()));
    add(level.title(), level.content().estimatedMinutes(), prompt, CODING_POINTS);
  }

  private String body(String heading) {
    return page.section(heading).text().replaceFirst(".*\n", "");
  }

  private String codingPrompt(String contract, String tested) {
    var lines = new ArrayList<>(Markdown.plainLines(contract));
    lines.add("");
    ExercisePages.filesToEdit(file)
        .forEach(source -> lines.add("Edit: " + SourcePaths.pathIn(root, source)));
    lines.add("Test: " + CourseCommand.of("test", tested));
    if (ExerciseId.step(tested) <= 1) {
      lines.add("If you have solved the drill before: " + CourseCommand.of("reset", id));
    }
    return String.join("\n", lines);
  }

  private void add(String heading, int minutes, String prompt, List<String> points) {
    int start = phases.isEmpty() ? 0 : phases.getLast().to();
    phases.add(new Phase(heading, start, start + minutes, List.of(prompt), points));
  }
}
