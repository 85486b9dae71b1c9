package dev.rediscover.lessons.blame;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.Lesson;
import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.source.ExerciseCode;
import dev.rediscover.lessons.source.Graft;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.source.SourceMembers;
import dev.rediscover.lessons.source.SourceMembers.Member;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.lessons.workspace.Place;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An earlier week of the learner's under the tested module, and what can stand in its place: all of our
/// solution, or one exercise of it.
final class Layer {
  private final Path root;
  private final Path module;
  private final List<File> classPath;
  private final Path scratch;
  private final MemoryCompiler compiler = new MemoryCompiler();

  /// @param module the learner's folder of the week
  /// @param classPath what the tested module stands on, this week's classes among it
  /// @param scratch where classes are written
  Layer(Path root, Path module, List<Path> classPath, Path scratch) {
    this.root = root;
    this.module = module;
    this.classPath = classPath.stream().map(Path::toFile).toList();
    this.scratch = scratch;
  }

  /// `week01-cache`.
  String name() {
    return module.getFileName().toString();
  }

  Path module() {
    return module;
  }

  /// The learner's classes.
  Path classes() {
    return module.resolve("target/classes");
  }

  /// The classes of our solution.
  Path reference() {
    if (HandoutLayout.isHandout(root)) {
      return compiled().jar();
    }
    Path sources = root.resolve("solutions").resolve(module.getFileName()).resolve("src/main/java");
    Path classes = scratch.resolve("our-" + name());
    if (!Files.isDirectory(classes)) {
      MemoryCompiler.Compiled ours = compiler.compile(texts(sources), classPath);
      if (!ours.error().isEmpty()) {
        throw new DeskError(
            "The reference " + name() + " does not compile on your weeks:\n" + ours.error());
      }
      write(ours.classes(), classes);
    }
    return classes;
  }

  /// The reference in a handout.
  CompiledLayer compiled() {
    return new CompiledLayer(root, module);
  }

  /// The week's own tests, compiled on the learner's classes: those of them that need no library which
  /// the tested module lacks.
  Path testClasses() {
    Map<String, String> texts = texts(module.resolve("src/test/java"));
    Path classes = scratch.resolve("tests-" + name());
    boolean isDone = false;
    while (!isDone && !texts.isEmpty()) {
      MemoryCompiler.Compiled tests = compiler.compile(texts, classPath);
      write(tests.classes(), classes);
      isDone = tests.errors().isEmpty();
      for (var error : tests.errors()) {
        texts.remove(error.getSource().getName().replaceFirst("^/", ""));
      }
    }
    return classes;
  }

  /// The exercises in their order.
  List<String> exercises() {
    return Lesson.read(module).sections().keySet().stream().sorted(ExerciseId.IN_ORDER).toList();
  }

  /// Classes for the place before the learner's: theirs, with our code of one exercise. Nothing where the
  /// two do not fit together.
  Optional<Path> withOur(String exercise) {
    if (HandoutLayout.isHandout(root)) {
      return compiled().extract(exercise, scratch.resolve("our-" + exercise));
    }
    Place place = Place.of(root, exercise);
    var texts = new HashMap<String, String>();
    for (Place.Source source : place.sources()) {
      if (!Files.exists(source.mine())) {
        return Optional.empty();
      }
      String path = module.resolve("src/main/java").relativize(source.mine()).toString();
      texts.put(
          path.replace('\\', '/'), grafted(Place.read(source.mine()), source.solution(), exercise));
    }
    MemoryCompiler.Compiled mixed = compiler.compile(texts, classPath);
    if (texts.isEmpty() || !mixed.error().isEmpty()) {
      return Optional.empty();
    }
    Path classes = scratch.resolve("our-" + exercise);
    write(mixed.classes(), classes);
    return Optional.of(classes);
  }

  /// Our code may call helpers that another exercise of ours has brought.
  private static String grafted(String mine, Marked solution, String exercise) {
    List<Member> own = SourceMembers.withTypes(mine);
    var chosen = new ArrayList<>(ExerciseCode.of(solution, exercise).all());
    for (String other :
        solution.regions().stream().map(region -> region.exercise()).distinct().toList()) {
      ExerciseCode.of(solution, other).helpers().stream()
          .filter(helper -> !chosen.contains(helper) && own.stream().noneMatch(helper::isSame))
          .forEach(chosen::add);
    }
    return Graft.of(mine, String.join("\n", solution.lines()), chosen);
  }

  /// The Java texts of a folder by their path in it.
  private static Map<String, String> texts(Path folder) {
    var texts = new TreeMap<String, String>();
    new ModuleSources(List.of(folder))
        .files()
        .forEach((path, file) -> texts.put(path, Place.read(file)));
    return texts;
  }

  private static void write(Map<String, byte[]> classes, Path folder) {
    Unchecked.run(() -> MemoryCompiler.write(classes, Files.createDirectories(folder)));
  }

  /// What to put where when our code replaces theirs.
  Map<Path, List<Path>> replacedBy(Path classes) {
    return Map.of(classes(), List.of(classes));
  }

  /// What to put where when some of our classes stand before theirs.
  Map<Path, List<Path>> behind(Path classes) {
    return Map.of(classes(), List.of(classes, classes()));
  }
}
