package dev.rediscover.tools.finale;

import dev.rediscover.history.Anomaly;
import dev.rediscover.history.History;
import dev.rediscover.history.Operation;
import dev.rediscover.history.Register;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ExerciseId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The verdict of a finale, and the lines that end its output.
///
/// @param finding null if the script ran to its end
/// @param suspect the part of [#EXERCISE] that the script was testing when it ended
/// @param methods the learner's methods that ran, each as `1.1 Dict.find`
@NullMarked
record Report(
    @Nullable Finding finding,
    String suspect,
    int operations,
    int faults,
    Collection<String> methods) {
  /// The exercise that puts the server on Raft.
  private static final String EXERCISE = "8.6";

  private static final int HISTORY_ROWS = 7;

  Verdict verdict() {
    return switch (finding) {
      case null -> exercises().contains(EXERCISE) ? Verdict.PASSED : Verdict.NOT_JUDGED;
      case Finding.Inconclusive _ -> Verdict.NOT_JUDGED;
      default -> Verdict.FAILED;
    };
  }

  String text() {
    String counts =
        String.format(Locale.US, "%,d operations, %d fault", operations, faults)
            + (faults == 1 ? "" : "s");
    return switch (finding) {
      case null ->
          verdict() == Verdict.PASSED
              ? "✓ " + counts + ": linearizable\n" + servedBy()
              : ("· Not judged: the reference ran in place of your exercise " + EXERCISE + ".\n")
                  + indented(counts + ": linearizable")
                  + servedBy()
                  + indented("Pass its tests first: " + CourseCommand.of("test", EXERCISE));
      case Finding.Inconclusive(String reason) ->
          "· Not judged after " + counts + "\n" + indented(reason);
      case Finding.Violation(Anomaly anomaly) ->
          "✗ " + counts + ": not linearizable\n" + history(anomaly) + lookAt();
      case Finding.Thrown(String report) ->
          ("✗ " + counts + ": your code threw an exception\n") + indented(firstException(report));
      case Finding.Crash(String process, String error) ->
          "✗ " + counts + ": " + process + " crashed\n" + indented(error) + lookAt();
      case Finding.Stall(String awaited, long seconds) ->
          ("✗ " + counts + ": the group is stuck\n")
              + indented("The finale waited " + seconds + " seconds for " + awaited + ".")
              + lookAt();
    };
  }

  private List<String> exercises() {
    return methods.stream()
        .map(method -> method.substring(0, method.indexOf(' ')))
        .distinct()
        .sorted(ExerciseId.IN_ORDER)
        .toList();
  }

  private String servedBy() {
    List<String> weeks =
        exercises().stream().map(id -> String.valueOf(ExerciseId.week(id))).distinct().toList();
    if (weeks.isEmpty()) {
      return indented("None of the code that ran is yours.");
    }
    String from =
        weeks.size() == 1
            ? "week " + weeks.getFirst()
            : "weeks " + String.join(", ", weeks).replaceFirst(", (\\d+)$", " and $1");
    return indented("Served by your code from " + from + ": " + String.join(" ", exercises()));
  }

  private String lookAt() {
    var others = new ArrayList<>(exercises());
    var rows = new ArrayList<String>();
    if (others.remove(EXERCISE)) {
      rows.add(Layout.row("look at", "exercise " + EXERCISE + ": " + suspect));
      rows.add(Layout.row("test", CourseCommand.of("test", EXERCISE)));
    } else if (others.isEmpty()) {
      rows.add(Layout.row("look at", "the reference server, because none of your code ran"));
    } else {
      rows.add(Layout.row("look at", "your exercises that ran: " + String.join(" ", others)));
    }
    return rows.stream().map(row -> row.stripTrailing() + "\n").collect(Collectors.joining());
  }

  /// The frames lose their package, so that each fits a line.
  private static String firstException(String report) {
    return report.strip().split("\n\n", -1)[0].replaceAll("(?m)^  at ([a-z]\\w*\\.)+", "  at ");
  }

  /// The first line of the table repeats the verdict.
  private static String history(Anomaly anomaly) {
    String table = withoutNeedlessReads(anomaly).table(HISTORY_ROWS);
    return indented(table.substring(table.indexOf('\n') + 1));
  }

  /// A history that is not linearizable without a read is not linearizable with it either. The same
  /// does not hold for a write, which may explain a reply.
  private static Anomaly withoutNeedlessReads(Anomaly anomaly) {
    Anomaly smallest = anomaly;
    for (Operation read : anomaly.operations()) {
      if (read.command().getFirst().equals("GET") && !read.equals(anomaly.wrong())) {
        var rest = new ArrayList<>(smallest.operations());
        rest.remove(read);
        Anomaly smaller = History.check(rest, new Register());
        smallest = smaller == null ? smallest : smaller;
      }
    }
    return smallest;
  }

  /// Indents the lines, and wraps them at 80 columns.
  private static String indented(String text) {
    return text.lines()
        .flatMap(line -> line.replaceAll("\\G(?=.{79})(.{0,77}\\S) +", "$1\n").lines())
        .map(line -> "  " + line + "\n")
        .collect(Collectors.joining());
  }
}
