package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Examples use only the supported classes of `final`, because readers copy them.
@Timeout(120)
class SupportedClassesTest {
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
    List<String> blocks = SourceTree.find(BLOCK, page).toList();
    Set<String> qualified =
        SourceTree.find(SourceTree.CLASS_NAME, String.join("\n", blocks)).collect(toSet());
    String java =
        blocks.stream()
            .filter(block -> block.startsWith("java"))
            .collect(joining("\n"))
            .replaceAll("\"[^\"\n]*\"|//.*", "");
    Set<String> packages = SourceTree.find(WILDCARD, java).collect(toSet());
    Set<String> declared = SourceTree.find(DECLARED, java).collect(toSet());
    Set<String> used =
        SourceTree.find(CAPITALIZED, java)
            .filter(each -> !declared.contains(each))
            .collect(toSet());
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

  @Test
  void examples_useNoInternalClass() {
    SourceTree tree = SourceTree.of(Repository.root());
    Set<String> supported = SupportedClasses.inManual(tree.root());
    Set<String> internal =
        tree.endingWith(".java")
            .filter(file -> file.startsWith("final/src/main/"))
            .map(SourceTree::className)
            .filter(name -> !supported.contains(name))
            .collect(toSet());
    Set<String> others =
        tree.endingWith(".java")
            .filter(file -> !file.startsWith("final/"))
            .map(file -> simpleName(SourceTree.className(file)))
            .collect(toSet());
    Stream<String> uses =
        tree.endingWith(".md")
            .flatMap(page ->
                internalsIn(tree.read(page), internal, others).stream()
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
    assertThat(SupportedClasses.inJavadoc(Repository.root()))
        .isNotEmpty()
        .isEqualTo(SupportedClasses.inManual(Repository.root()));
  }
}
