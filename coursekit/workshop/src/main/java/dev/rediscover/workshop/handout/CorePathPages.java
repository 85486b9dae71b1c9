package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.workshop.lesson.WeekLinks;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Makes the pages state a class's own core path, so that no student skips a graded exercise
/// that the course calls optional.
@NullMarked
final class CorePathPages {
  private static final String NOTE =
      "**Your class has its own core path, which the table below shows.** The hours, the plan and"
          + " the other pages may call different exercises optional.\n\n";

  private CorePathPages() {}

  /// Changes the `Time:` line of each such exercise, its row in the week's introduction, and the
  /// links between the week's pages. These also pass over the bug hunts that the handout lacks.
  static void edit(Map<String, String> pages, ClassPoints list) {
    var folders = new TreeSet<String>();
    for (var page : List.copyOf(pages.entrySet())) {
      String path = page.getKey();
      String id = ExercisePages.idOf(Path.of(path)).orElse("");
      var time = LessonPage.parse(page.getValue()).time();
      if (!path.startsWith("week") || id.isEmpty() || time.isEmpty()) {
        continue;
      }
      int slash = path.lastIndexOf('/') + 1;
      folders.add(path.substring(0, slash));
      String stated = time.get().path();
      boolean isOptional = ExerciseId.isQuestion(id) || list.isOptional(id, !time.get().isCore());
      String own = isOptional ? "optional" : "core";
      if (!own.equals(stated)) {
        pages.put(path, page.getValue().replaceFirst("(?m)^(Time: .*\\()" + stated, "$1" + own));
        String link = "(" + path.substring(slash) + ") | ";
        pages.computeIfPresent(
            path.substring(0, slash) + "README.md",
            (_, text) ->
                text.replace(link + stated, link + own)
                    .replace(NOTE, "")
                    .replace("\n## Exercises\n\n", "\n## Exercises\n\n" + NOTE));
      }
    }
    folders.forEach(folder -> relink(pages, folder));
  }

  private static void relink(Map<String, String> pages, String folder) {
    var week = new HashMap<String, String>();
    pages.forEach((path, text) -> {
      if (path.startsWith(folder)) {
        week.put(path.substring(folder.length()), text);
      }
    });
    var links = new WeekLinks(week);
    for (String file : links.files()) {
      pages.computeIfPresent(folder + file, (_, text) -> links.relink(file, text));
    }
  }
}
