package dev.rediscover.lessons;

import dev.rediscover.lessons.course.CourseCommand;
import java.util.ArrayList;
import java.util.List;

/// How a row of a failure looks: the label in a column of its own, the text beside it, indented
/// where it has more lines.
public final class Layout {
  /// What fits a terminal.
  static final int WIDTH = 80;

  private static final int LABEL = 10;

  /// The columns beside a label.
  static final int ROOM = WIDTH - 2 - LABEL;

  private Layout() {}

  public static String row(CheckFailed.Row row) {
    return row(row.label(), row.text());
  }

  /// A row with its label; what is long goes on below.
  public static String row(String label, String text) {
    var lines = new ArrayList<String>();
    Show.withoutControls(text)
        .lines()
        .forEach(line -> lines.addAll(isAligned(line) ? List.of(line) : wrap(line, ROOM)));
    String blank = "\n" + " ".repeat(2 + LABEL);
    return "  " + padded(label, LABEL) + String.join(blank, lines);
  }

  /// A line of a page, wrapped between words, with a hanging indent for a list item. An indented
  /// or aligned line is code or a diagram, and stays whole.
  public static List<String> paragraph(String line) {
    if (line.startsWith("  ") || isAligned(line)) {
      return List.of(line);
    }
    String indent = line.startsWith("- ") ? "  " : "";
    var lines = new ArrayList<String>();
    for (String piece : wrap(line, WIDTH - indent.length())) {
      lines.add(lines.isEmpty() ? piece : indent + piece);
    }
    return lines;
  }

  /// Whether a line is aligned with spaces, as in a table, which wrapping would destroy.
  private static boolean isAligned(String line) {
    return line.strip().contains("  ");
  }

  /// `text` wrapped beside `prefix`, with `right` at the end of its last line or below it.
  public static String headline(String prefix, String text, String right) {
    String indent = " ".repeat(prefix.length());
    var lines = new ArrayList<String>();
    String oneLine = Show.withoutControls(text).strip().replaceAll("\\s*\n\\s*", " ");
    for (String piece : wrap(oneLine, WIDTH - indent.length())) {
      lines.add((lines.isEmpty() ? prefix : indent) + piece);
    }
    boolean fits = lines.getLast().length() + 2 + right.length() <= WIDTH;
    lines.add(ends(fits ? lines.removeLast() : "", right));
    return String.join("\n", lines);
  }

  /// `line` in pieces that fit into `room` columns, cut at blanks.
  private static List<String> wrap(String line, int room) {
    var lines = new ArrayList<String>();
    String rest = line;
    int blank = cut(rest, room);
    while (blank > 0) {
      lines.add(rest.substring(0, blank).stripTrailing());
      rest = rest.substring(blank).stripLeading();
      blank = cut(rest, room);
    }
    lines.add(rest);
    return lines;
  }

  /// Where to cut `line`: at the last blank that fits, or the first that does not. A word stays whole,
  /// since it may be a command to copy.
  private static int cut(String line, int room) {
    // A row of a table is one line, or it is none; a command is to be copied in one piece.
    if (line.length() <= room || line.startsWith("| ") || CourseCommand.isCommand(line)) {
      return -1;
    }
    int blank = line.lastIndexOf(' ', room);
    return blank > room / 2 ? blank : line.indexOf(' ', room);
  }

  /// `text` with blanks behind it up to `width`, and at least one.
  public static String padded(String text, int width) {
    return text + " ".repeat(Math.max(1, width - text.length()));
  }

  /// `left` and `right` at the two ends of a line.
  public static String ends(String left, String right) {
    return padded(left, WIDTH - right.length()) + right;
  }

  /// Steps on one line where they fit, else each on its own.
  static String steps(List<String> steps) {
    String joined = String.join("     ", steps);
    boolean fits = joined.length() <= ROOM && !joined.contains("\n");
    return fits ? joined : String.join("\n", steps);
  }
}
