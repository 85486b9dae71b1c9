package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildRecordTest {
  private static final String RECORD = "target/class-path/layers-true/class-path.txt";

  @TempDir Path root;
  private Path module;

  @BeforeEach
  void build() throws IOException {
    module = root.resolve("week02");
    for (String file :
        new String[] {
          "lib.jar",
          "tools/pom.xml",
          "tools/src/main/A.java",
          "tools/target/classes/A.class",
          "week01/src/main/B.java",
          "week02/pom.xml",
          "week02/src/main/C.java",
          "later/pom.xml"
        }) {
      FileBytes.write(root.resolve(file), "");
    }
    Stream<String> modules =
        Stream.of("tools", "mine-week01", "mine-week02", "later")
            .map(artifact ->
                "MavenProject: dev.rediscover:"
                    + artifact
                    + ":2.0.0 @ "
                    + root.resolve(artifact.replace("mine-", "")).resolve("pom.xml"));
    String path =
        root.resolve("tools/target/tools.jar") + File.pathSeparator + root.resolve("lib.jar");
    FileBytes.write(
        module.resolve(RECORD),
        String.join(
            "\n",
            "began=10000",
            "modules=" + modules.toList(),
            "module=" + module,
            "test.path=" + path,
            "rediscover.module=mine-week02",
            "seeds=${seeds}"));
    try (Stream<Path> all = Files.walk(root)) {
      for (Path each : all.toList()) {
        Files.setLastModifiedTime(each, FileTime.fromMillis(10_000));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"prediction, true", "store, false"})
  void newCohort_needsMavenOnlyIfOtherCodeHasChanged(String edited, boolean isCurrent) {
    FileBytes.write(root.resolve("pom.xml"), "");
    FileBytes.write(root.resolve("tools/src/main/resources/hashes.txt"), "new");
    FileBytes.write(
        root.resolve("tools/src/main/java/" + edited + "/Q.java"),
        "package " + edited + "; class Q {}");

    CohortBuild.finish(root, "autumn-27", List.of(new BuildRecord(module, "", false)));

    var record = new BuildRecord(module, "", false);
    assertThat(record.isCurrent()).isEqualTo(isCurrent);
    assertThat(record.cohort()).isEqualTo(isCurrent ? "autumn-27" : "");
    if (isCurrent) {
      assertThat(root.resolve("tools/target/classes/hashes.txt")).hasContent("new");
      assertThat(root.resolve("tools/target/classes/prediction/Q.class")).exists();
    }
  }

  @Test
  void libraries_nameOtherModulesByTheirClasses() {
    assertThat(new BuildRecord(module, "", false).testLibraries())
        .containsExactly(root.resolve("tools/target/classes"), root.resolve("lib.jar"));
  }

  @ParameterizedTest
  @CsvSource({
    "week02/src/main/C.java, true",
    "week01/src/main/B.java, true",
    "later/pom.xml, true",
    "week02/pom.xml, false",
    "tools/pom.xml, false",
    "tools/src/main/A.java, false"
  })
  void edit_needsMaven_unlessItIsTheLearners(String file, boolean isCurrent) throws IOException {
    Files.setLastModifiedTime(root.resolve(file), FileTime.fromMillis(20_000));
    assertThat(new BuildRecord(module, "", false).isCurrent()).isEqualTo(isCurrent);
  }

  @ParameterizedTest
  @CsvSource({"lib.jar", "tools/target/classes/A.class", "tools/src/main/A.java"})
  void deletedFile_needsMaven(String file) throws IOException {
    Files.delete(root.resolve(file));
    assertThat(new BuildRecord(module, "", false).isCurrent()).isFalse();
  }

  @Test
  void propertyThatTheModuleLacks_isLeftOut() {
    assertThat(new BuildRecord(module, "", false).testProperties())
        .containsOnlyKeys("rediscover.module");
  }

  @Test
  void buildWithoutTests_doesNotCountForTheTests() {
    assertThat(new BuildRecord(module, "", true).isCurrent()).isFalse();
  }

  @Test
  void otherLayersOrACopiedFolder_needMaven() throws IOException {
    assertThat(new BuildRecord(module, " -Dlayers=mine", false).isCurrent()).isFalse();
    Path copy = root.resolve("copy");
    FileBytes.write(copy.resolve(RECORD), FileBytes.read(module.resolve(RECORD)));
    assertThat(new BuildRecord(copy, "", false).isCurrent()).isFalse();
  }
}
