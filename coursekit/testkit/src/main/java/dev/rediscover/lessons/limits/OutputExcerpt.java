package dev.rediscover.lessons.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.Show;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Shows the first and last lines of UTF-8 output, counts the others, and copies it to a file. A
/// heading names the test that printed them. Its memory use is constant.
///
/// Thread: any.
@NullMarked
final class OutputExcerpt extends OutputStream {
  private static final int FIRST_LINES = 20;
  private static final int LAST_LINES = 10;

  /// Output of up to this many lines is shown whole.
  private static final int WHOLE_LINES = 100;

  /// With its heading, because more lines would push a report out of view.
  private static final int LINES_BELOW_REPORT = 1;

  private static final int LINE_BYTES = 240;
  private static final int LINE_BYTES_BELOW_REPORT = 78;

  private record Line(String heading, String text) {}

  private final OutputFile file;
  private final Consumer<String> screen;
  private final Deque<Line> held = new ArrayDeque<>();
  private final byte[] line = new byte[LINE_BYTES];
  private String heading = "";
  private String headingOnScreen = "";
  private String headingInFile = "";
  private long lineLength;
  private int lineMax = LINE_BYTES;
  private int firstLinesLeft = FIRST_LINES;
  private int heldMax = WHOLE_LINES - FIRST_LINES;
  private long omitted;
  private boolean hasShortened;
  private boolean hasOverflowed;
  private boolean isFinished;

  OutputExcerpt(OutputFile file, Consumer<String> screen) {
    this.file = file;
    this.screen = screen;
  }

  /// Attributes further output to a test.
  synchronized void began(String test) {
    if (lineLength > 0) {
      write('\n');
    }
    heading = "-- output of " + test;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    // The thread of a test that timed out cannot be stopped, and would drown out the later tests.
    if (isFinished || ThreadActivity.isAbandoned(Thread.currentThread())) {
      hasOverflowed = true;
      return;
    }
    if (!heading.equals(headingInFile)) {
      headingInFile = heading;
      byte[] row = (heading + "\n").getBytes(UTF_8);
      file.write(row, 0, row.length);
    }
    file.write(bytes, offset, length);
    for (int at = offset; at < offset + length; at++) {
      if (bytes[at] == '\n') {
        endLine();
      } else if (bytes[at] != '\r' && lineLength++ < lineMax) {
        line[(int) lineLength - 1] = bytes[at];
      }
    }
  }

  private void endLine() {
    String text =
        Show.withoutControls(new String(line, 0, (int) Math.min(lineLength, lineMax), UTF_8));
    if (lineLength > lineMax || text.length() > lineMax) {
      // The last character may be incomplete.
      text =
          text.substring(0, text.offsetByCodePoints(Math.min(text.length(), lineMax), -1)) + "...";
      hasShortened = true;
    }
    lineLength = 0;
    if (firstLinesLeft > 0) {
      firstLinesLeft--;
      show(new Line(heading, text));
      return;
    }
    held.addLast(new Line(heading, text));
    while (held.size() > heldMax) {
      heldMax = Math.min(heldMax, LAST_LINES);
      held.removeFirst();
      omitted++;
    }
  }

  private void show(Line shown) {
    if (!shown.heading().equals(headingOnScreen)) {
      headingOnScreen = shown.heading();
      screen.accept(headingOnScreen);
    }
    screen.accept(shown.text());
  }

  /// Shows the lines that led up to a failure, and holds back later ones until [#finish].
  synchronized void beforeReport() {
    showHeld();
    firstLinesLeft = 0;
    heldMax = LINES_BELOW_REPORT;
    lineMax = LINE_BYTES_BELOW_REPORT;
  }

  /// Shows the last lines and discards further output. Returns whether everything was shown.
  synchronized boolean finish() {
    showHeld();
    isFinished = true;
    file.close();
    return !hasOverflowed;
  }

  private void showHeld() {
    if (lineLength > 0) {
      endLine();
    }
    if (omitted > 0 || hasShortened) {
      String count = String.format(Locale.ROOT, "%,d line%s", omitted, omitted == 1 ? "" : "s");
      String cut = omitted > 0 ? count + " omitted" : "long lines shortened";
      screen.accept("... " + cut + "; " + file.location());
      hasOverflowed = true;
    }
    held.forEach(this::show);
    held.clear();
    omitted = 0;
    hasShortened = false;
  }
}
