package dev.rediscover.tools.workspace;

import static dev.rediscover.lessons.io.FileBytes.write;

import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.tools.runner.ModuleTests;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.update.Kept;
import java.io.File;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A course of one week with two exercises in one file, in a folder of a test.
public final class ToyRepository {
  public static final String SOLUTION =
      """
      package toy;

      import java.util.HashMap;
      import java.util.List;
      import java.util.Map;

      /// Counts words.
      public final class Counter {
        private final Map<String, Integer> counts = new HashMap<>();

        /// Exercise 1.1: one more.
        public void add(String word) {
          // exercise 1.1 begin: count the word
          counts.merge(clean(word), 1, Integer::sum);
          // exercise 1.1 end
        }

        /// Exercise 1.2: the words, each once.
        public List<String> words() {
          // exercise 1.2 begin: the words in order
          return counts.keySet().stream().sorted().toList();
          // exercise 1.2 end
        }

        // solution 1.1 begin
        /// Small letters alone.
        private static String clean(String word) {
          return word.toLowerCase();
        }

        // solution 1.1 end
        public int size() {
          return counts.size();
        }
      }
      """;

  public static final String STARTER = Starter.of(Marked.read("Counter.java", SOLUTION));

  /// The reference for 1.1, and the placeholder of 1.2.
  public static final String HALF_SOLVED =
      Starter.without(Marked.read("Counter.java", SOLUTION), "1.2"::equals);

  /// Both exercises as a learner might write them, with a helper of their own.
  public static final String SOLVED =
      STARTER
          .replace(
              "throw new UnsupportedOperationException(\"exercise 1.1: count the word\");",
              "counts.put(word, 1 + before(word));")
          .replace(
              "throw new UnsupportedOperationException(\"exercise 1.2: the words in order\");",
              "return new ArrayList<>(new TreeMap<>(counts).keySet());")
          .replace(
              "import java.util.HashMap;",
              "import java.util.ArrayList;\nimport java.util.HashMap;\nimport java.util.TreeMap;")
          .replace(
              "  public int size() {",
              """
                private int before(String word) {
                  return counts.getOrDefault(word, 0);
                }

                public int size() {\
              """);

  private static final String FIRST_PAGE =
      """
      # 1.1 Count a word

      Edit:

      - [Counter.add](../src/main/java/toy/Counter.java): one more

      Test: `mvn test -pl week01-toy -Dtest=CounterTest#add*` (2 tests)

      <details><summary>Hint 1: where to begin</summary>

      What is in the map **before** the first word?

      </details>

      <details><summary>Hint 2: closer</summary>

      `Map.merge` does it in one call.

      </details>
      """;

  private static final String SECOND_PAGE =
      """
      # 1.2 List the words

      Test: `mvn test -pl week01-toy -Dtest=CounterTest#words*` (1 test)
      """;

  /// The class path of this JVM, on which the toy compiles and runs.
  public static final List<Path> LIBRARIES =
      MemoryCompiler.ownClasspath().stream().map(File::toPath).toList();

  public final Path root;
  public final Path module;
  public final Path counter;

  public ToyRepository(Path root) {
    this.root = root;
    module = root.resolve("week01-toy");
    counter = module.resolve("src/main/java/toy/Counter.java");
    write(module.resolve("week1/1.1-count-a-word.md"), FIRST_PAGE);
    write(module.resolve("week1/1.2-list-the-words.md"), SECOND_PAGE);
    write(root.resolve("solutions/week01-toy/src/main/java/toy/Counter.java"), SOLUTION);
    write(counter, SOLVED);
  }

  /// Saves the learner's files in `kept/2026-12-23-191502`.
  public static Kept kept(Path root) {
    return new Kept(root, LocalDateTime.of(2026, 12, 23, 19, 15, 2));
  }

  /// The learner's `week01-toy` with these options, and a test JVM that starts quickly.
  public static Workspace workspace(Path root, Map<String, String> options) {
    var properties = new HashMap<>(options);
    properties.put("rediscover.module", "mine-week01-toy");
    properties.put("test.jvm", "-XX:TieredStopAtLevel=1");
    return new Workspace(root, root.resolve("week01-toy"), LIBRARIES, properties);
  }

  /// Compiles and tests these exercises of `week01-toy`, and returns the output.
  public static String test(Path root, String exercises, Map<String, String> options) {
    var lines = new ArrayList<String>();
    ModuleTests.run(workspace(root, options).with("exercise", exercises), lines::add);
    return String.join("\n", lines);
  }
}
