package dev.rediscover.workshop.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Code written against any release still compiles and links.
@Timeout(120)
class PublicApiTest {
  private static final Path ROOT = Repository.root();

  /// What was removed, and the abstract methods that an existing implementation would lack.
  private static List<String> breaks(Set<String> released, Set<String> current) {
    Set<String> oldTypes = released.stream().map(PublicApiTest::type).collect(Collectors.toSet());
    Stream<String> removed =
        released.stream().filter(line -> !isOffered(line, current) && !isRequirement(line));
    Stream<String> required =
        current.stream()
            .filter(line -> isRequirement(line) && !released.contains(line))
            .filter(line -> oldTypes.contains(type(line)));
    return Stream.concat(removed, required).sorted().toList();
  }

  /// A member or a supertype may move to a superclass, where the compiler and the JVM still find
  /// it. An instance method may also move to an interface.
  private static boolean isOffered(String line, Set<String> current) {
    if (current.contains(line)) {
      return true;
    }
    String is = type(line) + " is ";
    String member = line.substring(line.indexOf(' '));
    boolean inheritable = member.matches(".*[(:].*| is .*") && !member.contains("<init>");
    return inheritable
        && current.stream()
            .filter(fact -> fact.startsWith(is))
            .map(fact -> fact.substring(is.length()))
            .filter(parent -> current.contains(parent + " class") || !member.contains(" static "))
            .anyMatch(parent -> isOffered(parent + member, current));
  }

  private static String type(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static boolean isRequirement(String line) {
    return line.contains(" requires ");
  }

  private static void assertCompatible(String list, List<Path> classFiles) throws IOException {
    Set<String> current = ApiSignatures.of(classFiles);
    var releases = ReleaseLists.read(ROOT, list);
    assertThat(releases).isNotEmpty();
    for (var release : releases.entrySet()) {
      assertThat(release.getValue()).as("the API of " + release.getKey()).isNotEmpty();
      assertThat(breaks(release.getValue(), current))
          .as("changes that are incompatible with " + release.getKey())
          .isEmpty();
    }
  }

  @Test
  void releasedApi_isStillThere() throws IOException {
    assertCompatible("api", PublicClasses.ofLibraries(ROOT));
  }

  @Test
  void releasedTestHelpers_areStillThere() throws IOException {
    assumeTrue(PublicClasses.hasCompiledTests(ROOT), "-pl does not compile other modules' tests");
    assertCompatible("test-helpers", PublicClasses.ofTestHelpers(ROOT));
  }

  @Test
  void removalsAndNewAbstractMethods_areBreaks_butAdditionsAreNot() {
    Set<String> released = Set.of("A interface", "A f()V", "A requires f()V", "A g()V");
    Set<String> current =
        Set.of("A interface", "A f()V", "A h()V", "A requires h()V", "B requires i()V");
    assertThat(breaks(released, current)).containsExactly("A g()V", "A requires h()V");
  }

  @Test
  void supertypeBehindANewSuperclass_isNotABreak_butALostOneIs() {
    Set<String> current = Set.of("A is B", "B class", "B is C");
    assertThat(breaks(Set.of("A is C", "A is D"), current)).containsExactly("A is D");
  }

  @Test
  void membersThatMoveToASuperclass_areNotBreaks_butConstructorsAre() {
    Set<String> released = Set.of("A class", "A f()V", "A static N:I", "A g()V", "A <init>()V");
    Set<String> current =
        Set.of("A class", "A is B", "B class", "B f()V", "B static N:I", "B <init>()V", "C g()V");
    assertThat(breaks(released, current)).containsExactly("A <init>()V", "A g()V");
  }

  @Test
  void methodsThatMoveToAnInterface_areBreaksOnlyIfStatic() {
    Set<String> current = Set.of("A is B", "B interface", "B f()V", "B static g()V");
    assertThat(breaks(Set.of("A f()V", "A static g()V"), current)).containsExactly("A static g()V");
  }
}
