package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildRecordTest {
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
          "week02/target/course.properties"
        }) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.createFile(root.resolve(file));
    }
    var record = new Properties();
    record.put("module", module.toString());
    record.put("rediscover.module", "mine-week02");
    record.put("upstream.tools", root.resolve("tools").toString());
    record.put("upstream.mine-week01", root.resolve("week01").toString());
    Stream<String> path = Stream.of("week02/target/classes", "tools/target/tools.jar", "lib.jar");
    record.put(
        "test.path",
        String.join(File.pathSeparator, path.map(p -> root.resolve(p).toString()).toList()));
    try (OutputStream out = Files.newOutputStream(module.resolve("target/course.properties"))) {
      record.store(out, "");
    }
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
  void buildWithoutTests_doesNotCountForTheTests() {
    assertThat(new BuildRecord(module, "", true).isCurrent()).isFalse();
  }

  @Test
  void otherLayersOrACopiedFolder_needMaven() throws IOException {
    assertThat(new BuildRecord(module, " -Dlayers=mine", false).isCurrent()).isFalse();
    Path copy = Files.createDirectories(root.resolve("copy/target"));
    Files.copy(module.resolve("target/course.properties"), copy.resolve("course.properties"));
    assertThat(new BuildRecord(copy.getParent(), "", false).isCurrent()).isFalse();
  }
}
