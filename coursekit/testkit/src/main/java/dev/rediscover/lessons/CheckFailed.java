package dev.rediscover.lessons;

import java.util.List;
import org.opentest4j.AssertionFailedError;

/// A broken [Check]: the rows that the board shows, and the same rows as a message for an IDE.
public final class CheckFailed extends AssertionFailedError implements Told {
  private static final long serialVersionUID = 1;

  /// What a row says, which decides where a failure screen puts it.
  public enum Kind {
    /// The test's name and line.
    CHECK("check"),
    /// The steps that led to the failure.
    DID("did"),
    /// Any other evidence.
    DETAIL("detail"),
    /// A drawing of the data structure.
    STATE("state"),
    /// The path of a trace viewer.
    PICTURE("picture"),
    /// What the learner's program printed.
    OUTPUT("output"),
    EXPECTED("expected"),
    GOT("got"),
    /// The first difference between the expected and the actual value.
    DIFF("diff"),
    RULE("rule"),
    /// The method that a fixture suspects, which replaces the test's hint.
    LOOK_AT("look at"),
    /// Any other advice.
    NOTE("note");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  /// One row of the story: a short label, which is only displayed, and a text of one line or more.
  public record Row(Kind kind, String label, String text) {
    /// A row with its kind's usual label.
    public Row(Kind kind, String text) {
      this(kind, kind.label, text);
    }

    /// A [Kind#DETAIL].
    public Row(String label, String text) {
      this(Kind.DETAIL, label, text);
    }
  }

  private final transient List<Row> rows;

  CheckFailed(List<Row> rows, Object expected, Object actual, Throwable cause) {
    super(message(rows), expected, actual, cause);
    this.rows = List.copyOf(rows);
  }

  @Override
  public List<Row> rows() {
    return rows;
  }

  private static String message(List<Row> rows) {
    var out = new StringBuilder();
    for (Row row : rows) {
      out.append(out.isEmpty() ? "" : "\n").append(Layout.row(row));
    }
    return out.toString();
  }
}
