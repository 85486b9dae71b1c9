package dev.rediscover.acceptance.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The first step of the release workflow, which stops a release with the wrong tag.
final class ReleaseNotesTest {
  @Test
  void theNotesAreTheNewestSection_withAbsoluteLinks() throws IOException {
    String changelog = "## 3.0.0\n### New\n[a](docs/a.md) [b](#2) [c](https://c.test)\n## 2\nOld\n";
    String notes = "### New\n[a](TAG/docs/a.md) [b](TAG/CHANGELOG.md#2) [c](https://c.test)\n";
    assertThat(notes("v3.0.0", changelog).succeed())
        .isEqualTo(notes.replace("TAG", "https://git.test/owner/name/blob/v3.0.0"));
  }

  @Test
  void aTagOfAnotherVersionIsRefused() throws IOException {
    assertThat(notes("v3.0.1", "## 3.0.0\n").fail())
        .contains("the tag is v3.0.1, but pom.xml has version 3.0.0");
  }

  @Test
  void unreleasedChangesAreRefused() throws IOException {
    assertThat(notes("v3.0.0", "## Unreleased\n## 3.0.0\n").fail())
        .contains("begins with \"Unreleased\"");
  }

  private static ExternalCommand notes(String tag, String changelog) throws IOException {
    Path root = Scratch.directory("notes");
    Files.writeString(root.resolve("pom.xml"), "<version>3.0.0</version>\n");
    Files.writeString(root.resolve("CHANGELOG.md"), "# Changelog\n" + changelog);
    Path scripts = Files.createDirectory(root.resolve("distribution")).resolve("release");
    ExternalCommand.of("cp", "-R", "distribution/release", scripts).in(Checkout.root()).succeed();
    return ExternalCommand.of(scripts.resolve("notes"), tag)
        .env("GITHUB_SERVER_URL", "https://git.test")
        .env("GITHUB_REPOSITORY", "owner/name");
  }
}
