package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.toSet;

import java.util.Set;
import java.util.regex.Pattern;

/// Finds main classes in the pages and in the sources, which include those of the tests.
final class MainClasses {
  private static final Pattern MAIN = Pattern.compile("(?m)^  [a-z ]*void main\\(");

  private MainClasses() {}

  /// The main classes that a page mentions by their qualified names.
  static Set<String> offered(SourceTree tree) {
    return declared(tree, tree.findInPages(SourceTree.CLASS_NAME).collect(toSet()));
  }

  /// Those of the classes that have a main method.
  static Set<String> declared(SourceTree tree, Set<String> names) {
    return tree.endingWith(".java")
        .filter(file -> names.contains(SourceTree.className(file)))
        .filter(file -> MAIN.matcher(tree.read(file)).find())
        .map(SourceTree::className)
        .collect(toSet());
  }
}
