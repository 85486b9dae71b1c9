package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.junit.jupiter.api.Test;

/// The rules that every POM of the build follows.
class PomsTest {
  private final Model root = ReactorPom.model(Repository.root());
  private final List<String> folders =
      Stream.concat(
              root.getModules().stream(),
              root.getProfiles().stream().flatMap(profile -> profile.getModules().stream()))
          .toList();

  /// Otherwise `-pl` would not run the module's tests.
  @Test
  void moduleWithCode_namesItsFolder() {
    assertThat(folders)
        .filteredOn(folder -> !model(folder).getPackaging().equals("pom"))
        .isNotEmpty()
        .allSatisfy(folder ->
            assertThat(model(folder).getProperties())
                .containsEntry("module.path", folder.replace('/', '.')));
  }

  @Test
  void versionOfALibrary_isStatedOnce() {
    Stream<Dependency> declared =
        Stream.concat(Stream.of(root), folders.stream().map(PomsTest::model))
            .flatMap(pom -> Stream.concat(Stream.of(pom), pom.getProfiles().stream()))
            .flatMap(part -> part.getDependencies().stream());
    assertThat(
            Stream.concat(root.getDependencyManagement().getDependencies().stream(), declared)
                .filter(each -> each.getVersion() != null && !each.getVersion().startsWith("${"))
                .map(each -> each.getGroupId() + ":" + each.getArtifactId()))
        .isNotEmpty()
        .doesNotHaveDuplicates();
  }

  private static Model model(String folder) {
    return ReactorPom.model(Repository.root().resolve(folder));
  }
}
