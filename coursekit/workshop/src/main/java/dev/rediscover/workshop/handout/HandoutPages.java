package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.lessons.page.Markdown;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Edits the Markdown pages for a handout. It resolves their [PageMarks], withholds the design
/// notes and the code in hints, and turns links to anything that the handout lacks into plain text.
@NullMarked
final class HandoutPages {
  private static final String DESIGN_NOTE =
      "This note describes the solution, so it arrives with the class's last release.\n\n";

  /// A link, or inline code that is skipped because it may look like one.
  private static final Pattern LINK =
      Pattern.compile("(?s)```.*?```|`[^`\n]*`|!?\\[((?:[^\\[\\]]|\\[[^]]*])*)]\\(([^)\\s]+)\\)");

  private final Course course;
  private final HandoutSettings settings;
  private final NavigableSet<String> paths;
  private final Map<String, Set<String>> anchors = new HashMap<>();

  /// @param paths all files of the handout
  HandoutPages(Course course, HandoutSettings settings, NavigableSet<String> paths) {
    this.course = course;
    this.settings = settings;
    this.paths = paths;
  }

  /// The edited pages by path.
  Map<String, String> edit(Map<String, String> pages) {
    var edited = new TreeMap<String, String>();
    pages.forEach((path, text) -> {
      String page = marksOf(path).resolve(text.replace("\r\n", "\n"));
      if (path.startsWith("vibing-history/")) {
        page =
            section("Week [" + (settings.week() + 1) + "-9]:[^\n]*").matcher(page).replaceAll("");
      }
      if (!settings.hasSource()) {
        page = section("Design note").matcher(page).replaceAll("$1" + DESIGN_NOTE);
        page = HandoutHints.withoutCode(page);
      }
      edited.put(path, page.stripTrailing() + "\n");
      anchors.put(path, Markdown.read(page).anchors());
    });
    edited.replaceAll(this::withoutDeadLinks);
    return edited;
  }

  /// A week's page needs the reference of its own module, and any other page that of every week.
  private PageMarks marksOf(String path) {
    boolean hasReference =
        course.taught().stream()
            .filter(module -> !module.isDrills())
            .filter(module -> !path.startsWith("week") || path.startsWith(module.name() + "/"))
            .allMatch(settings::hasReference);
    return new PageMarks(
        path,
        Map.of(
            "server",
            settings.hasServer(),
            "reference",
            hasReference,
            "source",
            settings.hasSource(),
            "upstream",
            false));
  }

  /// Matches a section up to the next heading or the navigation line. Group 1 is its heading.
  private static Pattern section(String heading) {
    String end = "^#{2,3} |^Previous: |^[^\n]* · Next: |\\z";
    return Pattern.compile("(?ms)^(#{2,3} " + heading + "\n\n).*?(?=" + end + ")");
  }

  private String withoutDeadLinks(String path, String page) {
    return LINK.matcher(page)
        .replaceAll(link ->
            Matcher.quoteReplacement(isDead(path, link) ? textOf(path, link) : link.group()));
  }

  private String textOf(String from, MatchResult link) {
    String path = pathOf(from, link);
    boolean isAnnounced = !paths.contains(path) && HandoutFiles.isManualOrDesign(path);
    return link.group(1) + (isAnnounced ? " (page in a later release)" : "");
  }

  private static String pathOf(String from, MatchResult link) {
    String file = link.group(2).split("#", 2)[0];
    return file.isEmpty()
        ? from
        : Path.of(from).resolveSibling(file).normalize().toString().replace('\\', '/');
  }

  private boolean isDead(String from, MatchResult link) {
    String target = link.group(2);
    if (target == null || target.contains(":")) {
      return false;
    }
    String[] parts = target.split("#", 2);
    String path = pathOf(from, link);
    if (parts.length > 1 && anchors.containsKey(path)) {
      return !anchors.get(path).contains(parts[1]);
    }
    String below = paths.ceiling(path + "/");
    return !paths.contains(path) && (below == null || !below.startsWith(path + "/"));
  }
}
