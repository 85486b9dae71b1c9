package dev.rediscover.lessons.board;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The part of the terminal that the result of a test run may fill.
@NullMarked
public record ScreenSize(int columns, int rows) {
  /// The system property that gives a test JVM the size, such as `80x24`.
  public static final String PROPERTY = "rediscover.screen";

  /// The size of a new terminal, which applies if the real one is unknown.
  public static final ScreenSize DEFAULT = new ScreenSize(80, 24);

  private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,4})x([1-9]\\d{0,4})");

  /// The size that a terminal reports, which is zero if it does not know.
  public static ScreenSize of(int columns, int rows) {
    return columns > 0 && rows > 0 ? new ScreenSize(columns, rows) : DEFAULT;
  }

  static ScreenSize ofThisRun() {
    String value = System.getProperty(PROPERTY, DEFAULT.asProperty());
    Matcher size = SIZE.matcher(value);
    if (!size.matches()) {
      throw new IllegalArgumentException(PROPERTY + " must be COLUMNSxROWS, but is " + value);
    }
    return new ScreenSize(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2)));
  }

  public String asProperty() {
    return columns + "x" + rows;
  }

  /// What remains beside `taken` rows of other output.
  public ScreenSize minus(int taken) {
    return new ScreenSize(columns, Math.max(1, rows - taken));
  }

  /// The rows for text, which leave the last one to the cursor.
  public int room() {
    return rows - 1;
  }

  /// The rows that text takes, because the terminal wraps long lines.
  public int height(String text) {
    return (text + "\n").lines().mapToInt(line -> Math.max(1, rowsOf(line))).sum();
  }

  public int height(List<String> lines) {
    return lines.stream().mapToInt(this::height).sum();
  }

  private int rowsOf(String line) {
    return Math.ceilDiv(line.length(), columns);
  }
}
