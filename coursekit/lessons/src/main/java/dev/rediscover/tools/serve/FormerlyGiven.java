package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExerciseId;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The exercises that a server built on the learner's weeks does not require. It gets the reference
/// in place of each of their methods that is a placeholder.
@NullMarked
public final class FormerlyGiven {
  private static final List<String> EXERCISES = List.of("4.8", "4.9", "6.7", "8.6", "8.7");

  private FormerlyGiven() {}

  /// Completes the learner's weeks in the built server.
  public static void completeServer(Path root, Consumer<String> out) throws IOException {
    for (Path library : ReferenceServer.in(root).libraries()) {
      if (String.valueOf(library.getFileName()).startsWith("mine-")) {
        ClassSet mine = ClassSet.read(library);
        complete(mine, out);
        try (FileSystem jar = FileSystems.newFileSystem(library)) {
          mine.writeTo(jar.getPath("/"));
        }
      }
    }
  }

  /// Completes the classes that have such placeholders, and drops the others. It names each
  /// exercise that needs the reference.
  private static void complete(ClassSet mine, Consumer<String> out) {
    var owners = new HashSet<String>();
    for (String id : EXERCISES) {
      List<MemberId> unwritten =
          mine.all().stream()
              .map(ClassModel::methods)
              .flatMap(List::stream)
              .filter(method -> !PlaceholderText.in(method, id).isEmpty())
              .map(MemberId::of)
              .toList();
      if (unwritten.isEmpty()) {
        continue;
      }
      ClassSet reference = ClassSet.referenceOf(ExerciseId.week(id));
      var graft = new ReferenceGraft(mine, reference, new StarterMethods(Map.of(), Set.of()));
      for (MemberId method : unwritten) {
        if (reference.method(method).isPresent()) {
          graft.replace(method);
          owners.add(method.owner());
        }
      }
      out.accept("Exercise " + id + ": the reference runs the methods that you have not written.");
    }
    mine.retain(owners);
  }
}
