package dev.rediscover.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/// An anomaly for people to read:
///
/// ```
/// grape: no order of these commands explains all answers.
/// Client 2 was told 1 to GET grape; 2 would be right.
///
///      ms  client  command      answer
///   0.000  1       SET grape 1  OK      ├─┤
///   0.003  1       SET grape 2  OK         ├─┤
///   0.007  2       GET grape    1 !           ├─┤
/// ```
///
/// A column of the picture is a beginning or an end, so its length says nothing of time.
final class AnomalyTable {
  private static final int WORD_MAX = 30;

  private final Anomaly anomaly;
  private final List<Operation> shown = new ArrayList<>();

  AnomalyTable(Anomaly anomaly, int rows) {
    this.anomaly = anomaly;
    List<Operation> sorted =
        anomaly.operations().stream().sorted(Comparator.comparingLong(Operation::from)).toList();
    Operation origin = null;
    int cut = Math.max(0, sorted.size() - rows);
    for (Operation operation : sorted.subList(0, cut)) {
      List<String> arguments = operation.command().subList(2, operation.command().size());
      origin = arguments.contains(anomaly.wrong().answer()) ? operation : origin;
    }
    if (origin != null) {
      shown.add(origin);
    }
    shown.addAll(sorted.subList(cut, sorted.size()));
    if (!shown.contains(anomaly.wrong())) {
      shown.add(0, anomaly.wrong());
    }
  }

  private static String text(List<String> words) {
    return String.join(" ", words.stream().map(AnomalyTable::cut).toList());
  }

  private static String cut(String word) {
    int length = word.length();
    return length <= WORD_MAX ? word : "…" + word.substring(length - WORD_MAX + 1);
  }

  private static String answer(Operation operation) {
    return operation.isAnswered() ? cut(operation.answer()) : "?";
  }

  @Override
  public String toString() {
    Operation wrong = anomaly.wrong();
    var text = new StringBuilder();
    text.append(wrong.key())
        .append(": not linearizable: no order of these commands explains all replies.\n");
    String told = "Client %d received %s for %s";
    text.append(
        String.format(Locale.ROOT, told, wrong.client(), answer(wrong), text(wrong.command())));
    List<String> possible = anomaly.possible().stream().map(AnomalyTable::cut).toList();
    text.append(
        possible.isEmpty() ? "" : "; " + String.join(" or ", possible) + " would be correct");
    text.append(".\n\n");
    table(text);
    int hidden = anomaly.operations().size() - shown.size();
    if (hidden > 0) {
      text.append(hidden).append(" earlier commands are omitted.\n");
    }
    return text.toString();
  }

  private void table(StringBuilder text) {
    int command = "command".length();
    int answer = "answer".length();
    var moments = new TreeSet<Long>();
    for (Operation operation : shown) {
      command = Math.max(command, text(operation.command()).length());
      answer = Math.max(answer, answer(operation).length() + 2);
      moments.add(operation.from());
      moments.add(operation.to());
    }
    String row = "%10s  %-6s  %-" + command + "s  %-" + answer + "s  %s";
    line(text, String.format(Locale.ROOT, row, "ms", "client", "command", "answer", ""));
    for (Operation operation : shown) {
      boolean isWrong = operation == anomaly.wrong();
      line(
          text,
          String.format(
              Locale.ROOT,
              row,
              String.format(Locale.ROOT, "%.3f", (operation.from() - moments.first()) / 1e6),
              operation.client(),
              text(operation.command()),
              answer(operation) + (isWrong ? " !" : ""),
              bar(moments, operation)));
    }
  }

  private static void line(StringBuilder text, String line) {
    text.append(line.stripTrailing()).append('\n');
  }

  private static String bar(TreeSet<Long> moments, Operation operation) {
    int from = moments.headSet(operation.from()).size();
    int length = moments.subSet(operation.from(), operation.to()).size();
    return " ".repeat(from) + "├" + "─".repeat(length - 1) + (operation.isAnswered() ? "┤" : "┄");
  }
}
