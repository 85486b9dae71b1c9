package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.workshop.proof.ToyCourse;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `java` blocks of the drills' pages on the reference, and compares each value with the
/// comment `// returns VALUE` or `// returns VALUE: explanation` on its line.
class DrillExamplesTest {
  private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
  private static final Pattern RESULT = Pattern.compile("(?m)^(.*); +// returns (.+?)(?:: .*)?$");
  private static final String PROGRAM =
      """
      import java.nio.file.*;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      IMPORTS
      public class Examples {
        public static void run(java.util.function.BiConsumer<String, Object> results)
            throws Exception {
          BLOCKS
        }
      }
      """;

  @Test
  void examples_returnWhatTheirCommentsSay(@TempDir Path classes) throws Exception {
    CourseModule drills = Course.at(Path.of("../..")).find("exercises").orElseThrow();
    var expected = new ArrayList<String>();
    var blocks = new StringBuilder();
    for (String id : StarterTree.of(drills).exercises().keySet()) {
      String page = Texts.read(drills.drill(id));
      assertThat(page).as(id).containsPattern(RESULT);
      BLOCK
          .matcher(page)
          .results()
          .forEach(b -> blocks.append(reporting(id, b.group(1), expected)));
    }
    Map<String, String> sources = Texts.read(drills.solutionSources());
    String program = PROGRAM.replace("IMPORTS", imports(sources)).replace("BLOCKS", blocks);
    sources.put("Examples.java", program);

    MemoryCompiler.write(ToyCourse.compile(sources, List.of()), classes);

    assertThat(run(classes)).isNotEmpty().containsExactlyElementsOf(expected);
  }

  /// The block as a statement that reports its values. Adds the stated ones to `expected`.
  private static String reporting(String id, String block, List<String> expected) {
    RESULT.matcher(block).results().forEach(line -> expected.add(id + ": " + line.group(2)));
    return "{\n" + RESULT.matcher(block).replaceAll("results.accept(\"" + id + "\", $1);") + "}\n";
  }

  private static String imports(Map<String, String> sources) {
    return String.join(
        "\n",
        sources.values().stream()
            .flatMap(String::lines)
            .filter(line -> line.startsWith("package "))
            .map(line -> line.replace("package", "import").replace(";", ".*;"))
            .toList());
  }

  private static List<String> run(Path classes) throws Exception {
    var actual = new ArrayList<String>();
    BiConsumer<String, Object> results =
        (id, value) -> actual.add(id + ": " + (value instanceof String s ? '"' + s + '"' : value));
    URL[] folder = {classes.toUri().toURL()};
    try (var loader = new URLClassLoader(folder, ClassLoader.getPlatformClassLoader())) {
      loader.loadClass("Examples").getMethod("run", BiConsumer.class).invoke(null, results);
    }
    return actual;
  }
}
