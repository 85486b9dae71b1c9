package dev.rediscover.grader.report;

import java.util.Locale;
import org.apache.commons.text.StringEscapeUtils;

/// A page that needs nothing but itself: no script, no font, no other file.
final class Html {
  private static final String STYLE =
      """
      :root { color-scheme: light dark; --line: #8884; --soft: #8882; }
      body { font: 16px/1.5 system-ui, sans-serif; margin: 2rem auto; max-width: 84rem; padding: 0 1rem; }
      table { border-collapse: collapse; margin: 1rem 0; }
      code { overflow-wrap: anywhere; }
      .wide { overflow-x: auto; }
      th, td { border: 1px solid var(--line); padding: .3rem .6rem; text-align: left; vertical-align: top; }
      th { background: var(--soft); }
      td.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
      pre { background: var(--soft); padding: .8rem; overflow-x: auto; font-size: 14px; }
      .done { background: #2a84; }
      .wrong, .crashed, .timed-out { background: #d534; }
      .not-started { background: var(--soft); }
      .our-fault { background: #da24; }
      .does-not-compile { background: #95e5; }
      li, td { overflow-wrap: anywhere; }
      td:first-child { min-width: 9rem; }
      .students { width: 100%; }
      .students td:first-child { width: 15rem; }
      .late { font-size: 14px; white-space: nowrap; }
      .late small { display: block; white-space: normal; }
      .chips { display: flex; flex-wrap: wrap; gap: 2px; margin: 2px 0; font-size: 13px; }
      .chips span { padding: .1rem .3rem .1rem .1rem; border-radius: 3px; white-space: nowrap; }
      .chips b { display: inline-block; width: 1.1em; text-align: center; }
      .histogram { display: grid; grid-template-columns: repeat(10, 1fr); gap: 2px; align-items: end; max-width: 48rem; text-align: center; }
      .histogram i { display: block; background: #48c; border-bottom: 1px solid #888; print-color-adjust: exact; }
      @media (max-width: 44rem) { .histogram small { display: block; margin: auto; width: min-content; font-size: 11px; } }
      @media (max-width: 30rem) { body { padding: 0 .5rem; } th, td { padding: .2rem .3rem; } .late { white-space: normal; } td:first-child { min-width: 0; } }
      @media print { body { margin: 0; max-width: none; } pre { white-space: pre-wrap; } }
      """;

  private Html() {}

  static String page(String title, String body) {
    return String.format(
        Locale.ROOT,
        """
        <!doctype html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s</title>
        <style>
        %s</style>
        </head>
        <body>
        <h1>%s</h1>
        %s</body>
        </html>
        """,
        text(title),
        STYLE,
        text(title),
        body);
  }

  /// A text as it must stand between tags and in quoted attributes.
  static String text(String text) {
    return StringEscapeUtils.escapeXml10(text);
  }

  /// A state as a class of the style.
  static String style(String state) {
    return state.replace(' ', '-');
  }

  /// A table below its introduction, or nothing if it has no rows.
  static String table(String introduction, CharSequence rows, String... header) {
    String head = "\n<table>\n<tr><th>" + String.join("</th><th>", header) + "</th></tr>\n";
    return rows.isEmpty() ? "" : introduction + head + rows + "</table>\n";
  }

  /// Appends formatted markup, in which the caller has escaped every [#text].
  static void add(StringBuilder html, String format, Object... arguments) {
    html.append(String.format(Locale.ROOT, format, arguments));
  }
}
