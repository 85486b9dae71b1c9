package dev.rediscover.lessons.source;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.Fingerprint;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Finds the marked sources from which a module's starter is generated.
@NullMarked
public final class ReferenceSources {
  private ReferenceSources() {}

  /// The reference solution's Java files, or a handout's outlines, by the learner's file.
  public static Map<Path, Path> of(Path root, Path module) {
    boolean hasOutlines = HandoutLayout.lacksSource(root);
    Path solutions =
        root.resolve("solutions")
            .resolve(module.getFileName())
            .resolve(hasOutlines ? HandoutLayout.OUTLINES : "src/main");
    String suffix = hasOutlines ? HandoutLayout.OUTLINE_SUFFIX : "";
    var sources = new TreeMap<Path, Path>();
    for (Path file : Fingerprint.files(solutions)) {
      String path = solutions.relativize(file).toString();
      if (path.endsWith(".java" + suffix)) {
        String name = path.substring(0, path.length() - suffix.length());
        sources.put(module.resolve("src/main").resolve(name), file);
      }
    }
    return sources;
  }
}
