package dev.rediscover.simulator.viewer;

import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.trace.Trace;
import dev.rediscover.simulator.trace.TraceJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The trace viewer: one self-contained HTML file that opens at the violating step, shows each
/// node's state and messages, and steps backward and forward through the run.
///
/// @param steps what is left of the schedule
/// @param stepsBefore how many steps it had
/// @param owner the exercise that owns the violated invariant, or an empty string
public record Page(
    String name,
    RunResult result,
    Trace trace,
    int nodes,
    List<String> steps,
    int stepsBefore,
    String owner) {
  public void write(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    // Unlike writeString, getBytes accepts half of a surrogate pair, as in a shortened text.
    Files.write(file, html().getBytes(StandardCharsets.UTF_8));
  }

  String html() {
    var html = new Html();
    html.add("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
    html.add("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
    html.add("<title>").text(name + ", seed " + result.seed()).add("</title>\n<style>\n");
    html.resource("page.css").resource("viewer.css").add("</style>\n</head>\n<body>\n<main>\n");
    verdict(html);
    html.resource("viewer.html");
    footer(html);
    html.add("</main>\n<script type=\"application/json\" id=\"trace\">");
    html.add(TraceJson.of(trace, nodes, result.broken() != null));
    html.add("</script>\n<script>\n").resource("sequence.js").resource("viewer.js");
    return html.add("</script>\n</body>\n</html>\n").toString();
  }

  private void verdict(Html html) {
    html.add("<header>\n<h1>").text(name + ", seed " + result.seed()).add("</h1>\n<dl>\n");
    Broken broken = result.broken();
    if (broken == null) {
      pair(html, "result", "", "no invariant was violated");
    } else {
      pair(html, "rule", "rule", broken.rule());
      pair(html, "expected", "", broken.violation().expected());
      String got = broken.violation().got();
      pair(html, "got", got.contains("  ") ? "aligned" : "", got);
    }
    if (!owner.isEmpty()) {
      pair(html, "look at", "", "exercise " + owner);
    }
    html.add("</dl>\n</header>\n");
  }

  private void footer(Html html) {
    html.add("<footer>\n<p class=\"note\">").text(trace.display().legend());
    html.add(" A blue frame marks a change. Keys: ← and → step, Home and End jump,");
    html.add(" P plays, S goes to the sender.");
    if (trace.omitted() > 0) {
      html.add(" This run is long, so %,d early or routine steps are omitted.", trace.omitted());
    }
    html.add("</p>\n<details>\n<summary>Scheduled faults and requests (%d)", steps.size());
    html.add(", and how to replay</summary>\n<p class=\"note\">");
    if (steps.size() < stepsBefore) {
      html.add("The other %d are not needed for the violation. ", stepsBefore - steps.size());
    }
    html.text(
        String.format(
            Locale.ROOT,
            "To replay, add --seed %1$d to the test's ./course command, or -Dseed=%1$d to Maven's.",
            result.seed()));
    html.add("</p>\n<ol>\n");
    steps.forEach(step -> html.add("<li>").text(step).add("</li>\n"));
    html.add("</ol>\n</details>\n</footer>\n");
  }

  private static void pair(Html html, String term, String kind, String text) {
    html.add("<dt>").text(term).add("</dt><dd class=\"").add(kind).add("\">");
    html.add(text.lines().map(Html::escaped).collect(Collectors.joining("<br>"))).add("</dd>\n");
  }
}
