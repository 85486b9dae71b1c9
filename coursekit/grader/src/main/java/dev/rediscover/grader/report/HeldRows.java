package dev.rediscover.grader.report;

import com.google.gson.JsonPrimitive;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.report.Hold.Kind;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Tells the instructor which rows the import files hold back, and how to decide each.
@NullMarked
final class HeldRows {
  private static final int COLUMNS = 80;

  /// What the rest of the grader's output leaves of a screen.
  private static final int LINES = 18;

  private static final String ACCEPT =
      "To export a row as graded, copy its entry to the grading file:";

  private final Map<Kind, List<GradebookRow>> byKind = new EnumMap<>(Kind.class);
  private final String headline;
  private final double pointsMax;
  private final List<GradebookRow> acceptable;

  HeldRows(List<GradebookRow> rows) {
    pointsMax = GradebookRow.pointsMax(rows);
    acceptable =
        rows.stream()
            .filter(GradebookRow::isHeld)
            .filter(row -> row.holds().stream().allMatch(hold -> hold.kind().isAcceptable()))
            .toList();
    for (GradebookRow row : rows) {
      row.holds().stream()
          .map(Hold::kind)
          .distinct()
          .forEach(kind -> byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(row));
    }
    headline =
        "The LMS files hold back "
            + rows.stream().filter(GradebookRow::isHeld).count()
            + " of "
            + Texts.count(rows.size(), "row")
            + ". Decide each, then grade again:";
  }

  /// Every row's details if they fit the screen, and otherwise only the names.
  List<String> console() {
    if (byKind.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<>(List.of(headline));
    byKind.forEach((kind, rows) -> {
      lines.addAll(summary(kind, rows));
      if (kind != Kind.NOT_GRADED) {
        rows.stream()
            .map(row -> Show.withoutControls("- " + name(row) + ": " + detail(row, kind)))
            .flatMap(line -> Layout.paragraph(line).stream())
            .forEach(line -> lines.add(line.replaceFirst("^- ", "  ")));
      }
    });
    if (!acceptable.isEmpty()) {
      lines.add(ACCEPT);
      acceptance().lines().map(Show::withoutControls).forEach(lines::add);
    }
    return lines.size() <= LINES ? lines : brief();
  }

  /// Two lines for each kind, however large the class is.
  private List<String> brief() {
    var lines = new ArrayList<>(List.of(headline));
    byKind.forEach((kind, rows) -> lines.addAll(summary(kind, rows)));
    return lines;
  }

  /// The names, and then the advice or the cause of one grader failure.
  private List<String> summary(Kind kind, List<GradebookRow> rows) {
    return List.of(
        withNames("- " + rows.size() + " " + kind.label + ": ", rows),
        kind == Kind.NOT_GRADED
            ? Layout.headline("  ", "Fix the cause: " + detail(rows.getFirst(), kind), "")
                .stripTrailing()
            : "  " + kind.advice);
  }

  /// The entries of the grading file that release the rows. A JSON string is valid YAML.
  private String acceptance() {
    var text = new StringBuilder("accept:\n");
    for (GradebookRow row : acceptable) {
      Student student = row.student();
      String name = row.isSubmitted() ? student.submissionName() : student.id();
      var quoted = new JsonPrimitive(name.isEmpty() ? student.name() : name);
      text.append("  " + quoted + ": " + Grades.number(row.grades().points()) + "\n");
    }
    return text.toString();
  }

  /// Appends as many names as fit the line.
  private static String withNames(String start, List<GradebookRow> rows) {
    var names = new ArrayList<String>();
    String line = start + "see the class page";
    for (GradebookRow row : rows) {
      names.add(Show.withoutControls(name(row)));
      int rest = rows.size() - names.size();
      String longer = start + String.join("; ", names) + (rest > 0 ? " and " + rest + " more" : "");
      if (longer.length() <= COLUMNS) {
        line = longer;
      }
    }
    return line;
  }

  /// The section of the class page, which lists every row.
  String html() {
    if (byKind.isEmpty()) {
      return "";
    }
    var html = new StringBuilder();
    Html.add(html, "<h2 id=\"held\">Held back</h2>\n<p>%s</p>\n", headline);
    byKind.forEach((kind, rows) -> {
      Html.add(html, "<h3>%d %s</h3>\n<p>%s</p>\n<ul>\n", rows.size(), kind.label, kind.advice);
      for (GradebookRow row : rows) {
        String who = row.student().isUnlisted() ? name(row) : row.student().describe();
        Html.add(
            html, "<li><bdi>%s</bdi>: %s</li>\n", Html.text(who), Html.text(detail(row, kind)));
      }
      html.append("</ul>\n");
    });
    if (!acceptable.isEmpty()) {
      Html.add(html, "<p>%s</p>\n<pre>%s</pre>\n", ACCEPT, Html.text(acceptance()));
    }
    return html.toString();
  }

  /// An unmatched submission goes by the name that the instructor must change.
  private static String name(GradebookRow row) {
    return row.student().isUnlisted() ? row.student().submissionName() : row.student().name();
  }

  private String detail(GradebookRow row, Kind kind) {
    double atStake = row.pointsAtStake(kind, pointsMax);
    String points =
        String.format(
            Locale.ROOT,
            "%s of %s as graded, with up to %s at stake; ",
            Grades.number(row.grades().points()),
            Grades.number(pointsMax),
            Grades.number(atStake));
    return row.holds().stream()
        .filter(hold -> hold.kind() == kind)
        .map(hold -> hold.detail().lines().findFirst().orElse(""))
        .distinct()
        .collect(Collectors.joining("; ", atStake > 0 ? points : "", ""));
  }
}
