package dev.rediscover.workshop.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Code written against the first release still compiles and links.
class PublicApiTest {
  private static final String RELEASED =
      "coursekit/workshop/src/test/resources/compatibility/api-v1.txt";

  /// What was removed, and the abstract methods that an existing implementation would lack.
  private static List<String> breaks(Set<String> released, Set<String> current) {
    Set<String> oldTypes = released.stream().map(PublicApiTest::type).collect(Collectors.toSet());
    Stream<String> removed =
        released.stream().filter(line -> !current.contains(line) && !isRequirement(line));
    Stream<String> required =
        current.stream()
            .filter(line -> isRequirement(line) && !released.contains(line))
            .filter(line -> oldTypes.contains(type(line)));
    return Stream.concat(removed, required).sorted().toList();
  }

  private static String type(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static boolean isRequirement(String line) {
    return line.contains(" requires ");
  }

  @Test
  @Timeout(120)
  void releasedApi_isStillThere() throws IOException {
    Set<String> released = Set.copyOf(Files.readAllLines(Repository.root().resolve(RELEASED)));
    assertThat(released).contains("store/Keyspace class");
    assertThat(breaks(released, ApiSignatures.of(Repository.root())))
        .as("incompatible changes to the public API")
        .isEmpty();
  }

  @Test
  void removalsAndNewAbstractMethods_areBreaks_butAdditionsAreNot() {
    Set<String> released = Set.of("A interface", "A f()V", "A requires f()V", "A g()V");
    Set<String> current =
        Set.of("A interface", "A f()V", "A h()V", "A requires h()V", "B requires i()V");
    assertThat(breaks(released, current)).containsExactly("A g()V", "A requires h()V");
  }
}
