package dev.rediscover.workshop.starter;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The copies of the design labs' starter that `./course reset` restores. The starter cannot be
/// derived from the reference, and a learner's clone may have no history.
@NullMarked
public final class DesignOriginals {
  private DesignOriginals() {}

  /// The copies that are missing, differ from the starter, or belong to no lab.
  public static List<Path> stale(CourseModule labs) {
    Map<Path, String> wanted = wanted(labs);
    var all = new TreeSet<>(wanted.keySet());
    all.addAll(CourseModule.files(labs.root().resolve(DesignTrack.ORIGINALS)).values());
    return all.stream()
        .filter(copy -> !Files.exists(copy) || !Texts.read(copy).equals(wanted.get(copy)))
        .toList();
  }

  /// Updates the copies, and returns how many have changed.
  static int write(CourseModule labs) {
    Map<Path, String> wanted = wanted(labs);
    List<Path> stale = stale(labs);
    for (Path copy : stale) {
      String text = wanted.get(copy);
      if (text == null) {
        Unchecked.run(() -> Files.delete(copy));
      } else {
        Texts.write(copy, text);
      }
    }
    return stale.size();
  }

  private static Map<Path, String> wanted(CourseModule labs) {
    var copies = new TreeMap<Path, String>();
    DesignTrack.pages(labs.root()).stream()
        .flatMap(page -> ExercisePages.filesToEdit(page).stream())
        .filter(Files::exists)
        .forEach(file -> copies.put(DesignTrack.original(labs.root(), file), Texts.read(file)));
    return copies;
  }
}
