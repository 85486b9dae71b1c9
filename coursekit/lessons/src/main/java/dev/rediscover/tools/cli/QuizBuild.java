package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringEscapeUtils;
import org.jspecify.annotations.NullMarked;

/// Compiles `coursekit/quiz` for some weeks. It is not a Maven module, because that would need the
/// reference solutions of all weeks, which take longer to build and which a handout may lack.
@NullMarked
final class QuizBuild {
  private QuizBuild() {}

  /// Builds the quiz and the reference that it runs, and returns their class path. A week whose
  /// reference a handout lacks has stored questions instead.
  static List<Path> classPath(Context context, SortedSet<Integer> weeks) throws IOException {
    Catalog catalog = context.catalog();
    Map<String, String> options = context.options();
    options.replaceAll((name, value) -> LayerOptions.isLayer(name) ? "solution" : value);
    var build = new Build(catalog, options);
    var classPath = new ArrayList<Path>();
    weeks.reversed().stream()
        .map(catalog::moduleOfWeek)
        .filter(module -> !HandoutLayout.lacksReference(catalog.root(), module))
        .findFirst()
        .map(catalog::reference)
        .ifPresent(reference -> {
          classPath.add(reference.resolve("target/classes"));
          classPath.addAll(build.record(reference, false).runtimeLibraries());
        });
    classPath.add(JavaCommand.locationOf(NullMarked.class));
    // The printed sheets need Commons Text, which needs Commons Lang.
    classPath.add(JavaCommand.locationOf(StringEscapeUtils.class));
    classPath.add(JavaCommand.locationOf(StringUtils.class));

    var sources = new TreeMap<String, String>();
    for (Path file : Fingerprint.files(catalog.root().resolve("coursekit/quiz/src/main/java"))) {
      String name = String.valueOf(file.getFileName());
      if (name.matches("\\D+\\.java") || weeks.stream().anyMatch(n -> name.endsWith(n + ".java"))) {
        sources.put(name, Files.readString(file));
      }
    }
    Path classes = catalog.root().resolve("target/quiz/" + Fingerprint.ofText(sources.toString()));
    build.exclusively(() -> Unchecked.get(() -> compileOnce(sources, classPath, classes)));
    classPath.addFirst(classes);
    return classPath;
  }

  private static Path compileOnce(Map<String, String> sources, List<Path> libraries, Path classes)
      throws IOException {
    Path complete = classes.resolve("complete");
    if (Files.exists(complete)) {
      return complete;
    }
    var compiled =
        new MemoryCompiler().compile(sources, libraries.stream().map(Path::toFile).toList());
    if (!compiled.error().isEmpty()) {
      throw new UsageError("The quiz does not compile against the reference:", compiled.error());
    }
    MemoryCompiler.write(compiled.classes(), classes);
    return Files.createFile(complete);
  }
}
