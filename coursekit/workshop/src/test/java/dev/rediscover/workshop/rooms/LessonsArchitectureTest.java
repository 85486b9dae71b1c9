package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.FileBytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Holds the course's tools to the order of modules and packages in `coursekit/README.md`. It reads
/// class files, so it does not see the use of a constant that the compiler inlines.
class LessonsArchitectureTest {
  private static final Path KIT = Repository.root().resolve("coursekit");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\|.+\\| (`.+`) \\|$");

  /// `a.b`, `a.{b,c}`, or `a.*` for a package together with its subpackages.
  private static final Pattern PACKAGES = Pattern.compile("`([\\w.*]+)(?:\\{([\\w,]+)})?`");

  private static final Map<String, List<String>> PACKAGES_BY_MODULE = new LinkedHashMap<>();
  private static List<String> layers;
  private static JavaClasses classes;

  @BeforeAll
  @Timeout(120)
  static void importClasses() {
    ROW.matcher(Texts.read(KIT.resolve("README.md")))
        .results()
        .forEach(row -> PACKAGES_BY_MODULE.put(row.group(1), packagesIn(row.group(2))));
    layers = PACKAGES_BY_MODULE.values().stream().flatMap(List::stream).toList();
    classes =
        new ClassFileImporter()
            .importPaths(
                PACKAGES_BY_MODULE.keySet().stream()
                    .map(module -> KIT.resolve(module + "/target/classes"))
                    .toList());
  }

  private static List<String> packagesIn(String cell) {
    return PACKAGES.matcher(cell).results().flatMap(LessonsArchitectureTest::expand).toList();
  }

  private static Stream<String> expand(MatchResult names) {
    return names.group(2) == null
        ? Stream.of(names.group(1))
        : Stream.of(names.group(2).split(",")).map(name -> names.group(1) + name);
  }

  private static String layerOf(JavaClass type) {
    String name = type.getPackageName().replace("dev.rediscover.", "");
    return layers.stream()
        .filter(layer -> layer.endsWith("*") && (name + ".").startsWith(layer.replace("*", "")))
        .findFirst()
        .orElse(name);
  }

  @Test
  void table_listsEveryModule() {
    assertThat(FileBytes.list(KIT))
        .filteredOn(folder -> Files.exists(folder.resolve("pom.xml")))
        .filteredOn(folder -> Files.isDirectory(folder.resolve("src/main")))
        .map(folder -> folder.getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(PACKAGES_BY_MODULE.keySet());
  }

  @Test
  void modules_containTheirListedPackagesAndNoOthers() {
    PACKAGES_BY_MODULE.forEach((module, packages) -> {
      Path folder = KIT.resolve(module + "/target/classes");
      assertThat(
              classes.stream()
                  .filter(
                      type -> Path.of(type.getSource().orElseThrow().getUri()).startsWith(folder))
                  .map(LessonsArchitectureTest::layerOf)
                  .distinct())
          .as("the packages of %s", module)
          .containsExactlyInAnyOrderElementsOf(packages);
    });
    assertThat(layers).doesNotHaveDuplicates();
  }

  @Test
  void packages_importOnlyEarlierOnes() {
    var order = new ImportOrder(layers, LessonsArchitectureTest::layerOf);
    assertThat(classes.stream().flatMap(type -> order.violations(type).stream())).isEmpty();
  }

  /// `Layout` and `Told` use the record `Row`, which `CheckFailed` encloses.
  @Test
  void filesOfTheLearnersTools_formNoCycle_exceptAroundTheRow() {
    List<JavaClass> tools =
        classes.stream().filter(type -> layerOf(type).matches("(lessons|tools).*")).toList();
    assertThat(Knots.in(tools)).containsExactly("lessons: CheckFailed, Layout, Told");
  }
}
