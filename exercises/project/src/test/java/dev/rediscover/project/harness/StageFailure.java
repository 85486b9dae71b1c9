package dev.rediscover.project.harness;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Told;
import dev.rediscover.lessons.course.CourseCommand;
import java.util.List;
import java.util.stream.Collectors;

/// A failed check, as the rows of the failure screen.
public final class StageFailure extends AssertionError implements Told {
  private static final long serialVersionUID = 1;

  private final transient List<CheckFailed.Row> rows;
  private final String flags;

  StageFailure(List<CheckFailed.Row> rows, String flags) {
    super(
        rows.stream()
            .map(row -> Layout.row(row.label(), row.text()))
            .collect(
                Collectors.joining(
                    "\n", "\n", "\n" + Layout.row("seed", CourseCommand.options(flags).strip()))));
    this.rows = List.copyOf(rows);
    this.flags = flags;
  }

  @Override
  public List<CheckFailed.Row> rows() {
    return rows;
  }

  @Override
  public String flags() {
    return flags;
  }

  /// The text of one row, or an empty string.
  public String row(String label) {
    return rows.stream()
        .filter(row -> row.label().equals(label))
        .map(CheckFailed.Row::text)
        .findFirst()
        .orElse("");
  }
}
