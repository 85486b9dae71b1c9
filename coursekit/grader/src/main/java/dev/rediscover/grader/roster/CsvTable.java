package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.score.InstructorFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.NullMarked;

/// A table of students as a spreadsheet saves it: with any common delimiter, and possibly with
/// title rows above the header.
///
/// @param header the cells of the header row
/// @param rows the non-empty rows below it
@NullMarked
record CsvTable(List<String> header, List<Row> rows) {
  private static final String DELIMITERS = ",;\t|";
  private static final int TITLE_ROWS_MAX = 30;

  /// The label of a row that sums up a sheet, as [Names#key] writes it.
  private static final String SUMMARY =
      "((grand|sub|class)?(totals?|sum|count|average|mean|median)|summe|gesamt(summe|ergebnis)?"
          + "|ergebnis|mittelwert|durchschnitt|(genel)?toplam|ortalama)\\d*(students)?\\d*";

  /// One row.
  ///
  /// @param line the line on which it ends
  /// @param cells the non-empty cells of the known columns
  /// @param all every cell, in the order of the header
  record Row(long line, Map<Column, String> cells, List<String> all) {
    /// The first cell that is not empty.
    String label() {
      return all.stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
    }

    /// Whether the row has a label such as `Total`, and no other name, username or address.
    boolean looksLikeSummary() {
      return Names.key(label()).matches(SUMMARY)
          && cells.entrySet().stream()
              .filter(
                  cell -> cell.getKey().identifiesStudent() || cell.getKey() == Column.FIRST_NAME)
              .map(Map.Entry::getValue)
              .allMatch(cell -> cell.equals(label()) || cell.matches("[\\d.,]+( students)?"));
    }

    String skipped(Path file) {
      return file.getFileName() + ", line " + line + ": skipped the summary row \"" + label() + '"';
    }

    String get(Column column) {
      return cells.getOrDefault(column, "");
    }
  }

  private record Line(long number, List<String> cells) {
    /// The number of known headers in this line, or 0 if none of them identifies a student.
    int headerScore() {
      List<Column> known = cells.stream().flatMap(cell -> Column.of(cell).stream()).toList();
      return known.stream().anyMatch(Column::identifiesStudent) ? known.size() : 0;
    }
  }

  /// Reads a file.
  ///
  /// @throws IllegalArgumentException if it is not such a table
  static CsvTable read(Path file) {
    String text = InstructorFile.read(file, InstructorFile.SAVE_AS_CSV);
    int best = 0;
    char delimiter = ',';
    int headerIndex = 0;
    for (int d = 0; d < DELIMITERS.length(); d++) {
      var lines = new ArrayList<Line>();
      // With the wrong delimiter, quotes can be unbalanced. The lines before that are enough.
      parse(text, DELIMITERS.charAt(d), lines);
      for (int i = 0; i < Math.min(lines.size(), TITLE_ROWS_MAX); i++) {
        int score = lines.get(i).headerScore();
        if (score > best) {
          best = score;
          delimiter = DELIMITERS.charAt(d);
          headerIndex = i;
        }
      }
    }
    if (best == 0) {
      throw new IllegalArgumentException(
          "there is no header row with a column named name, id, username or email");
    }
    var lines = new ArrayList<Line>();
    Optional<String> error = parse(text, delimiter, lines);
    if (error.isPresent()) {
      throw new IllegalArgumentException("a quoted cell is not closed: " + error.get());
    }
    List<String> header = lines.get(headerIndex).cells();
    return new CsvTable(header, rows(header, lines.subList(headerIndex + 1, lines.size())));
  }

  /// Adds the lines of a text to `lines`, and returns the error that stopped the parser.
  private static Optional<String> parse(String text, char delimiter, List<Line> lines) {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(delimiter)
            .setIgnoreSurroundingSpaces(true)
            .setTrailingData(true)
            .get();
    try (CSVParser parser = CSVParser.parse(text, format)) {
      for (CSVRecord record : parser) {
        List<String> cells = record.stream().map(CsvTable::clean).toList();
        lines.add(new Line(parser.getCurrentLineNumber(), cells));
      }
      return Optional.empty();
    } catch (IOException | UncheckedIOException e) {
      return Optional.of(String.valueOf(e.getMessage()).replaceFirst("^[\\w.]+Exception: ", ""));
    }
  }

  /// Removes invisible characters, and the `'` or `="…"` that marks a cell as text.
  static String clean(String cell) {
    String plain = cell.replaceAll("[\\p{Cf}\\x1A]", "").replaceAll("(?U)\\s+", " ").strip();
    return plain.replaceFirst("^=\"(.*)\"$", "$1").replaceFirst("^'(?=[\\d=+@-])", "");
  }

  private static List<Row> rows(List<String> header, List<Line> lines) {
    boolean isCanvas = header.containsAll(List.of("ID", "SIS Login ID", "Section"));
    List<Optional<Column>> columns =
        header.stream()
            .map(name -> isCanvas && name.equals("ID") ? "canvas id" : name)
            .map(Column::of)
            .toList();
    var rows = new ArrayList<Row>();
    for (Line line : lines) {
      Map<Column, String> cells = new EnumMap<>(Column.class);
      for (int i = 0; i < line.cells().size(); i++) {
        String cell = line.cells().get(i);
        if (cell.isEmpty()) {
          continue;
        }
        if (i >= columns.size()) {
          throw Refusal.of(
              "line %d has more cells than the header; put quotes around a cell"
                  + " with a delimiter",
              line.number());
        }
        Column column = columns.get(i).orElse(null);
        String earlier = column == null ? null : cells.putIfAbsent(column, cell);
        if (column != null
            && column.affectsLateness()
            && earlier != null
            && !earlier.equals(cell)) {
          throw Refusal.of(
              "line %d: the columns \"%s\" and \"%s\" mean the same, but differ; keep one",
              line.number(), header.get(columns.indexOf(columns.get(i))), header.get(i));
        }
      }
      if (!cells.isEmpty() && !line.cells().equals(header)) {
        rows.add(new Row(line.number(), cells, line.cells()));
      }
    }
    return rows;
  }
}
