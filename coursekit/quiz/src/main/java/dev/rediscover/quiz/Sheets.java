package dev.rediscover.quiz;

import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The printable sheets of a class and their key, as HTML.
@NullMarked
record Sheets(List<Generator> generators, long seed, int students) {
  /// Two questions and the name line fill a page of either A4 or Letter.
  private static final String STYLE =
      """
      @page { margin: 14mm 18mm }
      body { font: 10.5pt/1.3 sans-serif; max-width: 180mm; margin: auto }
      h1 { font-size: 13pt; margin: 6mm 0 3mm; display: flex; gap: 3mm; break-after: avoid }
      h2 { font-size: 10.5pt; margin: 3mm 0 1mm; display: flex; justify-content: space-between }
      p, pre { margin: 1mm 0 }
      pre { font-size: 9.5pt; line-height: 1.2; margin-block: 0; white-space: pre-wrap }
      small { font-weight: normal }
      section { break-inside: avoid; display: flex; flex-direction: column }
      .blank { flex: 1; border-bottom: 1px solid }
      .answer { display: flex; gap: 3mm; margin-top: auto; padding-top: 25mm }
      .Quiz article + article { break-before: page }
      .Quiz section { min-height: 113mm }
      @media screen { article { margin: 15mm 0 } }
      """;

  /// The students' document, which does not reveal the seed.
  String questions() throws IOException {
    String name = "<span style=\"margin-left: 12mm\">Name:</span><span class=\"blank\"></span>";
    return document("Quiz", "", name, (_, question) -> asked(question));
  }

  String key() throws IOException {
    String intro =
        "<h1>Quiz key</h1>" + html("Seed " + seed + ". Pass it to --seed to repeat the quiz.");
    return document("Key", intro, "", Sheets::solved);
  }

  private static String asked(Question question) {
    return html(question.text()) + "<p class=\"answer\">Answer:<span class=\"blank\"></span></p>";
  }

  private static String solved(Generator generator, Question question) {
    String order = question.answer().isSet() ? " (in any order)" : "";
    String mistaken = question.mistaken().matches("") ? "none" : question.mistaken().text();
    return ("<p>Answer: <b>" + escaped(question.answer().text()) + "</b>" + order + "</p>")
        + html("  " + String.join("\n  ", question.steps()))
        + html("If " + generator.misconception() + ", the answer would be: " + mistaken)
        + html("Lesson: " + generator.lesson());
  }

  private String document(
      String title, String intro, String header, BiFunction<Generator, Question, String> body)
      throws IOException {
    var html = new StringBuilder("<!DOCTYPE html>\n<html lang=\"en\"><meta charset=\"utf-8\">\n");
    html.append("<title>" + title + "</title><style>\n" + STYLE + "</style>\n");
    html.append("<body class=\"" + title + "\">" + intro + "\n");
    for (int sheet = 1; sheet <= students; sheet++) {
      html.append("<article><h1>Sheet " + sheet + header + "</h1>\n");
      int number = 0;
      for (Generator generator : generators) {
        html.append(
            "<section><h2>Question " + ++number + " (week " + generator.lesson().charAt(0) + ")");
        html.append("<small>Sheet " + sheet + "</small></h2>\n");
        html.append(body.apply(generator, generator.question(seed, sheet)) + "</section>\n");
      }
      html.append("</article>\n");
    }
    return html.append("</body></html>\n").toString();
  }

  private static String html(String text) {
    return escaped(text)
        .lines()
        .map(line -> line.startsWith(" ") ? "<pre>" + line + "</pre>\n" : "<p>" + line + "</p>\n")
        .collect(Collectors.joining());
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }
}
