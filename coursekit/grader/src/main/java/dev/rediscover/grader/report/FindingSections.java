package dev.rediscover.grader.report;

import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.similarity.ReferenceSimilarity.Match;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The sections of the class page that ask the instructor to check something. Each is empty if
/// there is nothing to check.
@NullMarked
final class FindingSections {
  private static final String ROW = "<tr><td>%s</td><td>%s</td></tr>\n";

  private FindingSections() {}

  static String list(String heading, List<String> items) {
    if (items.isEmpty()) {
      return "";
    }
    return items.stream()
        .map(item -> "<li>" + Html.text(item) + "</li>\n")
        .collect(Collectors.joining("", "<h2>" + heading + "</h2>\n<ul>\n", "</ul>\n"));
  }

  static String copies(Map<String, List<Match>> copies, StudentNames names) {
    var rows = new StringBuilder();
    copies.forEach((submission, matches) -> {
      String exercises =
          matches.stream()
              .map(match -> match.exercise() + " (" + Math.round(100 * match.share()) + "%)")
              .collect(Collectors.joining(", "));
      Html.add(rows, ROW, names.html(submission), Html.text(exercises));
    });
    String introduction =
        """
        <h2 id="reference">Similar to the reference solution</h2>
        <p>The percentage is the share of the reference's code that the submission contains, \
        ignoring names, comments and layout. No points were deducted. Read the code and talk \
        to the student first.</p>\
        """;
    return Html.table(introduction, rows, "submission", "exercises");
  }

  /// The notes of all learners' pages, each listed once.
  static String notes(List<Grades> all, StudentNames names) {
    Map<String, Set<String>> submissions = new TreeMap<>();
    for (Grades one : all) {
      for (WeekGrade week : one.weeks()) {
        for (String note : week.notes()) {
          submissions.computeIfAbsent(note, _ -> new LinkedHashSet<>()).add(one.submission());
        }
      }
    }
    var rows = new StringBuilder();
    submissions.forEach((note, who) -> Html.add(rows, ROW, names.html(who), Html.text(note)));
    return Html.table("<h2>Notes</h2>", rows, "submissions", "note");
  }
}
