package dev.rediscover.grader.course;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The folder that holds the whole course, found from anywhere inside it.
public final class Repository {
  private Repository() {}

  /// The nearest folder at or above the working directory that has `coursekit` in it.
  public static Path root() {
    for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve("coursekit/workshop/pom.xml"))) {
        return at;
      }
    }
    throw new IllegalStateException(
        "not inside the course's repository: " + Path.of("").toAbsolutePath());
  }

  /// Every Java file that the makers of the course write, in a fixed order: not what the build made,
  /// and not the learner's code (nor the starters, which are generated).
  public static List<Path> javaFiles() {
    return Texts.find(root(), Repository::isOurs, ".java");
  }

  private static boolean isOurs(Path folder) {
    String name = folder.getFileName().toString();
    String inside = root().relativize(folder).toString().replace('\\', '/');
    boolean learners = inside.matches("kept|(week[^/]*|exercises)/src/(main|given)|.*/src/starter");
    return !learners && !name.equals("target") && !name.startsWith(".");
  }
}
