package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.toSet;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds Maven options, such as `-Pfull` and `-Dweek`, in the pages and in the build.
final class MavenOptions {
  private static final Pattern OFFERED = Pattern.compile("(?<![\\w-])(-[PD][a-z]\\w*(?:\\.\\w+)*)");

  /// Options that Maven or the JVM implements.
  private static final Set<String> FOREIGN =
      Set.of(
          "-Dtest",
          "-DskipTests",
          "-Dmaven.test.skip",
          "-Djava.io.tmpdir",
          "-Dsun.net.inetaddr.ttl");

  private static final Pattern PROFILE = Pattern.compile("<profile>\\s*<id>([^<]+)");
  private static final Pattern IN_POM = Pattern.compile("(?:\\$\\{|<property>\\s*<name>)([\\w.]+)");
  private static final Pattern IN_CODE =
      Pattern.compile("\\.(?:get(?:Property|Boolean|Integer|Long)|containsKey)\\(\\s*\"([\\w.]+)");
  private static final Pattern COMMANDS = Pattern.compile("String\\[] COMMANDS = \\{([^}]*)");
  private static final Pattern QUOTED = Pattern.compile("\"(\\w+)\"");

  private MavenOptions() {}

  /// The options of the project that a page mentions.
  static Set<String> offered(SourceTree tree) {
    return tree.findInPages(OFFERED).filter(each -> !FOREIGN.contains(each)).collect(toSet());
  }

  /// The profiles that a POM declares, and the properties that a POM, script or class reads.
  static Set<String> declared(SourceTree tree) {
    Stream<String> inPoms =
        tree.endingWith("pom.xml")
            .map(file -> tree.read(file).replaceAll("(?s)<!--.*?-->", ""))
            .flatMap(pom -> Stream.concat(options("-P", PROFILE, pom), options("-D", IN_POM, pom)));
    Stream<String> inCode =
        Stream.concat(tree.endingWith(".bsh"), tree.endingWith(".java"))
            .flatMap(file -> options("-D", IN_CODE, tree.read(file)));
    return Stream.of(inPoms, inCode, commands(tree).stream())
        .flatMap(each -> each)
        .collect(toSet());
  }

  /// The properties that need no goal, as in `mvn -Ddoctor`.
  static Set<String> commands(SourceTree tree) {
    return tree.endingWith(".bsh")
        .flatMap(file -> SourceTree.find(COMMANDS, tree.read(file)))
        .flatMap(list -> options("-D", QUOTED, list))
        .collect(toSet());
  }

  private static Stream<String> options(String prefix, Pattern name, String text) {
    return SourceTree.find(name, text).map(each -> prefix + each);
  }
}
