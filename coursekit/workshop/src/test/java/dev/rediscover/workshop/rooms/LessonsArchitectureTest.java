package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rediscover.grader.course.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Keeps import cycles out of the test kit and `./course`. It reads class files, so it does not see
/// the use of a constant that the compiler inlines.
class LessonsArchitectureTest {
  private static final String ROOT = "dev.rediscover.lessons";

  /// The packages in dependency order.
  private static final List<String> LAYERS =
      List.of(
          "page",
          ROOT,
          "chart",
          "question",
          "source",
          "history",
          "build",
          "update",
          "project",
          "progress",
          "limits",
          "inspection",
          "board",
          "worker",
          "workspace",
          "compile",
          "runner",
          "serve",
          "blame",
          "watch",
          "mock",
          "desk",
          "cli");

  /// The layers of the classes that belong to another layer than their package.
  private static final Map<String, String> PINNED =
      Map.ofEntries(
          Map.entry("limits.Debugger", ROOT),
          Map.entry("limits.LostTime", ROOT),
          Map.entry("limits.MachineLoad", ROOT),
          Map.entry("source.TemporaryFiles", ROOT),
          Map.entry("desk.SourceMerge", "update"),
          Map.entry("ExerciseOrder", "limits"),
          Map.entry("SourceOrder", "limits"),
          Map.entry("BoardListener", "board"),
          Map.entry("JupiterPatience", "board"),
          Map.entry("LearnerPosition", "board"),
          Map.entry("Progress", "board"),
          Map.entry("PropertyPatience", "board"),
          Map.entry("Labs", "cli"));

  private static JavaClasses classes;

  @BeforeAll
  @Timeout(120)
  static void importClasses() {
    Path root = Repository.root();
    classes =
        new ClassFileImporter()
            .importPaths(
                root.resolve("coursekit/testkit/target/classes"),
                root.resolve("coursekit/lessons/target/classes"));
  }

  private static String layerOf(JavaClass type) {
    String file = Knots.file(type).replace(ROOT + ".", "");
    return PINNED.getOrDefault(file, type.getPackageName().replace(ROOT + ".", ""));
  }

  @Test
  void layers_importOnlyEarlierOnes() {
    var order = new ImportOrder(LAYERS, LessonsArchitectureTest::layerOf);
    assertThat(classes.stream().flatMap(type -> order.violations(type).stream())).isEmpty();
  }

  /// `Layout` and `Told` use the record `Row`, which `CheckFailed` encloses.
  @Test
  void filesOfALayer_formNoCycle_exceptAroundTheRow() {
    assertThat(Knots.in(classes, LessonsArchitectureTest::layerOf))
        .containsExactly("lessons: CheckFailed, Layout, Told");
  }
}
