package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps the internal classes of the course's tools out of a release's API list.
final class OfferedTools {
  /// A top-level class of the tools, as [ApiSignatures] writes it.
  private static final Pattern TOOL = Pattern.compile("(?:^|[ L])((?:lessons|simulator)/[\\w/]+)");

  private OfferedTools() {}

  /// The classes that a page, or a source in the learner's modules, mentions by qualified name.
  static Set<String> named(SourceTree tree) {
    Stream<String> inCourse =
        tree.endingWith(".java")
            .filter(file -> file.matches("(week[^/]*|exercises)/.*"))
            .flatMap(file -> SourceTree.find(SourceTree.CLASS_NAME, tree.read(file)));
    return Stream.concat(inCourse, tree.findInPages(SourceTree.CLASS_NAME))
        .map(name -> name.replace("dev.rediscover.", "").replace('.', '/'))
        .collect(toSet());
  }

  /// The lines of `current` to record. A class of the tools is offered if it is `named`, or if an
  /// offered class has it in a signature. Any other one keeps only its `released` lines.
  static Set<String> recorded(Set<String> current, Set<String> named, Set<String> released) {
    Set<String> offered = new HashSet<>(named);
    Set<String> lines;
    do {
      lines = current.stream().filter(line -> isOffered(line, offered)).collect(toSet());
    } while (offered.addAll(lines.stream().flatMap(line -> SourceTree.find(TOOL, line)).toList()));
    return Stream.concat(lines.stream(), current.stream().filter(released::contains))
        .collect(toSet());
  }

  private static boolean isOffered(String line, Set<String> offered) {
    var owner = TOOL.matcher(line);
    return !owner.lookingAt() || offered.contains(owner.group(1));
  }
}
