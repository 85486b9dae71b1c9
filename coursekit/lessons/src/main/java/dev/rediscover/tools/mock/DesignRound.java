package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.mock.Round.Phase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Turns a system design page into a round.
@NullMarked
final class DesignRound {
  private static final String INTERVIEWER = "**Interviewer:**";

  private DesignRound() {}

  /// The rounds of all designs. A handout has none before its last release.
  static List<Round> read(Path root) {
    return DesignTrack.pages(root).stream()
        .map(page -> parse(DesignTrack.idOf(page), LessonPage.read(page)))
        .filter(round -> round.prompts() > 0)
        .toList();
  }

  private static Round parse(String id, LessonPage page) {
    var phases = new ArrayList<Phase>();
    int minute = 0;
    for (LessonPage part : page.sections(2)) {
      int end = minute + part.allottedMinutes();
      if (end > minute) {
        List<String> prompts =
            Stream.of(part.text().split("\n\\s*\n|\n(?=<details>)"))
                .filter(paragraph -> paragraph.startsWith(INTERVIEWER))
                .map(paragraph -> Markdown.plain(paragraph.replace(INTERVIEWER, "")))
                .toList();
        List<String> points = bullets(part, "Check your answer");
        phases.add(new Phase(part.title(), minute, end, prompts, points));
        minute = end;
      }
    }
    String introduction = page.text().split("\n## ", 2)[0];
    String quotation = introduction.replaceFirst("(?ms)\\n.*?^(?=> )", "\n\n");
    String task = Markdown.plain(QuestionPages.asked(quotation));
    List<String> facts = bullets(page, "The interviewer's facts");
    String place = DesignTrack.MODULE + "/" + id + ".md";
    List<String> nextSteps =
        List.of(
            "Find your level: " + place + "#rubric",
            "Watch the naive design fail: " + CourseCommand.of("lab", id));
    return new Round("design", id, page.title(), place, task, facts, phases, nextSteps);
  }

  /// The list in the folded block with this summary.
  private static List<String> bullets(LessonPage page, String summary) {
    return page.folds().stream()
        .filter(fold -> fold.summary().equals(summary))
        .flatMap(fold -> fold.body().lines())
        .filter(line -> line.startsWith("- "))
        .map(line -> Markdown.plain(line.substring(2)))
        .toList();
  }
}
