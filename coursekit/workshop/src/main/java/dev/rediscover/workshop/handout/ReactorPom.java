package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.jspecify.annotations.NullMarked;

/// The course's root POM, and the version of it that a handout gets.
///
/// @param modules the folders of all modules, in the POM's order
@NullMarked
record ReactorPom(Path root, List<String> modules) {
  private static final Pattern MODULES = Pattern.compile("(?s)<modules>.*?</modules>");

  /// The line that the profiles for IDEs have in common.
  private static final String IN_IDE = "<shared.tests>none</shared.tests>";

  static ReactorPom read(Path root) {
    return new ReactorPom(root, model(root).getModules());
  }

  /// The name of the cohort, or an empty string.
  String cohort() {
    return model(root).getProperties().getProperty("cohort", "");
  }

  /// The given modules and all modules that they depend on, directly or not.
  Set<String> withDependencies(Collection<String> wanted) {
    Map<String, String> folderOf = new HashMap<>();
    for (String module : modules) {
      folderOf.put(model(root.resolve(module)).getArtifactId(), module);
    }
    var found = new LinkedHashSet<String>();
    var open = new ArrayDeque<>(wanted);
    while (!open.isEmpty()) {
      String module = open.remove();
      if (found.add(module)) {
        for (Dependency dependency : model(root.resolve(module)).getDependencies()) {
          String artifact = dependency.getArtifactId();
          String folder = folderOf.get(artifact.replaceFirst("\\$\\{week\\d+}", "solution"));
          if (folder != null) {
            open.add(folder);
          }
        }
      }
    }
    return found;
  }

  /// The POM with only the `included` modules. A module that is not released has no starter in the
  /// handout, so `-Dlayers=mine` leaves it on the reference.
  ///
  /// @param profile a profile to add
  String forHandout(Set<String> included, List<CourseModule> unreleased, String profile) {
    String list =
        modules.stream()
            .filter(included::contains)
            .map(module -> "    <module>" + module + "</module>\n")
            .collect(Collectors.joining("", "<modules>\n", "  </modules>"));
    String pom = Texts.read(root.resolve("pom.xml"));
    int first = pom.indexOf("<modules>");
    // The later lists belong to profiles.
    pom =
        MODULES
            .matcher(pom)
            .replaceAll(each -> each.start() == first ? Matcher.quoteReplacement(list) : "");
    for (CourseModule module : unreleased) {
      pom = pom.replace("<" + module.key() + ">${layers}<", "<" + module.key() + ">solution<");
    }
    pom = pom.replace("  </profiles>", profile + "  </profiles>");
    // A plain mvn test runs all of the student's tests.
    pom = pom.replace("<tier>fast<", "<tier>full<");
    pom = pom.replace("<tested.without.pl>(?!mine-)", "<tested.without.pl>mine-");
    // IDEs need sources for code completion, so they use the student's own earlier weeks.
    return pom.replace(IN_IDE, IN_IDE + "\n        <layers>mine</layers>");
  }

  static Model model(Path module) {
    Path pom = module.resolve("pom.xml");
    try (InputStream in = Files.newInputStream(pom)) {
      return new MavenXpp3Reader().read(in);
    } catch (IOException | XmlPullParserException e) {
      throw new IllegalArgumentException("cannot read " + pom + ": " + e.getMessage(), e);
    }
  }
}
