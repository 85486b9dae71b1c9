package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LibrariesTest {
  @TempDir private Path folder;

  private void check(String version) throws IOException {
    Path pom = folder.resolve("META-INF/maven/org.apache.ratis/ratis-grpc/pom.properties");
    Files.createDirectories(pom.getParent());
    Files.writeString(pom, "version=" + version);
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      Libraries.requireRatisVersion(loader);
    }
  }

  @Test
  void olderRatis_isRefusedWithBothVersions() {
    assertThatIllegalStateException()
        .isThrownBy(() -> check("3.2.2"))
        .withMessageContainingAll("ratis-grpc:3.3.0", "3.2.2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.3.0", "3.3.0-SNAPSHOT", "3.10.1"})
  void currentOrNewerRatis_isAccepted(String version) {
    assertThatNoException().isThrownBy(() -> check(version));
  }
}
