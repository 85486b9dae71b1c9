package dev.rediscover.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/// One row of what `redis-benchmark --csv` prints: a test and its figures by the names of the head.
record BenchmarkCsv(String test, Map<String, Double> figures) {

  /// The rows of `text`, at least one; lines of another form are passed over.
  static List<BenchmarkCsv> parse(String text) {
    List<BenchmarkCsv> rows = new ArrayList<>();
    // redis-benchmark before 7.0 prints no head, and no figure but this.
    List<String> head = List.of("test", "rps");
    for (CSVRecord record : records(text)) {
      List<String> cells = record.toList();
      if (cells.contains("rps")) {
        head = cells;
      } else if (cells.size() == head.size()) {
        rows.add(row(head, cells));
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

  private static BenchmarkCsv row(List<String> head, List<String> cells) {
    Map<String, Double> figures = new LinkedHashMap<>();
    for (int i = 1; i < cells.size(); i++) {
      figures.put(head.get(i), Double.valueOf(cells.get(i)));
    }
    return new BenchmarkCsv(cells.getFirst(), figures);
  }

  /// The program quotes every cell, which tells its rows from its warnings.
  private static List<CSVRecord> records(String text) {
    List<String> rows = text.lines().map(String::strip).filter(s -> s.startsWith("\"")).toList();
    try (CSVParser parser = CSVParser.parse(String.join("\n", rows), CSVFormat.DEFAULT)) {
      return parser.getRecords();
    } catch (IOException | UncheckedIOException e) {
      throw new CannotCompare("redis-benchmark printed malformed CSV: " + text.strip());
    }
  }
}
