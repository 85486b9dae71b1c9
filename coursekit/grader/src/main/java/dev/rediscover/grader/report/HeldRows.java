package dev.rediscover.grader.report;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.report.Hold.Kind;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Show;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Tells the instructor which rows the import files hold back, and how to decide each.
@NullMarked
final class HeldRows {
  private static final int COLUMNS = 80;

  private final Map<Kind, List<GradebookRow>> byKind = new EnumMap<>(Kind.class);
  private final String headline;

  HeldRows(List<GradebookRow> rows) {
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

  /// Two lines for each kind, however large the class is, and the cause of one grader failure.
  List<String> console() {
    var lines = new ArrayList<String>();
    byKind.forEach((kind, rows) -> {
      lines.add(withNames("- " + rows.size() + " " + kind.label + ": ", rows));
      lines.add(
          kind == Kind.NOT_GRADED
              ? Layout.headline("  ", "Fix the cause: " + detail(rows.getFirst(), kind), "")
                  .stripTrailing()
              : "  " + kind.advice);
    });
    if (!lines.isEmpty()) {
      lines.addFirst(headline);
    }
    return lines;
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
    return html.toString();
  }

  /// An unmatched submission goes by the name that the instructor must change.
  private static String name(GradebookRow row) {
    return row.student().isUnlisted() ? row.student().submissionName() : row.student().name();
  }

  private static String detail(GradebookRow row, Kind kind) {
    return row.holds().stream()
        .filter(hold -> hold.kind() == kind)
        .map(hold -> hold.detail().lines().findFirst().orElse(""))
        .distinct()
        .collect(Collectors.joining("; "));
  }
}
