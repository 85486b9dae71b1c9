package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.toSet;

import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/// The packages and classes that the documentation of `final` offers to other programs.
final class SupportedClasses {
  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `(dev\\.rediscover[\\w.]+)`");
  private static final Pattern LIST_ITEM = Pattern.compile("<li>.*?(dev\\.rediscover[\\w.]+)");

  private SupportedClasses() {}

  static Set<String> inManual(Path root) {
    return SourceTree.find(TABLE_ROW, Texts.read(root.resolve("docs/install.md"))).collect(toSet());
  }

  static Set<String> inJavadoc(Path root) {
    String overview = Texts.read(root.resolve("final/src/main/javadoc/overview.html"));
    return SourceTree.find(LIST_ITEM, overview).collect(toSet());
  }
}
