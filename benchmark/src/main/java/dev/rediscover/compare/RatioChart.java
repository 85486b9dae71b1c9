package dev.rediscover.compare;

import com.google.errorprone.annotations.FormatMethod;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// An SVG chart of each row's ratio and range on a logarithmic axis.
///
/// Its opaque background keeps it readable on a dark page. The book's dark theme inverts it.
@NullMarked
final class RatioChart {
  static final String AHEAD = "#0b62c4";
  static final String BEHIND = "#c2500a";
  static final String TIE = "#656d76";
  private static final String INK = "#1f2328";
  private static final int WIDTH = 760;
  private static final int MARGIN = 16;
  private static final int LEFT = 340;
  private static final int RIGHT = 690;
  private static final int TOP = 86;
  private static final int LINE = 21;
  private static final int LABEL_CHARACTERS = 48;

  /// The axis ends at 1/32 and 32 at the latest. Ratios beyond it are drawn at its end.
  private static final int MAX_EXPONENT = 5;

  private final StringBuilder svg = new StringBuilder();
  private final ReportText report;
  private final List<Row.Result> results;
  private final int lowExponent;
  private final int highExponent;

  private RatioChart(ReportText report) {
    this.report = report;
    results = report.results().stream().filter(result -> result.row().hasPeer()).toList();
    double low = -1;
    double high = 1;
    for (Row.Result result : results) {
      low = Math.min(low, exponent(result.ratio().min()));
      high = Math.max(high, exponent(result.ratio().max()));
    }
    lowExponent = (int) Math.floor(low);
    highExponent = (int) Math.ceil(high);
  }

  static String svg(ReportText report) {
    return new RatioChart(report).draw();
  }

  private String draw() {
    List<Topic> topics =
        results.stream().map(result -> result.row().topic()).distinct().sorted().toList();
    int lines = results.stream().mapToInt(result -> label(result.row()).size()).sum();
    int bottom = TOP + LINE * (lines + topics.size()) + LINE / 2;
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' width='%d' role='img'"
            + " font-family='Helvetica, Arial, sans-serif' font-size='13' fill='%s'>",
        WIDTH, bottom + 52, WIDTH, INK);
    add("<title>Rediscover divided by Valkey or etcd</title>");
    add("<rect width='100%%' height='100%%' rx='6' fill='#ffffff'/>");
    header();
    axis(bottom);
    int y = TOP;
    for (Topic topic : topics) {
      y += LINE;
      text(MARGIN, y, "font-weight='bold'", topic.title);
      for (Row.Result result : report.of(topic)) {
        if (result.row().hasPeer()) {
          row(result, y + LINE);
          int indent = 0;
          for (String line : label(result.row())) {
            y += LINE;
            indent += 10;
            text(MARGIN + indent, y, "class='row'", line);
          }
        }
      }
    }
    text(MARGIN, bottom + 40, "font-size='11' fill='" + TIE + "'", report.shortSetup());
    add("</svg>");
    return svg.toString();
  }

  private void header() {
    text(
        MARGIN,
        26,
        "font-size='15' font-weight='bold'",
        report.isQuick() ? ReportText.QUICK : "Rediscover divided by Valkey or etcd");
    text(
        MARGIN,
        48,
        "fill='" + TIE + "'",
        "Ratio of medians, and range. Lower is better, unless marked ↑.");
    legend(LEFT + 110, AHEAD, "better");
    legend(LEFT + 185, BEHIND, "worse");
    legend(LEFT + 260, TIE, "range includes 1");
  }

  private void legend(int x, String color, String meaning) {
    add("<circle cx='%d' cy='44' r='4' fill='%s'/>", x, color);
    text(x + 9, 48, "fill='" + color + "'", meaning);
  }

  private void axis(int bottom) {
    for (int exponent = lowExponent; exponent <= highExponent; exponent++) {
      double x = x(Math.pow(2, exponent));
      add("<path d='M%.1f %dV%d' stroke='%s'/>", x, TOP, bottom, exponent == 0 ? INK : "#d8dee4");
      String tick = exponent < 0 ? "1/" + (1 << -exponent) : Integer.toString(1 << exponent);
      for (int y : new int[] {TOP - 6, bottom + 16}) {
        text(x, y, "text-anchor='middle' font-size='12'", tick);
      }
    }
  }

  /// A label that would reach the axis continues on a second line, after its comma.
  private static List<String> label(Row row) {
    String label = row.label() + (row.isHigherBetter() ? " ↑" : "");
    return label.length() > LABEL_CHARACTERS ? List.of(label.split("(?<=,) ", 2)) : List.of(label);
  }

  private void row(Row.Result result, int y) {
    Spread ratio = result.ratio();
    boolean isHigherBetter = result.row().isHigherBetter();
    String color =
        ratio.min() <= 1 && ratio.max() >= 1
            ? TIE
            : (ratio.median() > 1) == isHigherBetter ? AHEAD : BEHIND;
    add("<path d='M%d %dH%d' stroke='#d8dee4' stroke-dasharray='1 3'/>", LEFT, y - 4, RIGHT);
    add(
        "<path d='M%.1f %dH%.1f' stroke='%s' stroke-width='2'/>",
        x(ratio.min()), y - 4, x(ratio.max()), color);
    add(
        "<circle class='median' cx='%.1f' cy='%d' r='4' fill='%s'/>",
        x(ratio.median()), y - 4, color);
    text(
        WIDTH - MARGIN,
        y,
        "text-anchor='end' fill='" + color + "'",
        Figure.fixed(ratio.median(), 2));
  }

  private double x(double ratio) {
    return LEFT + (RIGHT - LEFT) * (exponent(ratio) - lowExponent) / (highExponent - lowExponent);
  }

  private static double exponent(double ratio) {
    return ratio > 0
        ? Math.clamp(Math.log(ratio) / Math.log(2), -MAX_EXPONENT, MAX_EXPONENT)
        : -MAX_EXPONENT;
  }

  private void text(double x, int y, String attributes, String text) {
    add(
        "<text x='%.1f' y='%d' %s>%s</text>",
        x, y, attributes, text.replace("&", "&amp;").replace("<", "&lt;"));
  }

  @FormatMethod
  private void add(String format, Object... arguments) {
    svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }
}
