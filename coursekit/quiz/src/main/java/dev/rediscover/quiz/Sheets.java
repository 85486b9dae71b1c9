package dev.rediscover.quiz;

import static org.apache.commons.text.StringEscapeUtils.escapeXml10;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The printable sheets of a class and their key, as HTML.
///
/// @param drawn the questions of each sheet
@NullMarked
record Sheets(List<Generator> generators, long seed, List<List<Question>> drawn) {
  /// The warning in the key and on the terminal.
  static final String CHECK =
      """
      The key fits a sheet only if their codes match, which needs the same seed,
      weeks and course version.\
      """;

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
      table { border-collapse: collapse; margin-top: 3mm; font-size: 9pt; min-width: 100% }
      th, td { border: 1px solid #999; padding: 0.5mm 1.5mm; text-align: left }
      tr { break-inside: avoid }
      .Quiz article + article, table + article { break-before: page }
      .Quiz section { min-height: 113mm }
      @media screen { article { margin: 15mm 0 } }
      """;

  static Sheets draw(List<Generator> generators, long seed, int students) throws IOException {
    var drawn = new ArrayList<List<Question>>();
    for (int sheet = 1; sheet <= students; sheet++) {
      drawn.add(new ArrayList<>());
      for (Generator generator : generators) {
        drawn.getLast().add(generator.question(seed, sheet));
      }
    }
    return new Sheets(generators, seed, drawn);
  }

  /// The students' document, which does not reveal the seed.
  String questions() {
    String name = "<span style=\"margin-left: 12mm\">Name:</span><span class=\"blank\"></span>";
    return document("Quiz", "", name, (_, question) -> asked(question));
  }

  /// A table of all answers, and then the worked steps of each sheet.
  String key() {
    var html = new StringBuilder("<h1>Quiz key</h1>");
    html.append(html("Seed " + seed + ". Pass it to --seed to repeat the quiz."));
    html.append("<p><b>" + CHECK + "</b></p>\n");
    html.append(html("Give one point per fully correct answer, and no partial credit."));
    html.append("<table><thead><tr><th>Sheet<th>Code");
    int number = 0;
    for (Generator generator : generators) {
      html.append("<th>Q" + ++number);
      html.append(generator.form().isSet() ? "<br><small>any order</small>" : "");
    }
    html.append("</thead>\n");
    for (int sheet = 1; sheet <= drawn.size(); sheet++) {
      html.append("<tr><th>" + sheet + "<td>" + code(sheet));
      drawn
          .get(sheet - 1)
          .forEach(question -> html.append("<td>" + escapeXml10(question.answer())));
      html.append("</tr>\n");
    }
    return document("Key", html + "</table>", "", Sheets::solved);
  }

  /// A checksum of a sheet's questions, which differs if the seed, the weeks or a generator does.
  private String code(int sheet) {
    List<String> texts = drawn.get(sheet - 1).stream().map(Question::text).toList();
    return HexFormat.of().withUpperCase().toHexDigits((short) texts.hashCode());
  }

  private static String asked(Question question) {
    return html(question.text()) + "<p class=\"answer\">Answer:<span class=\"blank\"></span></p>";
  }

  private static String solved(Generator generator, Question question) {
    String order = generator.form().isSet() ? " (in any order)" : "";
    return ("<p>Answer: <b>" + escapeXml10(question.answer()) + "</b>" + order + "</p>")
        + html("  " + String.join("\n  ", question.steps()))
        + html("If " + generator.misconception() + ", the answer would be: " + question.mistaken())
        + html("Lesson: " + generator.lesson());
  }

  private String document(
      String title, String intro, String header, BiFunction<Generator, Question, String> body) {
    var html = new StringBuilder("<!DOCTYPE html>\n<html lang=\"en\"><meta charset=\"utf-8\">\n");
    html.append("<title>" + title + "</title><style>\n" + STYLE + "</style>\n");
    html.append("<body class=\"" + title + "\">" + intro + "\n");
    for (int sheet = 1; sheet <= drawn.size(); sheet++) {
      String label = "Sheet " + sheet + ", code " + code(sheet);
      html.append("<article><h1>" + label + header + "</h1>\n");
      int number = 0;
      for (Generator generator : generators) {
        html.append(
            "<section><h2>Question " + ++number + " (week " + generator.lesson().charAt(0) + ")");
        html.append("<small>" + label + "</small></h2>\n");
        html.append(body.apply(generator, drawn.get(sheet - 1).get(number - 1)) + "</section>\n");
      }
      html.append("</article>\n");
    }
    return html.append("</body></html>\n").toString();
  }

  private static String html(String text) {
    return escapeXml10(text)
        .lines()
        .map(line -> line.startsWith(" ") ? "<pre>" + line + "</pre>\n" : "<p>" + line + "</p>\n")
        .collect(Collectors.joining());
  }
}
