package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ExercisePages;
import dev.rediscover.lessons.page.LessonPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Makes the pages state a class's own core path, so that no student skips a graded exercise
/// because the course has made it optional since.
@NullMarked
final class CorePathPages {
  private static final String NOTE =
      "**Your class has its own core path, which the table below shows.** The hours, the plan and"
          + " the other pages may call different exercises optional.\n\n";

  private CorePathPages() {}

  /// Changes the `Time:` line of each such exercise, and its row in the week's introduction.
  static void edit(Map<String, String> pages, ClassPoints list) {
    for (var page : List.copyOf(pages.entrySet())) {
      String path = page.getKey();
      String id = ExercisePages.idOf(Path.of(path)).orElse("");
      var time = LessonPage.parse(page.getValue()).time();
      if (!path.startsWith("week") || id.isEmpty() || time.isEmpty()) {
        continue;
      }
      String stated = time.get().path();
      String own = list.isOptional(id, !time.get().isCore()) ? "optional" : "core";
      if (!own.equals(stated)) {
        pages.put(path, page.getValue().replaceFirst("(?m)^(Time: .*\\()" + stated, "$1" + own));
        int slash = path.lastIndexOf('/') + 1;
        String link = "(" + path.substring(slash) + ") | ";
        pages.computeIfPresent(
            path.substring(0, slash) + "README.md",
            (_, text) ->
                text.replace(link + stated, link + own)
                    .replace(NOTE, "")
                    .replace("\n## Exercises\n\n", "\n## Exercises\n\n" + NOTE));
      }
    }
  }
}
