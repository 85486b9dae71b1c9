package dev.rediscover.lessons.board;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The table in which Lincheck shows the calls of each thread, in the order that leads to an error.
/// It repeats the table of results, so an excerpt needs no other part of Lincheck's report.
///
/// @param verdict the first line of the report
/// @param table the cells of each row, starting with the heading
@NullMarked
record Interleaving(String verdict, List<List<String>> table) {
  private static final String TITLE = "The following interleaving leads to the error:";

  static Optional<Interleaving> in(List<String> report) {
    List<List<String>> table =
        report.stream()
            .dropWhile(line -> !line.equals(TITLE))
            .filter(line -> line.startsWith("| ") && !line.startsWith("| --"))
            .map(line ->
                Arrays.stream(line.substring(2).split("\\|( |$)"))
                    .map(String::stripTrailing)
                    .toList())
            .toList();
    boolean isTable = table.stream().map(List::size).distinct().count() == 1;
    return isTable ? Optional.of(new Interleaving(report.getFirst(), table)) : Optional.empty();
  }

  /// At most `count` lines of at most `columns` characters, or else only the titles and the
  /// heading. The most deeply nested calls are left out first, and among those the ones farthest
  /// from a switch between threads.
  List<String> excerpt(int count, int columns) {
    var lines = new ArrayList<>(List.of(verdict, TITLE));
    var kept = new ArrayList<List<String>>();
    kept.add(table.getFirst().stream().map(String::strip).toList());
    int[] depths = IntStream.range(0, table.size()).map(this::depth).toArray();
    int[] switches = IntStream.range(0, table.size()).filter(this::isSwitch).toArray();
    Comparator<Integer> byDepth = Comparator.comparingInt(row -> depths[row]);
    IntStream.range(1, table.size())
        .boxed()
        .sorted(byDepth.thenComparingLong(row -> distance(row, switches, depths)))
        .limit(Math.max(0, count - lines.size() - 1))
        .sorted()
        .forEach(row -> kept.add(table.get(row)));
    int[] widths = widths(kept, columns);
    for (List<String> row : kept) {
      lines.add(
          IntStream.range(0, widths.length)
              .mapToObj(column -> fitted(row.get(column), widths[column]))
              .collect(Collectors.joining(" | ", "| ", " |")));
    }
    return lines;
  }

  /// A switch counts as an outermost call, and a `result` row repeats its call's row.
  private int depth(int row) {
    String call = call(row);
    if (call.strip().startsWith("result: ")) {
      return Integer.MAX_VALUE;
    }
    return isSwitch(row) ? 0 : call.length() - call.stripLeading().length();
  }

  /// The number of equally deep rows between a row and the nearest switch.
  private static long distance(int row, int[] switches, int[] depths) {
    return Arrays.stream(switches)
        .mapToLong(to ->
            Arrays.stream(depths, Math.min(row + 1, to), Math.max(row, to))
                .filter(depth -> depth == depths[row])
                .count())
        .min()
        .orElse(0);
  }

  private boolean isSwitch(int row) {
    return call(row).strip().matches("switch( .*)?");
  }

  /// Only one thread acts in each row.
  private String call(int row) {
    return String.join("", table.get(row));
  }

  private static int[] widths(List<List<String>> rows, int columns) {
    int[] widths = new int[rows.getFirst().size()];
    Arrays.setAll(widths, i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0));
    int room = columns - " | ".length() * widths.length - 1;
    while (Arrays.stream(widths).sum() > room) {
      int widest = Arrays.stream(widths).max().orElseThrow();
      Arrays.setAll(widths, i -> Math.min(widths[i], widest - 1));
    }
    return widths;
  }

  private static String fitted(String cell, int width) {
    return cell.length() > width
        ? cell.substring(0, width - 1) + "…"
        : cell + " ".repeat(width - cell.length());
  }
}
