package dev.rediscover.workshop.compatibility;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The flags, main classes and Maven options of every release still exist.
@Timeout(120)
class ReleasedOptionsTest {
  private static SourceTree tree;

  @BeforeAll
  static void listFiles() throws IOException {
    tree = SourceTree.of(Repository.root());
  }

  private static Set<String> released(String list) {
    return ReleaseLists.read(tree.root(), list).values().stream()
        .flatMap(Set::stream)
        .collect(toSet());
  }

  private static void assertNoneIsMissing(String list, Predicate<String> exists) {
    assertThat(released(list)).isNotEmpty();
    assertThat(released(list).stream().filter(exists.negate())).as("missing " + list).isEmpty();
  }

  @Test
  void flags_areStillKnown() throws IOException {
    try (CommandLines programs = new CommandLines(tree.root())) {
      assertNoneIsMissing("flags", programs::isKnown);
      assertThat(
              released("flags").stream()
                  .map(line -> line.replaceFirst(" .*", " --no-such"))
                  .distinct())
          .noneMatch(programs::isKnown);
    }
  }

  @Test
  void mainClasses_stillExist() {
    Set<String> declared = MainClasses.declared(tree, released("main-classes"));
    assertNoneIsMissing("main-classes", declared::contains);
  }

  @Test
  void mavenOptions_areStillRead() {
    assertNoneIsMissing("maven-options", MavenOptions.declared(tree)::contains);
  }

  @Test
  void mavenCommands_stillNeedNoGoal() {
    assertNoneIsMissing("maven-commands", MavenOptions.commands(tree)::contains);
  }
}
