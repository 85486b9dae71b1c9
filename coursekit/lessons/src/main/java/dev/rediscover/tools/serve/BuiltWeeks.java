package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExercisePages;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Completes the learner's weeks in a server that `./serve` has built on them. That build ignores
/// test results, so only the placeholders decide whose code runs.
@NullMarked
public final class BuiltWeeks {
  private BuiltWeeks() {}

  /// Rewrites the learner's jars, and says which code is not the learner's.
  public static void complete(Path root, Consumer<String> out) throws IOException {
    for (Path library : ReferenceServer.in(root).libraries()) {
      for (Path week : ExercisePages.modules(root)) {
        if (String.valueOf(library.getFileName()).startsWith("mine-" + week.getFileName())) {
          complete(root, week, library, out);
        }
      }
    }
  }

  /// Rewrites the jar of one week.
  public static void complete(Path root, Path week, Path library, Consumer<String> out)
      throws IOException {
    ClassSet built = ClassSet.read(library);
    var mine = new ClassSet();
    mine.addAll(built);
    ClassSet reference = ClassSet.referenceOf(week);
    for (DesignedClass type : StarterMethods.read(root, week, reference).designed()) {
      List<String> unwritten = type.unwritten(mine);
      if (unwritten.contains(type.firstExercise())) {
        type.useReference(mine, reference);
        out.accept(
            "The reference's "
                + type.title()
                + " runs until you write "
                + type.firstExercise()
                + ".");
      } else if (!unwritten.isEmpty()) {
        type.stubOut(mine, unwritten);
        out.accept(type.describeStubs(unwritten) + ".");
      }
    }
    mine.removeSame(built);
    try (FileSystem jar = FileSystems.newFileSystem(library)) {
      mine.writeTo(jar.getPath("/"));
    }
  }
}
