package dev.rediscover.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One row of what `redis-benchmark --csv` prints: a test and its figures by the names of the head.
record BenchmarkCsv(String test, Map<String, Double> figures) {
  private static final String SEPARATOR = "\",\"";

  /// The rows of `text`, at least one; lines of another form are passed over.
  static List<BenchmarkCsv> parse(String text) {
    List<BenchmarkCsv> rows = new ArrayList<>();
    // redis-benchmark before 7.0 prints no head, and no figure but this.
    List<String> head = List.of("test", "rps");
    // The program quotes every cell, which tells its rows from its warnings.
    for (String line : text.lines().map(String::strip).filter(s -> s.startsWith("\"")).toList()) {
      List<String> cells = List.of(line.replaceAll("^\"|\"$", "").split(SEPARATOR));
      if (line.startsWith("\"test" + SEPARATOR)) {
        head = cells;
      } else if (line.endsWith("\"") && cells.size() >= head.size()) {
        rows.add(row(head, cells));
      } else {
        throw new CannotCompare("redis-benchmark printed malformed CSV: " + text.strip());
      }
    }
    if (rows.isEmpty()) {
      throw new CannotCompare("redis-benchmark printed no figures: " + text.strip());
    }
    return rows;
  }

  /// The figure in that column, NaN if there is none.
  double figure(String column) {
    return figures.getOrDefault(column, Double.NaN);
  }

  /// A test's name is its command, whose quotes the program does not escape. A CSV library rejects
  /// such a row, so the figures are counted from its end.
  private static BenchmarkCsv row(List<String> head, List<String> cells) {
    int extra = cells.size() - head.size();
    Map<String, Double> figures = new LinkedHashMap<>();
    for (int i = 1; i < head.size(); i++) {
      figures.put(head.get(i), Double.valueOf(cells.get(extra + i)));
    }
    return new BenchmarkCsv(String.join(SEPARATOR, cells.subList(0, extra + 1)), figures);
  }
}
