package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The POM's version is the one that users see.
final class VersionTest {
  private final ReleaseBuild build = ReleaseBuild.get();

  @Test
  void theZipsLauncherPrintsTheVersion() {
    Path home = build.unpack(build.zip(), Scratch.directory("zip"));
    assertThat(ExternalCommand.of(home.resolve("bin/rediscover"), "--version").succeed())
        .startsWith("Rediscover " + build.version() + ", Java ");
  }

  @Test
  void theChangelogDescribesTheVersion() throws IOException {
    assertThat(Files.readAllLines(build.sources().resolve("CHANGELOG.md")))
        .filteredOn(line -> line.startsWith("## "))
        .first()
        .isIn("## Unreleased", "## " + build.version());
  }
}
