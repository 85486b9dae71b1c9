package dev.rediscover.acceptance.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A change to the sources leaves the layers with the dependencies as they are.
class ImageLayersTest {
  @Test
  void mavenDownloadsFromThePomsAlone_beforeTheSourcesAreCopied() throws IOException {
    List<String> build = ContainerImage.stage("build");
    List<String> cached = build.subList(0, build.indexOf("COPY . ."));
    assertThat(cached).contains("COPY --from=poms /src/target/poms .");

    Path clone = Checkout.freshClone();
    run(ContainerImage.stage("poms").getLast()).in(clone).succeed();
    Path poms = clone.resolve("target/poms");
    assertThat(TestFiles.below(poms))
        .contains("final/pom.xml")
        .allMatch(file -> file.endsWith("pom.xml") || file.contains(".mvn/"));
    assertThat(cached.getLast()).contains("dependency:go-offline");
    ReleaseBuild.get().withRepository(run(cached.getLast())).in(poms).succeed();
  }

  @Test
  void theRuntimeAndTheLibrariesAreInALayerBelowTheServer() throws IOException {
    List<Path> layers = ContainerImage.get().layers;
    assertThat(layers).hasSize(2);
    assertThat(TestFiles.below(layers.getFirst()))
        .contains("runtime/bin/java")
        .anyMatch(file -> file.startsWith("lib/netty-"))
        .noneMatch(file -> file.contains("rediscover") || file.contains("solution"));
    assertThat(TestFiles.below(layers.getLast()))
        .contains("rediscover.jar")
        .filteredOn(file -> file.startsWith("lib/"))
        .allMatch(file -> file.endsWith("-" + ReleaseBuild.get().version() + ".jar"));
  }

  private static ExternalCommand run(String instruction) {
    assertThat(instruction).startsWith("RUN ");
    return ExternalCommand.shell(instruction.substring("RUN ".length()));
  }
}
