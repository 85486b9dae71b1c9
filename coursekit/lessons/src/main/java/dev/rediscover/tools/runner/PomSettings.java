package dev.rediscover.tools.runner;

import dev.rediscover.tools.workspace.Place;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The options that Surefire gives a module's test JVM, read from the POMs that define them.
@NullMarked
public final class PomSettings {
  private final Workspace workspace;

  /// The module's POM, then its parent's.
  private final List<String> poms = new ArrayList<>();

  public PomSettings(Workspace workspace) {
    this.workspace = workspace;
    for (Path folder : List.of(workspace.module(), workspace.root())) {
      Path pom = folder.resolve("pom.xml");
      if (Files.isRegularFile(pom)) {
        poms.add(Place.read(pom));
      }
    }
  }

  /// The JVM's flags.
  public List<String> flags() {
    var flags = new ArrayList<>(List.of("-ea"));
    for (String name : List.of("test.jvm", "argLine")) {
      value(name).ifPresent(line -> flags.addAll(List.of(line.strip().split("\\s+"))));
    }
    flags.removeIf(String::isEmpty);
    return flags;
  }

  /// The system properties, including those of the workspace.
  public Map<String, String> properties() {
    var properties = new HashMap<String, String>();
    properties.put("slf4j.internal.verbosity", "ERROR");
    value("cohort").ifPresent(cohort -> properties.put("rediscover.cohort", cohort));
    value("seeds").ifPresent(seeds -> properties.put("seeds", seeds));
    properties.putAll(workspace.properties());
    return properties;
  }

  /// A Maven property. As in Maven, the command line overrides the POMs.
  private Optional<String> value(String name) {
    if (workspace.properties().containsKey(name)) {
      return Optional.of(workspace.property(name));
    }
    Pattern element = Pattern.compile("<" + Pattern.quote(name) + ">([^<$]*)</");
    return poms.stream()
        .map(element::matcher)
        .filter(Matcher::find)
        .map(m -> m.group(1))
        .findFirst();
  }
}
