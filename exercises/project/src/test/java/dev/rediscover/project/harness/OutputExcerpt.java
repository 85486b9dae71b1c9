package dev.rediscover.project.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Chooses the lines of a program's output for a failure screen: the last ones, and the message of
/// the last stack trace, which most runtimes print before its frames.
public final class OutputExcerpt {
  private static final int SEARCHED_CHARACTERS = 1 << 20;
  private static final int HEAD_LINES = 4;
  private static final int CAUSE_LINES = 2;
  private static final int MESSAGE_LINES = 10;

  /// The control sequences of a terminal, such as colors and links.
  private static final Pattern ESCAPE =
      Pattern.compile("\\e(\\[[0-?]*[ -/]*[@-~]|\\][^\\a\\e\\n]*(\\a|\\e\\\\)|\\(B)");

  /// A frame of Java, Node, .NET or Ruby. In Rust, such a line follows a numbered one.
  private static final Pattern FRAME = Pattern.compile("^\\s+(at|from) \\S");

  private static final Pattern RUST_FRAME = Pattern.compile("^\\s+\\d+: ");
  private static final Pattern PYTHON_FRAME = Pattern.compile("^  File \".*\", line \\d");
  private static final Pattern PANIC =
      Pattern.compile("^(panic: |fatal error: |thread '.*panicked at )");
  private static final Pattern MESSAGE = Pattern.compile("(Error|Exception)\\b");
  private static final Pattern CAUSE = Pattern.compile("^\\s*(Caused by|Suppressed|\\[cause]):");

  /// Lines that say nothing about the learner's code.
  private static final Pattern NOISE = Pattern.compile("^\\s*$|^\\s+at (java\\.base/|.*\\bnode:)");

  private final List<String> lines;

  private OutputExcerpt(List<String> lines) {
    this.lines = lines;
  }

  /// About `count` lines of the output, made safe for a terminal.
  public static String of(String output, int count) {
    String end = output.substring(Math.max(0, output.length() - SEARCHED_CHARACTERS));
    List<String> lines = withoutColors(end).strip().lines().map(OutputExcerpt::printable).toList();
    return new OutputExcerpt(lines).choose(count);
  }

  public static String withoutColors(String output) {
    return ESCAPE.matcher(output).replaceAll("");
  }

  private static String printable(String line) {
    String shown = line.length() > 200 ? line.substring(0, 200) + "…" : line;
    return shown.replace("\t", "  ").replaceAll("\\p{Cntrl}", "?");
  }

  private String choose(int count) {
    var kept = new TreeSet<>(headOfLastTrace());
    if (kept.isEmpty() || kept.first() >= lines.size() - count) {
      kept.clear();
    }
    int tail = kept.isEmpty() ? count : count / 3;
    IntStream.range(Math.max(0, lines.size() - tail), lines.size()).forEach(kept::add);
    var shown = new ArrayList<String>();
    int previous = kept.isEmpty() ? 0 : kept.first();
    for (int index : kept) {
      int gap = index - previous - 1;
      if (gap > 0) {
        shown.add(gap == 1 ? lines.get(index - 1) : "… " + gap + " lines");
      }
      shown.add(lines.get(index));
      previous = index;
    }
    return String.join("\n", shown);
  }

  /// The indexes of the message, the innermost frames and the root cause.
  private List<Integer> headOfLastTrace() {
    List<Integer> cause = List.of();
    for (int i = lines.size() - 1; i >= 0; i--) {
      if (is(PANIC, i)) {
        // Go prints a signal, a goroutine and a function before the first location.
        return from(i, HEAD_LINES + 1);
      } else if (is(PYTHON_FRAME, i)) {
        // Python prints the innermost frame last, followed by its source and the message.
        return from(i, HEAD_LINES);
      } else if (i > 0 && is(FRAME, i) && !is(FRAME, i - 1) && !is(RUST_FRAME, i - 1)) {
        int message = messageBefore(i);
        if (!is(CAUSE, message)) {
          var head = new ArrayList<>(from(message, HEAD_LINES));
          head.addAll(cause);
          return List.copyOf(head);
        } else if (cause.isEmpty()) {
          cause = from(message, CAUSE_LINES);
        }
      }
    }
    return cause;
  }

  /// A message may have several lines, of which the first names the exception.
  private int messageBefore(int frame) {
    for (int i = frame - 1; i >= Math.max(0, frame - MESSAGE_LINES) && !is(FRAME, i); i--) {
      if (is(MESSAGE, i)) {
        return i;
      }
    }
    return frame - 1;
  }

  private List<Integer> from(int first, int count) {
    return IntStream.range(first, lines.size())
        .filter(index -> !is(NOISE, index))
        .limit(count)
        .boxed()
        .toList();
  }

  private boolean is(Pattern pattern, int index) {
    return pattern.matcher(lines.get(index)).find();
  }
}
