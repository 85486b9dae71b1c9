package dev.rediscover.grader.report;

import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.roster.Student;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Shows a submission under its student's name on the roster, or else under its own name.
@NullMarked
final class StudentNames {
  private final Map<String, String> names = new HashMap<>();

  StudentNames(Roster roster) {
    for (Student student : roster.students()) {
      if (roster.isProvided() && !student.isUnlisted()) {
        names.put(student.submissionName(), student.describe());
      }
    }
  }

  String text(String submission) {
    return names.getOrDefault(submission, submission);
  }

  /// A link to the student's page.
  String html(String submission) {
    return link(submission, text(submission));
  }

  /// Names can contain commas, so semicolons separate them.
  String html(Collection<String> submissions) {
    return submissions.stream().map(this::html).collect(Collectors.joining("; "));
  }

  /// `dir` keeps a right-to-left name from reordering the text around it.
  static String link(String submission, String name) {
    return "<a href=\"" + Reports.link(submission) + "\" dir=\"auto\">" + Html.text(name) + "</a>";
  }
}
