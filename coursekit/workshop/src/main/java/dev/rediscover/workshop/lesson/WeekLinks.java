package dev.rediscover.workshop.lesson;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.jspecify.annotations.NullMarked;

/// The links between the pages of one week, from its introduction to its wrap-up.
///
/// `Previous` and `Next` lead to the nearest pages of the core path, also from an optional page.
/// `Optional` offers the pages before the next one, but only one prediction and one bug hunt.
@NullMarked
public final class WeekLinks {
  static final String INTRODUCTION = "README.md";
  static final String WRAP_UP = "wrap-up.md";

  private record Page(String id, String file, String title, boolean isCore) {
    String link() {
      return "[" + title + "](" + file + ")";
    }
  }

  private final List<Page> pages = new ArrayList<>();

  /// @param texts the Markdown files of the week's folder, by name
  public WeekLinks(Map<String, String> texts) {
    var exercises = new TreeMap<String, String>(ExerciseId.IN_ORDER);
    for (String file : texts.keySet()) {
      ExercisePages.idOf(Path.of(file)).ifPresent(id -> exercises.put(id, file));
    }
    add("", INTRODUCTION, texts);
    exercises.forEach((id, file) -> add(id, file, texts));
    add("", WRAP_UP, texts);
  }

  private void add(String id, String file, Map<String, String> texts) {
    LessonPage page = LessonPage.parse(texts.getOrDefault(file, ""));
    boolean isCore = id.isEmpty() || page.time().map(LessonPage.Time::isCore).orElse(true);
    pages.add(new Page(id, file, page.title(), isCore));
  }

  /// The names of the linked files, in order.
  public List<String> files() {
    return pages.stream().map(Page::file).toList();
  }

  /// The part `Previous: ...` of a page's line. It is empty for the introduction.
  Optional<String> backward(String file) {
    return pages.subList(0, files().indexOf(file)).reversed().stream()
        .filter(Page::isCore)
        .findFirst()
        .map(page -> "Previous: " + page.link());
  }

  /// The parts `Next: ...` and `Optional: ...` of a page's line. They are empty for the wrap-up.
  Optional<String> forward(String file) {
    var optional = new ArrayList<String>();
    var kinds = new HashSet<String>();
    for (Page page : pages.subList(files().indexOf(file) + 1, pages.size())) {
      if (page.isCore()) {
        String offer = optional.isEmpty() ? "" : " · Optional: " + String.join(", ", optional);
        return Optional.of("Next: " + page.link() + offer);
      }
      if (!ExerciseId.isQuestion(page.id())
          || kinds.add(ExerciseId.isHunt(page.id()) ? "bug hunt" : "prediction")) {
        optional.add(page.link());
      }
    }
    return Optional.empty();
  }

  /// Replaces the links in the last line of a page, except those that leave the week.
  public String relink(String file, String text) {
    String relinked = replace(text, "(?m)^Previous: [^·\n]*(?= · .*\\s*\\z)", backward(file));
    return replace(relinked, "(?<= · )Next: .*(?=\\s*\\z)", forward(file));
  }

  private static String replace(String text, String regex, Optional<String> part) {
    return part.map(links -> text.replaceFirst(regex, Matcher.quoteReplacement(links)))
        .orElse(text);
  }
}
