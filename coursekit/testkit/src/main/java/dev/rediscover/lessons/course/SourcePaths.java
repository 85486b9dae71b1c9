package dev.rediscover.lessons.course;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The source roots within a module, and the portable paths of the files below them.
@NullMarked
public final class SourcePaths {
  /// The root of the learner's files.
  public static final String MAIN = "src/main/java";

  /// The root of a week's files that contain no exercise.
  public static final String GIVEN = "src/given/java";

  private SourcePaths() {}

  /// The path of a file below a folder, with forward slashes.
  public static String pathIn(Path folder, Path file) {
    return folder.relativize(file).toString().replace('\\', '/');
  }

  /// The class files below a folder, by their path in it.
  public static Map<String, byte[]> classesIn(Path folder) {
    var classes = new TreeMap<String, byte[]>();
    Fingerprint.files(folder).stream()
        .filter(file -> file.toString().endsWith(".class"))
        .forEach(file -> classes.put(pathIn(folder, file), FileBytes.read(file)));
    return classes;
  }

  /// The Java files by their path below a root.
  static Map<String, Path> javaFiles(List<Path> roots) {
    var files = new TreeMap<String, Path>();
    for (Path root : roots) {
      for (Path file : Fingerprint.files(root)) {
        if (file.toString().endsWith(".java")) {
          files.putIfAbsent(pathIn(root, file), file);
        }
      }
    }
    return files;
  }
}
