package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.text.StringEscapeUtils.escapeXml10;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.simulator.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A failed check as a self-contained page in the style of the simulator's: time runs downward,
/// with a lane for each client and node, and a row for each step.
final class TimelinePage {
  private static final int ROW = 24;
  private static final int LEFT = 88;
  private static final int CLIENT_LANE = 36;
  private static final int NODE_LANE = 64;
  private static final int MAX_CLIENTS = 10;
  private static final String OTHERS = "c…";
  private static final String STYLE =
      """
      header { max-width: none; }
      dd { white-space: pre-wrap; }
      a { color: var(--message); }
      #violation { scroll-margin-top: 50vh; }
      .lanes span { max-width: 62px; overflow: hidden; white-space: nowrap; }
      .row.recovery, .row.event { color: var(--good); }
      .row.fault, .row.recovery, .row.event { font-weight: 600; }
      .row.marked { color: var(--bad); background: var(--badband); font-weight: 600; }
      .operation { stroke: var(--message); stroke-width: 8; stroke-linecap: round; }
      .open { stroke: var(--lost); stroke-width: 4; stroke-dasharray: 3 5; }
      .outage { stroke: var(--fault); stroke-width: 20; opacity: 0.3; }
      .message { stroke: var(--soft); stroke-width: 1; opacity: 0.6; }
      line.violation { stroke: var(--bad); opacity: 1; }
      """;

  private final Transcript transcript;
  private final List<Repeats.Line> lines;
  private final List<String> nodes;
  private final List<String> lanes = new ArrayList<>();
  private final TreeMap<Long, Integer> rowsByTime = new TreeMap<>();
  private final StringBuilder html = new StringBuilder();

  TimelinePage(Transcript transcript, List<String> servers) {
    this.transcript = transcript;
    lines = transcript.excerpt(6, 40, 60);
    var names = new LinkedHashSet<>(servers);
    transcript.steps().stream()
        .map(Step::lane)
        .filter(lane -> !lane.isEmpty() && !isClient(lane))
        .forEach(names::add);
    nodes = List.copyOf(names);
    for (int row = 0; row < lines.size(); row++) {
      rowsByTime.put(lines.get(row).step().nanos(), row);
    }
    // Polling opens many short connections, which share a lane.
    var weights = new HashMap<String, Integer>();
    shown()
        .filter(step -> isClient(step.lane()))
        .forEach(
            step -> weights.merge(step.lane(), transcript.isMarked(step) ? 1000 : 1, Integer::sum));
    weights.keySet().stream()
        .filter(lane -> weights.size() <= MAX_CLIENTS || weights.get(lane) > 2)
        .sorted(
            Comparator.comparingInt((String lane) -> -weights.get(lane))
                .thenComparing(lane -> lane))
        .limit(MAX_CLIENTS)
        .sorted(
            Comparator.comparingInt(lane -> Integer.parseInt(lane.split("/", 2)[0].substring(1))))
        .forEach(lanes::add);
    if (lanes.size() < weights.size()) {
      lanes.add(OTHERS);
    }
    lanes.addAll(nodes);
  }

  private static boolean isClient(String lane) {
    return lane.matches("c\\d{1,9}(/.*)?");
  }

  private Stream<Step> shown() {
    return lines.stream().filter(line -> !line.isSummary()).map(Repeats.Line::step);
  }

  /// Whether the check involves more than one server, real or fake.
  boolean isDistributed() {
    return nodes.size() > 1;
  }

