package dev.rediscover.acceptance;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The checksums, licenses and SBOM describe exactly the files in the archive.
final class ArchiveContentsTest {
  private static ReleaseBuild build;
  private static Path home;
  private static List<String> jars;

  @BeforeAll
  static void unpackAsDocumented() throws IOException {
    Prerequisites.program("sha256sum");
    build = ReleaseBuild.get();
    Path directory = Scratch.directory("archive");
    Files.createSymbolicLink(directory.resolve(build.tarball().getFileName()), build.tarball());
    String script = Checkout.codeBlock("docs/install.md", "sha256sum --check");
    ExternalCommand.shell(script).in(directory).succeed();
    home = directory.resolve("rediscover-" + build.version());
    jars = TestFiles.below(home.resolve("lib"), NOFOLLOW_LINKS);
    assertThat(jars).isNotEmpty();
  }

  private static List<String> matches(String regex, Path file) throws IOException {
    return Matches.of(regex, Files.readString(file));
  }

  @Test
  void checksumsCoverEveryFile() throws IOException {
    Path withRuntime = build.unpack(build.runtimeTarball(), Scratch.directory("runtime"));
    Path fromZip = build.unpack(build.zip(), Scratch.directory("zip"));
    assertThat(fromZip.resolve("SHA256SUMS")).hasSameBinaryContentAs(home.resolve("SHA256SUMS"));
    for (Path directory : List.of(home, withRuntime, fromZip)) {
      ExternalCommand.of("sha256sum", "--check", "--strict", "SHA256SUMS").in(directory).succeed();
      List<String> listed = new ArrayList<>(matches("  (.*)", directory.resolve("SHA256SUMS")));
      listed.add("SHA256SUMS");
      assertThat(listed)
          .containsExactlyInAnyOrderElementsOf(TestFiles.below(directory, NOFOLLOW_LINKS));
    }
  }

  @Test
  void theArchivesHaveChecksums() {
    Path directory = build.tarball().getParent();
    assertThat(ExternalCommand.of("sha256sum", "--check", "SHA256SUMS").in(directory).succeed())
        .contains(".zip: OK", ".tar.gz: OK")
        .hasLineCount(3);
  }

  @Test
  void theManifestNamesEveryLibrary() throws IOException {
    try (JarFile jar = new JarFile(home.resolve("rediscover.jar").toFile())) {
      String classPath = jar.getManifest().getMainAttributes().getValue("Class-Path");
      assertThat(classPath.replace("lib/", "").split(" "))
          .containsExactlyInAnyOrderElementsOf(jars);
    }
  }

  @Test
  void everyPageThatItMentionsIsIncluded() {
    String script =
        "bin/rediscover --help; unzip -p rediscover.jar '*.class' | grep -ao 'docs/[a-z-]*.md'\n"
            + "cat CHANGELOG.md conf/* systemd/*";
    Prerequisites.program("unzip");
    String text = ExternalCommand.shell(script).in(home).succeed();
    assertThat(Matches.of("(docs/[a-z-]+\\.md)", text))
        .contains("docs/configuration.md", "docs/raft-operations.md")
        .allSatisfy(page -> assertThat(home.resolve(page)).isNotEmptyFile());
  }

  @Test
  void everyLibraryHasALicense() throws IOException {
    Path list = home.resolve("licenses/README.md");
    List<String> globs = matches("`([^`]+\\*)`", list);
    var covered = FileSystems.getDefault().getPathMatcher("glob:{" + String.join(",", globs) + "}");
    assertThat(jars).allMatch(jar -> covered.matches(Path.of(jar)), "has a row in " + list);
    assertThat(matches("]\\((.*?)\\)", list))
        .isNotEmpty()
        .allSatisfy(link -> assertThat(list.resolveSibling(link)).isNotEmptyFile());
  }

  @Test
  void theSbomHasTheHashOfEveryJar() throws IOException {
    JsonObject sbom =
        JsonParser.parseString(Files.readString(home.resolve("sbom.cdx.json"))).getAsJsonObject();
    assertThat(sbom.get("bomFormat").getAsString()).isEqualTo("CycloneDX");
    List<String> hashes =
        sbom.getAsJsonArray("components").asList().stream()
            .flatMap(part -> part.getAsJsonObject().getAsJsonArray("hashes").asList().stream())
            .map(JsonElement::getAsJsonObject)
            .filter(hash -> hash.get("alg").getAsString().equals("SHA-256"))
            .map(hash -> hash.get("content").getAsString())
            .toList();
    List<String> ofJars = matches("(\\w+)  (lib/.*|rediscover\\.jar)", home.resolve("SHA256SUMS"));
    assertThat(hashes).containsExactlyInAnyOrderElementsOf(ofJars);
  }

  @Test
  void theWindowsLauncherHasWindowsLineEndings() {
    assertThat(home.resolve("bin/rediscover.cmd"))
        .content()
        .contains("\r\n")
        .doesNotContainPattern("[^\r]\n");
  }
}
