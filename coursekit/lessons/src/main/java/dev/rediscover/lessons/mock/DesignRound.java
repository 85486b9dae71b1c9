package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.DesignTrack;
import dev.rediscover.lessons.Lesson;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The mock's design round: the interviewer's part of a system design page.
///
/// @param task the opening statement
/// @param facts the answers to the candidate's questions
/// @param phases the timed sections, in order
@NullMarked
record DesignRound(String id, String title, String task, List<String> facts, List<Phase> phases) {
  private static final String INTERVIEWER = "**Interviewer:**";

  /// A section of the page, planned from minute `from` to minute `to`.
  record Phase(String heading, int from, int to, List<String> prompts, List<String> points) {}

  /// The rounds of all designs. A handout has none.
  static List<DesignRound> read(Path root) {
    return DesignTrack.pages(root).stream()
        .map(page -> parse(DesignTrack.idOf(page), LessonPage.read(page)))
        .filter(round -> round.prompts() > 0)
        .toList();
  }

  private static DesignRound parse(String id, LessonPage page) {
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
    return new DesignRound(id, page.title(), task, facts, phases);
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

  /// Whether each word occurs in the ID or the title.
  boolean isAbout(List<String> words) {
    return words.stream().allMatch((id + " " + title).toLowerCase(Locale.ROOT)::contains);
  }

  int prompts() {
    return phases.stream().mapToInt(phase -> phase.prompts().size()).sum();
  }

  int minutes() {
    return phases.getLast().to();
  }

  /// The path and anchor of one of the page's sections.
  String link(String heading) {
    return DesignTrack.MODULE + "/" + id + ".md#" + Lesson.anchor(heading);
  }
}