  String html(List<CheckFailed.Row> verdict) throws IOException {
    int width = x(lanes.getLast()) + NODE_LANE / 2;
    add("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
    add("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    add("<title>Timeline of a failed check</title>\n");
    html.append("<style>\n").append(resource("page.css")).append(STYLE).append("</style>\n");
    add("</head>\n<body>\n<main>\n<header>\n<h1>Timeline of a failed check</h1>\n<dl>\n");
    for (CheckFailed.Row row : verdict) {
      // The timeline replaces the table that follows the first paragraph of an anomaly.
      String text = escapeXml10(row.text().split("\n\n", 2)[0]);
      add("<dt>%s</dt><dd class=\"%1$s\">%s</dd>\n", row.label(), text);
    }
    add("</dl>\n<p class=\"note\">Time runs downward, one step per row. A blue bar lasts from a ");
    add("request to its reply, and a dashed one got no reply. A shaded lane has a fault. ");
    add("Red marks the operations that violate the rule, or else the last one checked.</p>\n");
    Step violation = shown().filter(transcript::isMarked).reduce((_, last) -> last).orElse(null);
    if (violation != null) {
      add("<p><a href=\"#violation\">Go to the violation</a></p>\n");
    }
    add("</header>\n<div class=\"lanes\"><span class=\"time\">seconds</span>");
    for (String lane : lanes) {
      String label = isClient(lane) ? lane.split("/", 2)[0] : lane;
      add(
          "<span style=\"left: %dpx\" title=\"%s\">%s</span>",
          x(lane), escapeXml10(lane), escapeXml10(label));
    }
    add("</div>\n<div class=\"diagram\" style=\"min-width: %dpx\">\n", width + 240);
    for (Repeats.Line line : lines) {
      row(line, width, line.step().equals(violation) ? " id=\"violation\"" : "");
    }
    add("<svg width=\"%d\" height=\"%d\" aria-hidden=\"true\">\n", width, height());
    lanes.forEach(lane -> line("life", x(lane), 0, x(lane), height()));
    faults();
    shown().filter(Step::isMessage).forEach(this::message);
    operations();
    add("</svg>\n</div>\n<p id=\"more\" hidden></p>\n</main>\n");
    add("<script>\n%s</script>\n</body>\n</html>\n", resource("page.js"));
    return html.toString();
  }

  private void row(Repeats.Line line, int indent, String id) {
    Step step = line.step();
    String style =
        transcript.isMarked(step) ? "marked" : step.kind().name().toLowerCase(Locale.ROOT);
    add(
        "<div class=\"row %s\" style=\"padding-left: %dpx\"%s title=\"%s\"><i>%s</i>%4$s</div>\n",
        line.isSummary() ? "gap" : step.kind() == Step.Kind.NOTE ? "" : style,
        indent,
        id,
        escapeXml10(line.text()),
        transcript.seconds(step));
  }

  private void faults() {
    var since = new TreeMap<String, Integer>();
    for (Step step : shown().filter(step -> step.isEvent() && !step.lane().isEmpty()).toList()) {
      int x = x(step.lane());
      if (step.kind() == Step.Kind.FAULT) {
        since.putIfAbsent(step.lane(), y(step));
        add("<path class=\"bolt\" d=\"M%d %d l-6 -10 h12Z\"/>\n", x, y(step) + 5);
        continue;
      } else if (step.kind() == Step.Kind.RECOVERY && since.containsKey(step.lane())) {
        line("outage", x, since.remove(step.lane()), x, y(step));
      }
      add("<path class=\"up\" d=\"M%d %d l-6 10 h12Z\"/>\n", x, y(step) - 5);
    }
    since.forEach((lane, y) -> line("outage", x(lane), y, x(lane), height()));
  }

  /// An arrow between a client and its node, or a dot on the lane of a fake server.
  private void message(Step step) {
    int own = x(step.lane());
    int y = y(step);
    String node = step.lane().contains("/") ? step.lane().split("/", 2)[1] : "server";
    if (!isClient(step.lane()) || !nodes.contains(node)) {
      add("<circle class=\"dot\" cx=\"%d\" cy=\"%d\" r=\"3\"/>\n", own, y);
      return;
    }
    line(transcript.isMarked(step) ? "message violation" : "message", own, y, x(node), y);
    boolean isSent = step.kind() == Step.Kind.SENT;
    add(
        "<path class=\"disk\" d=\"M%d %d l%d -3 v6Z\"/>\n",
        isSent ? x(node) : own + 4, y, isSent ? -7 : 7);
  }

  private void operations() {
    var visible = new LinkedHashSet<>(shown().toList());
    for (Transcript.Exchange exchange : transcript.exchanges()) {
      Step request = exchange.request();
      boolean isOpen = exchange.reply() == null;
      // Only a client waits for a reply: a replication stream has none.
      if (exchange.steps().stream().anyMatch(visible::contains) && isClient(request.lane())) {
        String style =
            (isOpen ? "open" : "operation") + (transcript.isMarked(request) ? " violation" : "");
        int x = x(request.lane());
        line(style, x, y(request), x, isOpen ? height() : y(exchange.reply()));
      }
    }
  }

  private int x(String lane) {
    int index = lanes.indexOf(lanes.contains(lane) ? lane : OTHERS);
    int clients = Math.min(index, lanes.size() - nodes.size() - 1);
    return LEFT + CLIENT_LANE * clients + NODE_LANE * (index - clients);
  }

  /// A step that is not shown is at the row that stands for it.
  private int y(Step step) {
    return ROW * rowsByTime.floorEntry(step.nanos()).getValue() + ROW / 2;
  }

  private int height() {
    return ROW * lines.size();
  }

  private void line(String style, int x1, int y1, int x2, int y2) {
    add("<line class=\"%s\" x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>\n", style, x1, y1, x2, y2);
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private void add(String format, Object... arguments) {
    html.append(String.format(Locale.ROOT, format, arguments));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = Simulation.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
