package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.course.ExercisePages;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds the programs that `./course lab` runs: the main classes and JMH benchmarks of the
/// learner's modules and of the simulator, and the long tests and measurements of the server.
@NullMarked
public final class Labs {
  /// A lab.
  ///
  /// @param module the folder of its module
  /// @param className the qualified name of its class
  public record Lab(Path module, String className) {
    /// Whether JMH runs it.
    public boolean isBenchmark() {
      return className.endsWith("Bench");
    }
  }

  private static final Pattern MAIN =
      Pattern.compile("^ {2}(?:public )?(?:static )?void main\\(", Pattern.MULTILINE);

  private static final Pattern EXERCISE = Pattern.compile("@Exercise\\((?:value = )?\"([a-z-]+)\"");

  /// Tests, and programs that a test or another command starts.
  private static final Pattern INTERNAL =
      Pattern.compile(".*(Test|\\.HashMain|\\.KeyValueNode|\\.harness\\..*)");

  /// The other modules with labs.
  private static final List<String> REFERENCE_MODULES =
      List.of("final", "embedded", "solutions/project");

  /// Their tests have many other main classes, which run as child processes.
  private static final Pattern REFERENCE_LAB =
      Pattern.compile(".*(Lab|Bench|Rounds|Fuzz|Speed|DataMaker)\\.java");

  private Labs() {}

  /// The labs of a repository by name. `HitRatioLab` is named `hit-ratio`, and the lab of a
  /// system design has the design's ID. If a name is taken, the later lab's package precedes it.
  public static SortedMap<String, Lab> find(Path root) {
    var modules = new ArrayList<>(ExercisePages.modules(root));
    modules.add(root.resolve(ProjectTrack.MODULE));
    modules.add(root.resolve("coursekit/simulator"));
    var labs = new TreeMap<String, Lab>();
    for (Path module : modules) {
      add(module, ModuleSources.of(module), _ -> true, labs);
      add(module, ModuleSources.testsOf(module), _ -> true, labs);
    }
    for (Path module : REFERENCE_MODULES.stream().map(root::resolve).toList()) {
      add(module, ModuleSources.testsOf(module), REFERENCE_LAB.asMatchPredicate(), labs);
    }
    return labs;
  }

  /// Adds the labs among those of a module's own sources whose paths are candidates.
  private static void add(
      Path module, ModuleSources sources, Predicate<String> isCandidate, Map<String, Lab> labs) {
    sources
        .files()
        .forEach((path, file) -> {
          var lab = new Lab(module, path.replaceFirst("\\.java$", "").replace('/', '.'));
          if (file.startsWith(module)
              && isCandidate.test(path)
              && path.matches("(\\w+/)*\\w+\\.java")
              && !INTERNAL.matcher(lab.className()).matches()
              && (lab.isBenchmark() || hasMain(file))) {
            Optional<String> design =
                DesignTrack.isModule(module) ? exerciseBeside(file) : Optional.empty();
            String name = design.orElseGet(() -> name(lab));
            Path folder = file.resolveSibling("").getFileName();
            labs.putIfAbsent(labs.containsKey(name) ? folder + "-" + name : name, lab);
          }
        });
  }

  private static String name(Lab lab) {
    String simple = lab.className().substring(lab.className().lastIndexOf('.') + 1);
    if (simple.equals("Main") && ProjectTrack.isModule(lab.module())) {
      return "project";
    }
    return simple
        .replaceFirst("(?<=.)Lab$", "")
        .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
        .toLowerCase(Locale.ROOT);
  }

  /// The exercise of the tests in the package of a class named `...Lab`.
  private static Optional<String> exerciseBeside(Path file) {
    if (!file.toString().endsWith("Lab.java")) {
      return Optional.empty();
    }
    return Fingerprint.files(file.resolveSibling("")).stream()
        .flatMap(other -> EXERCISE.matcher(read(other)).results())
        .map(id -> id.group(1))
        .findFirst();
  }

  private static boolean hasMain(Path file) {
    String text = read(file);
    return text.contains("void main(") && MAIN.matcher(text).find();
  }

  private static String read(Path file) {
    // This charset accepts any bytes, and the patterns are ASCII.
    return new String(FileBytes.read(file), StandardCharsets.ISO_8859_1);
  }
}
