package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Edits the Markdown pages for a handout. It removes the passages that reveal a solution or need
/// its source, and turns links to anything that the handout lacks into plain text.
@NullMarked
final class HandoutPages {
  private static final String DESIGN_NOTE =
      "Design notes are not part of this repository, because they describe the solution.\n\n";

  private static final String NO_SERVER =
      "Skip this step: the finished server is not part of this repository, because it contains"
          + " the solutions.\n\n";

  /// The headings of the sections that need the solution source or the system design labs.
  private static final List<String> SOURCE_SECTIONS =
      List.of("Starting at a later week", "System design labs", "Debugging rounds");

  /// Matches in a sentence, list item or table row that needs the solution source or a design.
  private static final Pattern NEEDS_SOURCE =
      Pattern.compile(
          "course (author|compare|handout|grade|reset p\\d)|--reference"
              + "|course mock (design|debug)|course lab (xadd-bench|slot-move-speed)"
              + "|they want the solution|\\]\\([^)]*solutions/"
              + "|solution modules|`solution-\\.\\.\\.`|reference solution under `solutions`");

  /// This page's rows stay, and lose only their links to the handlers' sources.
  private static final String COMMANDS = "docs/commands.md";

  /// Matches in a sentence that announces week 7's checkpoint on the server.
  private static final Pattern NEEDS_SERVER = Pattern.compile("three real processes");

  /// The offers of `blame` in START-HERE.md. It needs the reference of the student's current week.
  private static final Pattern OFFERS_BLAME =
      Pattern.compile("(?m)^  blame .*\n|^.* run the `blame` command.*\n\n");

  /// Matches in a `See it run` section that starts the server, or reuses an earlier page's.
  private static final Pattern RUNS_SERVER =
      Pattern.compile("course serve|\\.md#see-it-run|#local-playground");

  private static final Pattern RUNS_LAB = Pattern.compile("course lab (?!connect)");

  /// A command line whose lab runs on the student's code instead.
  private static final Pattern LAB_ON_REFERENCE =
      Pattern.compile("(?m)^((?:\\$ )?\\./course lab) --reference");

  /// A link, or inline code that is skipped because it may look like one.
  private static final Pattern LINK =
      Pattern.compile("(?s)```.*?```|`[^`\n]*`|!?\\[((?:[^\\[\\]]|\\[[^]]*])*)]\\(([^)\\s]+)\\)");

  private final NavigableSet<String> paths;
  private final Map<String, Set<String>> anchors = new HashMap<>();

  private HandoutPages(NavigableSet<String> paths) {
    this.paths = paths;
  }

  /// The edited pages by path.
  ///
  /// @param paths all files of the handout
  /// @param week the last released week
  static Map<String, String> edit(Map<String, String> pages, NavigableSet<String> paths, int week) {
    var editor = new HandoutPages(paths);
    var edited = new TreeMap<String, String>();
    pages.forEach((path, text) -> {
      String page = path.startsWith("vibing-history/") ? upTo(week, text) : text;
      if (!path.equals(COMMANDS)) {
        page = withoutSolutions(page);
      }
      if (!paths.contains(HandoutLayout.SERVER_POM)) {
        page = withoutServer(page);
      }
      edited.put(path, page);
      editor.anchors.put(path, Markdown.read(page).anchors());
    });
    edited.replaceAll(editor::withoutDeadLinks);
    return edited;
  }

  /// Removes the sections `## Week N` of the later weeks.
  private static String upTo(int week, String page) {
    return section("Week [" + (week + 1) + "-9]:[^\n]*").matcher(page).replaceAll("");
  }

  /// Removes the sections that need the server. Elsewhere, its own message suffices.
  private static String withoutServer(String page) {
    String labs = "`./course lab` lists the programs that run your code without it.\n\n";
    String text = without(NEEDS_SERVER, section("Run your own Raft").matcher(page).replaceAll(""));
    text = OFFERS_BLAME.matcher(text).replaceAll("");
    text =
        section("(?:On your server|See it run)")
            .matcher(text)
            .replaceAll(session -> needsServer(session) ? "$1" + NO_SERVER + labs : "$0");
    return section("(?:1\\. Run the finished server|4\\. Run your own Redis)")
        .matcher(text)
        .replaceAll("$1" + NO_SERVER)
        .replace("you run the server that the course builds, see", "you see")
        .replaceAll("(?m)^(See it run: )`\\./course serve`.*\n\n", "$1" + NO_SERVER)
        .replaceAll("(?m)^\\| `\\./(?:course )?serve` \\|.*\n", "");
  }

  private static boolean needsServer(MatchResult session) {
    return session.group(1).contains("On your server")
        || (RUNS_SERVER.matcher(session.group()).find()
            && !RUNS_LAB.matcher(session.group()).find());
  }

  private static String withoutSolutions(String original) {
    String page = section("Design note").matcher(original).replaceAll("$1" + DESIGN_NOTE);
    for (String heading : SOURCE_SECTIONS) {
      page = section(Pattern.quote(heading)).matcher(page).replaceAll("");
    }
    page = HandoutHints.withoutCode(page);
    return without(NEEDS_SOURCE, LAB_ON_REFERENCE.matcher(page).replaceAll("$1"));
  }

  /// Removes each sentence, list item and table row in which the pattern matches.
  private static String without(Pattern unwanted, String page) {
    return page.lines()
            .flatMap(line -> lineWithout(unwanted, line))
            .collect(Collectors.joining("\n"))
            .stripTrailing()
        + "\n";
  }

  /// Matches a section up to the next heading or the navigation line. Group 1 is its heading.
  private static Pattern section(String heading) {
    String end = "^#{2,3} |^Previous: |^[^\n]* · Next: |\\z";
    return Pattern.compile("(?ms)^(#{2,3} " + heading + "\n\n).*?(?=" + end + ")");
  }

  private static Stream<String> lineWithout(Pattern unwanted, String line) {
    if (!unwanted.matcher(line).find()) {
      return Stream.of(line);
    }
    if (line.matches("(\\||-|\\d+\\.) .*")) {
      return Stream.empty();
    }
    return Stream.of(
        Stream.of(line.split("(?<=[.?]) (?=[A-Z`\\[])"))
            .filter(sentence -> !unwanted.matcher(sentence).find())
            .collect(Collectors.joining(" ")));
  }

  private String withoutDeadLinks(String path, String page) {
    return LINK.matcher(page)
        .replaceAll(
            link -> Matcher.quoteReplacement(isDead(path, link) ? textOf(link) : link.group()));
  }

  private static String textOf(MatchResult link) {
    boolean isDesign = link.group(2).contains("system-design/");
    return link.group(1) + (isDesign ? " (only in the full course)" : "");
  }

  private boolean isDead(String from, MatchResult link) {
    String target = link.group(2);
    if (target == null || target.contains(":")) {
      return false;
    }
    String[] parts = target.split("#", 2);
    String path =
        parts[0].isEmpty()
            ? from
            : Path.of(from).resolveSibling(parts[0]).normalize().toString().replace('\\', '/');
    if (parts.length > 1 && anchors.containsKey(path)) {
      return !anchors.get(path).contains(parts[1]);
    }
    String below = paths.ceiling(path + "/");
    return !paths.contains(path) && (below == null || !below.startsWith(path + "/"));
  }
}
