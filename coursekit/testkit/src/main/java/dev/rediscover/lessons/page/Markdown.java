package dev.rediscover.lessons.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A Markdown page: its headings, its anchors and its links, code left aside.
///
/// Every test run reads a week's pages in a new JVM, where parsing them with commonmark-java makes
/// a save in watch mode cost 10% more CPU time.
///
/// @param source the lines as written
/// @param lines the lines; those of code blocks are empty here
/// @param headings the headings from top to bottom
/// @param blocks the lines at which code blocks and drawings begin, counted from 1
@NullMarked
public record Markdown(
    List<String> source, List<String> lines, List<Heading> headings, List<Integer> blocks) {
  private static final Pattern LINK_TEXT = Pattern.compile("\\[([^]]*)]\\([^)]*\\)");
  private static final Pattern MARKS = Pattern.compile("`([^`]*)`|\\*|</?code>");
  private static final Pattern FENCE = Pattern.compile("\\s{0,3}(?:>\\s?)*(`{3,}|~{3,}).*");
  private static final Pattern HEADING = Pattern.compile("(#{1,6})\\s+(.*?)\\s*#*\\s*");
  private static final Pattern LINK =
      Pattern.compile(
          "\\[((?:[^\\[\\]]|\\[[^\\]]*\\])*)\\]\\(<?([^)\\s>]+)>?(?:\\s+\"[^\"]*\")?\\)");
  private static final Pattern REFERENCE =
      Pattern.compile("\\s{0,3}\\[[^\\]]+\\]:\\s+<?(\\S+?)>?(?:\\s.*)?");
  private static final Pattern HTML = Pattern.compile("(?:href|src)=\"([^\"]+)\"");
  private static final Pattern HTML_ANCHOR =
      Pattern.compile("<\\w+[^>]*\\b(?:id|name)=\"([^\"]+)\"");
  private static final Pattern CODE = Pattern.compile("(`+)(?!`).+?(?<!`)\\1(?!`)");

  /// A heading.
  ///
  /// @param line its line, counted from 1
  /// @param level 1 for `#`
  /// @param text its text
  public record Heading(int line, int level, String text) {}

  /// A link or an image.
  ///
  /// @param line its line, counted from 1
  /// @param text the words that are the link
  /// @param target where it leads
  public record Link(int line, String text, String target) {
    /// The target without its fragment.
    public String file() {
      return target.split("#", 2)[0];
    }
  }

  /// Reads a page.
  public static Markdown read(String text) {
    var blocks = new ArrayList<Integer>();
    List<String> source = text.lines().toList();
    List<String> lines = withoutBlocks(source, blocks);
    var headings = new ArrayList<Heading>();
    Matcher heading = HEADING.matcher("");
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith("#") && heading.reset(lines.get(i)).matches()) {
        headings.add(new Heading(i + 1, heading.group(1).length(), heading.group(2)));
      }
    }
    return new Markdown(source, lines, List.copyOf(headings), List.copyOf(blocks));
  }

  /// The fragments that a link to this page may have.
  public Set<String> anchors() {
    var anchors = new HashSet<String>();
    Map<String, Integer> seen = new HashMap<>();
    for (Heading heading : headings) {
      String slug = slug(heading.text());
      int before = seen.merge(slug, 1, Integer::sum) - 1;
      anchors.add(before == 0 ? slug : slug + "-" + before);
    }
    lines.stream()
        .filter(line -> line.contains("=\""))
        .flatMap(line -> HTML_ANCHOR.matcher(CODE.matcher(line).replaceAll(" ")).results())
        .forEach(anchor -> anchors.add(anchor.group(1)));
    return anchors;
  }

  /// The links from top to bottom.
  public List<Link> links() {
    var links = new ArrayList<Link>();
    for (int i = 0; i < lines.size(); i++) {
      collect(i + 1, lines.get(i), links);
    }
    return links;
  }

  /// The links in one line; those in code are none.
  static List<Link> linksIn(int number, String line) {
    var links = new ArrayList<Link>();
    // Code may be what a link shows, `[`Dict`](Dict.java)`, but hides links that it holds.
    String prose =
        CODE.matcher(line).replaceAll(code -> Matcher.quoteReplacement(masked(code.group())));
    Matcher link = LINK.matcher(prose);
    while (link.find()) {
      links.add(new Link(number, link.group(1), link.group(2)));
      links.addAll(linksIn(number, link.group(1)));
    }
    return links;
  }

  private static String masked(String code) {
    return code.replace('[', ' ').replace(']', ' ').replace('<', ' ');
  }

  private static void collect(int number, String line, List<Link> links) {
    links.addAll(linksIn(number, line));
    String prose = CODE.matcher(line).replaceAll(" ");
    Matcher reference = REFERENCE.matcher(prose);
    if (reference.matches()) {
      links.add(new Link(number, "", reference.group(1)));
    }
    Matcher html = HTML.matcher(prose);
    while (html.find()) {
      links.add(new Link(number, "", html.group(1)));
    }
  }

  private static List<String> withoutBlocks(List<String> lines, List<Integer> blocks) {
    var kept = new ArrayList<String>();
    String fence = "";
    Matcher matcher = FENCE.matcher("");
    for (String line : lines) {
      boolean mark =
          (line.contains("```") || line.contains("~~~")) && matcher.reset(line).matches();
      if (fence.isEmpty()) {
        if (mark) {
          fence = matcher.group(1);
          blocks.add(kept.size() + 1);
        }
        kept.add(mark ? "" : line);
      } else {
        if (mark && matcher.group(1).startsWith(fence)) {
          fence = "";
        }
        kept.add("");
      }
    }
    return kept;
  }

  /// The anchor of a heading, as GitHub makes it.
  public static String slug(String heading) {
    String words = LINK_TEXT.matcher(heading).replaceAll("$1").replaceAll("<[^>]+>", "").strip();
    return words.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{Nd} _-]", "").replace(' ', '-');
  }

  /// Text on one line, without link targets, emphasis and code marks.
  public static String plain(String text) {
    String words = MARKS.matcher(LINK_TEXT.matcher(text).replaceAll("$1")).replaceAll("$1");
    return (words.contains("\n") ? words.replaceAll("\\s*\n\\s*", " ") : words).strip();
  }

  /// Several paragraphs for a terminal. Code keeps its text, and is indented instead of fenced.
  public static List<String> plainLines(String text) {
    var shown = new ArrayList<String>();
    boolean isCode = false;
    for (String line : text.strip().replaceAll("(\\R){3,}", "\n\n").lines().toList()) {
      if (FENCE.matcher(line).matches()) {
        isCode = !isCode;
      } else {
        shown.add(isCode ? "  " + line : plain(line));
      }
    }
    return shown;
  }

  /// How many words the page has, code blocks and folded hints' markup left aside.
  public int words() {
    int words = 0;
    for (String line : lines) {
      for (String word : line.replaceAll("<[^>]+>", " ").split("\\s+", -1)) {
        if (word.codePoints().anyMatch(Character::isLetterOrDigit)) {
          words++;
        }
      }
    }
    return words;
  }

  /// The text of the first top-level heading, or nothing.
  public String title() {
    return headings.stream().filter(h -> h.level() == 1).map(Heading::text).findFirst().orElse("");
  }

  /// The last line of the section that a heading starts, counted from 1.
  public int endOf(Heading heading) {
    return headings.stream()
        .filter(next -> next.line() > heading.line() && next.level() <= heading.level())
        .mapToInt(next -> next.line() - 1)
        .findFirst()
        .orElse(lines.size());
  }
}
