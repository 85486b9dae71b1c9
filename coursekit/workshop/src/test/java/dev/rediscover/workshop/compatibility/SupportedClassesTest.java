package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.SourcePaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Examples use only the supported classes of `final`, because readers copy them.
@Timeout(120)
class SupportedClassesTest {
  private static final Path ROOT = Repository.root();

  /// The folders with build output and data.
  private static final String SKIPPED = "target|node_modules|data|\\.(?!mvn|github).*";

  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `(dev\\.rediscover[\\w.]+)`");
  private static final Pattern LIST_ITEM = Pattern.compile("<li>.*?(dev\\.rediscover[\\w.]+)");
  private static final Pattern QUALIFIED =
      Pattern.compile("(dev\\.rediscover[a-z0-9.]*\\.[A-Z]\\w*)");
  private static final Pattern BLOCK = Pattern.compile("(?s)```(.*?)```");
  private static final Pattern WILDCARD = Pattern.compile("import ([\\w.]+)\\.\\*");
  private static final Pattern CAPITALIZED = Pattern.compile("(?<![\\w.])([A-Z]\\w*)");
  private static final Pattern DECLARED =
      Pattern.compile("\\b(?:(?:class|interface|record|enum) |import [\\w.]+\\.)([A-Z]\\w*)");

  /// The internal classes in a page's code blocks.
  ///
  /// @param others the simple names of classes in other modules. Such a name means an internal
  ///     class only if the example imports it.
  private static List<String> internalsIn(String page, Set<String> internal, Set<String> others) {
    List<String> blocks = find(BLOCK, page).toList();
    Set<String> qualified = find(QUALIFIED, String.join("\n", blocks)).collect(toSet());
    String java =
        blocks.stream()
            .filter(block -> block.startsWith("java"))
            .collect(joining("\n"))
            .replaceAll("\"[^\"\n]*\"|//.*", "");
    Set<String> packages = find(WILDCARD, java).collect(toSet());
    Set<String> declared = find(DECLARED, java).collect(toSet());
    Set<String> used =
        find(CAPITALIZED, java).filter(each -> !declared.contains(each)).collect(toSet());
    return internal.stream()
        .filter(name ->
            qualified.contains(name)
                || (used.contains(simpleName(name))
                    && (!others.contains(simpleName(name)) || packages.contains(packageOf(name)))))
        .sorted()
        .toList();
  }

  private static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static String packageOf(String name) {
    return name.substring(0, name.lastIndexOf('.'));
  }

  /// The qualified name of the class in one of the [#files].
  private static String className(String file) {
    return file.replaceFirst(".*?/java/", "").replaceFirst("\\.java$", "").replace('/', '.');
  }

  /// The first group of each match.
  private static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  /// The checkout's files with a suffix, as paths from its root that are separated by slashes.
  private static Stream<String> files(String suffix) {
    Predicate<Path> isEntered =
        folder -> folder.equals(ROOT) || !("" + folder.getFileName()).matches(SKIPPED);
    return Texts.find(ROOT, isEntered, suffix).stream().map(file -> SourcePaths.pathIn(ROOT, file));
  }

  private static String read(String file) {
    return Texts.read(ROOT.resolve(file));
  }

  /// The packages and classes that the manual offers to other programs.
  private static Set<String> supportedInManual() {
    return find(TABLE_ROW, read("docs/install.md")).collect(toSet());
  }

  @Test
  void examples_useNoInternalClass() {
    Set<String> supported = supportedInManual();
    Set<String> internal =
        files(".java")
            .filter(file -> file.startsWith("final/src/main/"))
            .map(SupportedClassesTest::className)
            .filter(name -> !supported.contains(name))
            .collect(toSet());
    Set<String> others =
        files(".java")
            .filter(file -> !file.startsWith("final/"))
            .map(file -> simpleName(className(file)))
            .collect(toSet());
    Stream<String> uses =
        files(".md")
            .flatMap(page ->
                internalsIn(read(page), internal, others).stream()
                    .map(name -> page + " uses " + name));

    assertThat(internal).isNotEmpty();
    assertThat(uses).as("classes that docs/install.md does not list as supported").isEmpty();
  }

  @Test
  void qualifiedImportedAndUnambiguousNames_areUses_butProseAndCommentsAreNot() {
    String page =
        """
        Prose about `dev.rediscover.a.Prose`.
        ```sh
        java dev.rediscover.a.Tool Argument
        ```
        ```java
        import dev.rediscover.b.*;
        record Own(Engine engine, Reply reply, Request request) {} // Comment
        ```
        """;
    Set<String> internal =
        Stream.of("a.Prose a.Tool a.Argument a.Own a.Engine a.Reply b.Request a.Comment".split(" "))
            .map(name -> "dev.rediscover." + name)
            .collect(toSet());

    assertThat(internalsIn(page, internal, Set.of("Reply", "Request")))
        .containsExactly(
            "dev.rediscover.a.Engine", "dev.rediscover.a.Tool", "dev.rediscover.b.Request");
  }

  @Test
  void javadoc_listsTheSameClassesAsTheManual() {
    String overview = read("final/src/main/javadoc/overview.html");
    assertThat(find(LIST_ITEM, overview).collect(toSet()))
        .isNotEmpty()
        .isEqualTo(supportedInManual());
  }
}
