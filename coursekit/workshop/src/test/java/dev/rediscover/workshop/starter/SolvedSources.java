package dev.rediscover.workshop.starter;

import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.lessons.source.Starter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The files of a student who has solved some exercises as the reference does.
public final class SolvedSources {
  private SolvedSources() {}

  /// The changed files by their path under the source root, without other exercises' helpers.
  public static Map<String, String> of(StarterTree tree, Set<String> ids) {
    var files = new TreeMap<String, String>();
    tree.sources()
        .forEach((path, marked) -> {
          if (!Collections.disjoint(marked.exercises(), ids)) {
            var lines = new ArrayList<>(marked.lines());
            for (Region region : marked.regions()) {
              if (ids.contains(region.exercise())) {
                lines.set(region.begin() - 1, "");
                lines.set(region.end() - 1, "");
              }
            }
            String text = Starter.of(Marked.read(path, String.join("\n", lines)));
            files.put(path.substring("java/".length()), text);
          }
        });
    return files;
  }
}
