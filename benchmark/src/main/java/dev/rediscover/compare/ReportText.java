package dev.rediscover.compare;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The Markdown of the generated regions.
///
/// @param setup the sentences that name the machine, the versions and the date
/// @param shortSetup the same in one sentence, for the README and the chart
@NullMarked
record ReportText(String setup, String shortSetup, boolean isQuick, List<Row.Result> results) {
  static final String QUICK = "Quick run with small datasets: do not quote these figures.";
  static final String HEADLINE = "headline";
  private static final String SETUP = "setup";
  private static final String CHART = "chart";

  /// The regions of the performance page.
  static List<String> pageRegionNames() {
    List<String> names = new ArrayList<>(List.of(CHART, SETUP));
    for (Topic topic : Topic.values()) {
      names.add(topic.region());
    }
    return names;
  }

  Map<String, String> pageRegions() {
    Map<String, String> regions = new LinkedHashMap<>();
    regions.put(CHART, "![Chart of the ratios in the tables below](" + ReportFiles.CHART + ")\n");
    regions.put(SETUP, labelled(setup + "\n"));
    for (Topic topic : Topic.values()) {
      String table = topic.peer.isEmpty() ? cpuTable(of(topic)) : table(topic.peer, of(topic));
      regions.put(topic.region(), labelled(table));
    }
    return regions;
  }

  String headline() {
    List<Row.Result> rows = results.stream().filter(result -> result.row().isHeadline()).toList();
    return labelled(table("Valkey", rows) + "\n" + shortSetup + "\n");
  }

  List<Row.Result> of(Topic topic) {
    return results.stream().filter(result -> result.row().topic() == topic).toList();
  }

  private String labelled(String text) {
    return isQuick ? "**" + QUICK + "**\n\n" + text : text;
  }

  private static String table(String peer, List<Row.Result> rows) {
    Table table = new Table("Measurement", "Rediscover", peer, "Ratio");
    for (Row.Result result : rows) {
      Row row = result.row();
      Finding finding = result.finding();
      table.row(
          row.label(),
          median(finding.ours(), row.unit()),
          row.hasPeer() ? median(finding.redis(), row.unit()) : "",
          row.hasPeer() ? result.ratio().text(2) : "");
    }
    return table.markdown();
  }

  private static String cpuTable(List<Row.Result> rows) {
    Table table = new Table("Measurement", "CPU time");
    for (Row.Result result : rows) {
      table.row(result.row().label(), median(result.finding().ours(), result.row().unit()));
    }
    return table.markdown();
  }

  /// The median to three significant digits, with its unit.
  static String median(double[] values, String unit) {
    BigDecimal rounded = Figure.published(Spread.of(values).median());
    String number = String.format(Locale.ROOT, "%,." + rounded.scale() + "f", rounded);
    return number
        + switch (unit) {
          case "%", Row.PERCENT_HITS -> "%";
          case Row.PER_SECOND -> "/s";
          default -> " " + unit;
        };
  }
}
