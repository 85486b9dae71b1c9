package dev.rediscover.lessons.serve;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.question.HuntPack;
import dev.rediscover.lessons.workspace.Workspace;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The exercises whose code release 1.3.0 gave to the learner. Programs that ran on a solved week
/// of that release get the reference in place of each method that is still a placeholder.
@NullMarked
public final class FormerlyGiven {
  private static final List<String> EXERCISES = List.of("4.8", "4.9", "6.7");

  /// The labs of that release that call these exercises.
  public static final Set<String> LABS = Set.of("replicated-node", "replication", "cluster");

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

  /// A jar that completes a compiled week, for the front of one lab's class path.
  public static Path jar(Workspace week, Consumer<String> out) throws IOException {
    ClassSet mine = ClassSet.read(week.classes());
    complete(mine, out);
    Path jar = Files.createTempFile(week.classes().getParent(), "lab", ".jar");
    jar.toFile().deleteOnExit();
    mine.writeJar(jar);
    return jar;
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
              .filter(method -> isPlaceholder(method, id))
              .map(MemberId::of)
              .toList();
      if (unwritten.isEmpty()) {
        continue;
      }
      // Unlike the reference's module, the bug hunts' archive is in every handout, compiled.
      var reference = new ClassSet();
      HuntPack.with(ExerciseId.week(id) + ".31").right().values().forEach(reference::add);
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

  private static boolean isPlaceholder(MethodModel method, String id) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .anyMatch(element ->
            element instanceof ConstantInstruction constant
                && constant.constantValue() instanceof String text
                && PlaceholderText.exercise(text).filter(id::equals).isPresent());
  }
}
