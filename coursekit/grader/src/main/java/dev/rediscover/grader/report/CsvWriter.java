package dev.rediscover.grader.report;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.jspecify.annotations.NullMarked;

/// Writes every CSV file of the grader, so that no spreadsheet takes a text for a formula.
@NullMarked
enum CsvWriter {
  /// Excel needs the byte order mark to recognize UTF-8.
  SPREADSHEET("\uFEFF", QuoteMode.MINIMAL),
  IMPORT("", QuoteMode.MINIMAL),
  /// Blackboard requires quotes around every cell.
  QUOTED_IMPORT("", QuoteMode.ALL);

  /// The start of a formula. A spreadsheet that splits at semicolons or tabs ignores the quotes
  /// around a cell, so for it a new cell also starts after these and after a line break.
  private static final Pattern FORMULA = Pattern.compile("(^|[;\t\r\n])(?=[\\s\"]*[=+@-])");

  private final String start;
  private final QuoteMode quotes;

  CsvWriter(String start, QuoteMode quotes) {
    this.start = start;
    this.quotes = quotes;
  }

  String text(List<List<String>> rows) {
    CSVFormat format = CSVFormat.RFC4180.builder().setQuoteMode(quotes).get();
    var text = new StringBuilder(start);
    for (List<String> row : rows) {
      Object[] cells =
          row.stream()
              .map(cell -> FORMULA.matcher(JUnitXml.clean(cell)).replaceAll("$1'"))
              .toArray();
      text.append(format.format(cells)).append(format.getRecordSeparator());
    }
    return text.toString();
  }
}
