package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.Syllabus;
import dev.rediscover.lessons.page.Fold;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.mock.Question.Level;
import dev.rediscover.tools.mock.Question.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the questions that an interviewer can ask from the pages of the course: those at the end of lessons and
/// drills, the systems to design, and the lines to explain.
final class QuestionPages {
  private static final String LINES = "vibing-history/explain-this-line.md";
  private static final List<String> DESIGN_ANSWERS =
      List.of("Model answer", "What they listen for");
  private static final String CHECKLIST = "Checklist:";

  /// `**[Dict](../week01-cache/src/main/java/…/Dict.java)**: Why two arrays?`, and the line of code below it.
  private static final Pattern LINE =
      Pattern.compile(
          "\\*\\*\\[[^]]+]\\(\\.\\./([^)]+)\\)\\*\\*: ([^\\n]+)\\s+```java\\n(.*?)\\n```\\s+",
          Pattern.DOTALL);

  private QuestionPages() {}

  /// All questions, week after week, then those of the drills and the systems, and the lines at the end.
  static List<Question> read(Path root) {
    var all = new ArrayList<Question>();
    for (Path module : ExercisePages.modules(root)) {
      if (DesignTrack.isModule(module)) {
        // Its pages are whole interviews, which DesignRound reads.
        continue;
      }
      Set<Integer> weeks = weeks(module);
      for (Path page : ExercisePages.markdownIn(module)) {
        LessonPage content = LessonPage.read(page);
        String place = root.relativize(page).toString().replace('\\', '/');
        all.addAll(of(new Source(content.title(), place, weeks, place), content));
      }
      var syllabus = new Syllabus(module);
      for (Path folder : ExercisePages.weekFolders(module)) {
        int week = Integer.parseInt(folder.getFileName().toString().substring("week".length()));
        for (Path page : ExercisePages.markdownIn(folder)) {
          String place = root.relativize(page).toString().replace('\\', '/');
          var source = new Source(syllabus.title(week), place, Set.of(week), place);
          all.addAll(of(source, LessonPage.read(page)));
        }
      }
    }
    Path lines = root.resolve(LINES);
    if (Files.exists(lines)) {
      all.addAll(linesToExplain(LessonPage.read(lines)));
    }
    return all;
  }

  /// The weeks that a module teaches: that of its name, and those of its exercises.
  private static Set<Integer> weeks(Path module) {
    var weeks = new TreeSet<Integer>();
    String name = module.getFileName().toString();
    if (name.startsWith("week")) {
      weeks.add(Integer.valueOf(name.substring("week".length(), "week01".length())));
      Lesson.read(module).sections().keySet().forEach(id -> weeks.add(ExerciseId.week(id)));
    }
    return weeks;
  }

  /// The questions of one page of a module.
  private static List<Question> of(Source source, LessonPage page) {
    var questions = new ArrayList<Question>();
    for (LessonPage part : page.sections(2)) {
      String heading = part.title();
      String link = source.place() + "#" + Lesson.anchor(heading);
      List<Fold> folded = part.folds();
      if (part.isInterview()) {
        var section = new Source(source.topic(), source.place(), source.weeks(), link);
        for (Fold each : folded) {
          questions.add(question(Level.MEDIUM, section, each.summary(), "", each.body()));
        }
      } else {
        var system = new Source(heading, source.place(), source.weeks(), link);
        DESIGN_ANSWERS.stream()
            .flatMap(summary -> folded.stream().filter(each -> each.summary().equals(summary)))
            .limit(1)
            .forEach(each ->
                questions.add(question(Level.HARD, system, asked(part.text()), "", each.body())));
      }
    }
    return questions;
  }

  /// The interviewer's words: the section's first quotation, or else its first paragraph.
  static String asked(String part) {
    List<String> paragraphs =
        Stream.of(part.split("\n\\s*\n"))
            .skip(1)
            .map(each -> each.replaceAll("(?m)^> ?", ""))
            .toList();
    return paragraphs.stream()
        .filter(paragraph -> paragraph.startsWith("\""))
        .findFirst()
        .orElse(paragraphs.isEmpty() ? "" : paragraphs.getFirst());
  }

  /// Splits a folded answer into the spoken answer and its checklist.
  private static Question question(
      Level level, Source source, String text, String code, String answer) {
    int checklist = answer.indexOf(CHECKLIST);
    String spoken = checklist < 0 ? "" : Markdown.plain(answer.substring(0, checklist));
    String list = checklist < 0 ? answer : answer.substring(checklist + CHECKLIST.length());
    return new Question(level, source, Markdown.plain(text), code, spoken, points(list.strip()));
  }

  /// The questions of the page with lines of code, which has a heading for each week.
  private static List<Question> linesToExplain(LessonPage page) {
    var questions = new ArrayList<Question>();
    for (LessonPage part : page.sections(2)) {
      Matcher week = Pattern.compile("(Week (\\d).*)").matcher(part.title());
      String text = part.text();
      Matcher line = LINE.matcher(text);
      while (week.matches() && line.find()) {
        String link = LINES + "#" + Lesson.anchor(week.group(1));
        var source =
            new Source(week.group(1), line.group(1), Set.of(Integer.valueOf(week.group(2))), link);
        Fold.in(text.substring(line.end())).stream()
            .findFirst()
            .map(fold -> question(Level.EASY, source, line.group(2), line.group(3), fold.body()))
            .ifPresent(questions::add);
      }
    }
    return questions;
  }

  /// The items of a bullet list, or of a paragraph in which middle dots separate them.
  private static List<String> points(String answer) {
    Stream<String> points =
        answer.startsWith("- ")
            ? Stream.of(answer.substring(2).split("\n- ")).map(Markdown::plain)
            : Stream.of(Markdown.plain(answer).replaceFirst("\\.$", "").split(" · "));
    return points.map(String::strip).toList();
  }
}
