package dev.rediscover.acceptance.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.publishing.MockRegistry.Request;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Runs the release workflow's scripts on the shared build, with a throwaway signing key, a mock
/// of the registries, and a `gh` that prints its arguments.
@ResourceLock(ReleaseBuild.PYTHON_TARGET)
final class ReleaseDryRunTest {
  private static final String URL = "https://git.test/owner/name";
  private static final Path RELEASE = Scratch.directory("release");
  private static final Path TOOLS = Scratch.directory("tools");

  private final String version = ReleaseBuild.get().version();
  private final String wheel = "rediscover_cache-" + version + "-py3-none-any.whl";
  private final String sdist = "rediscover_cache-" + version + ".tar.gz";
  @AutoClose private final MockRegistry registry;

  ReleaseDryRunTest() throws IOException {
    registry = new MockRegistry();
  }

  @BeforeAll
  static void packageTheRelease() {
    List.of("pyproject-build", "twine", "gpg", "gpgv", "curl", "zip", "unzip")
        .forEach(Prerequisites::program);
    ReleaseBuild build = ReleaseBuild.get();
    build.withRepository(script("package", build.repository(), RELEASE)).succeed();
    shell(
        TOOLS,
        """
        printf '%s\\n' '#!/bin/sh' 'echo "$@"' >gh
        chmod +x gh
        export GNUPGHOME=$(mktemp -d)
        trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
        gpg='gpg --batch --pinentry-mode loopback --passphrase phrase'
        $gpg --quick-generate-key 'Dry run' ed25519 sign 1d
        $gpg --armor --export-secret-keys >private.asc
        $gpg --export >public.gpg
        """);
  }

  @Test
  void theReleasePageGetsEveryFileAndItsChecksum() throws IOException {
    ReleaseBuild build = ReleaseBuild.get();
    String checked = shell(RELEASE.resolve("assets"), "sha256sum --check SHA256SUMS");
    String arguments = upload("github").succeed();

    assertThat(arguments).startsWith("release create v" + version + " ").contains("SHA256SUMS");
    assertThat(checked).hasLineCount(5).contains(wheel, sdist);
    assertThat(arguments).contains(wheel, sdist);
    for (Path archive : List.of(build.tarball(), build.zip(), build.runtimeTarball())) {
      assertThat(checked).contains(archive.getFileName() + ": ");
      assertThat(arguments).contains("assets/" + archive.getFileName());
    }
  }

  @Test
  void twineUploadsTheSourcesAndAWheelThatWasBuiltFromThem() throws IOException {
    registry.reply("", "");
    upload("python").succeed();

    assertThat(registry.requests)
        .map(Request::authorization)
        .containsExactly("Basic __token__:token", "Basic __token__:token");
    Path directory = unzip(registry.requests.getFirst().file("content"));
    assertThat(shell(directory, "cat *.dist-info/METADATA")).contains("Source, " + URL);
    assertThat(directory.resolve("rediscache/py.typed")).exists();
    assertThat(directory.resolve("rediscache/licenses/README.md")).exists();
    String program = "import rediscache; print(rediscache.RedisCache().incr('n'))";
    assertThat(ExternalCommand.of("python3", "-c", program).in(directory).succeed())
        .isEqualTo("1\n");
  }

  /// Twine uses trusted publishing only with PyPI itself, so a script stands in for it.
  @Test
  void twineGetsNoPasswordForTrustedPublishing() throws IOException {
    Path bin = Scratch.directory("twine");
    Files.writeString(bin.resolve("twine"), "#!/bin/sh\necho \"${TWINE_PASSWORD-unset}\" \"$@\"\n");
    shell(bin, "chmod +x twine");
    ExternalCommand upload =
        upload("python")
            .env("PATH", bin + File.pathSeparator + System.getenv("PATH"))
            .env("ACTIONS_ID_TOKEN_REQUEST_URL", registry.url());

    assertThat(upload.succeed()).startsWith("token upload ");
    assertThat(upload.env("TWINE_PASSWORD", "").succeed())
        .startsWith("unset upload ")
        .contains("--username __token__", wheel, sdist);
  }

  @Test
  void mavenCentralGetsCompleteAndSignedArtifacts() throws IOException {
    registry.reply("42", state("VALIDATING"), state("PUBLISHING"));
    upload("maven").succeed();

    assertThat(registry.requests).map(Request::authorization).containsOnly("Bearer user:password");
    assertThat(registry.requests)
        .map(request -> request.line().replace(version, "VERSION"))
        .containsExactly(
            "POST /api/v1/publisher/upload?name=rediscover-VERSION&publishingType=AUTOMATIC",
            "POST /api/v1/publisher/status?id=42",
            "POST /api/v1/publisher/status?id=42");
    Path group = unzip(registry.requests.getFirst().file("bundle")).resolve("dev/rediscover");
    assertThat(group.toFile().list())
        .contains("final", "rediscover-embedded", "rediscover-plugin-api")
        .doesNotContain("coursekit-")
        .allSatisfy(name -> assertIsComplete(group.resolve(name, version, name + "-" + version)));
    assertThat(shell(group, "unzip -l rediscover-embedded/*/*" + version + ".jar"))
        .contains("dev/rediscover/shaded/io/netty/");
  }

  private static void assertIsComplete(Path artifact) {
    assertThat(Path.of(artifact + ".pom"))
        .content()
        .containsOnlyOnce("\n  <name>")
        .containsOnlyOnce("\n  <url>")
        .contains("<description>", "<license>", "<id>owner<", "<connection>scm:git:" + URL + ".git")
        .doesNotContain("${", "<parent>");
    ExternalCommand.shell(
            """
            for file in "$0.pom" "$0.jar" "$0-sources.jar" "$0-javadoc.jar"; do
              gpgv --keyring "$1" "$file.asc" "$file"
              for hash in md5 sha1; do echo "$(cat "$file.$hash")  $file" | ${hash}sum -c; done
            done
            """)
        .with(artifact, TOOLS.resolve("public.gpg"))
        .succeed();
  }

  @Test
  void aRejectedBundleOrTokenFailsTheUpload() throws IOException {
    Path small = Scratch.directory("small");
    shell(small, "mkdir maven; echo >maven/a.pom");
    registry.reply("42", state("FAILED"));
    assertFails(upload("maven").in(small), "Maven Central rejected the bundle");
    assertFails(upload("maven").in(small), "bad token");
  }

  @Test
  void nothingIsUploadedWithAMissingOrWrongSecret() throws IOException {
    assertFails(upload("python").env("TWINE_PASSWORD", ""), "TWINE_PASSWORD is not set");
    assertFails(upload("maven").env("SIGNING_KEY", "text"), "not an exported GnuPG key");
    assertFails(upload("maven").env("SIGNING_PASSPHRASE", "wrong"), "cannot sign");
    assertThat(registry.requests).isEmpty();
  }

  @Test
  void aPomThatMavenCentralCannotUseStopsTheRelease() {
    assertFails(packageWithEditedPom("/<description>/d"), "requires: description");
    assertFails(packageWithEditedPom("s/solution-week/mine-week/"), "which is not published");
  }

  private static ExternalCommand packageWithEditedPom(String edit) {
    Path repository = Scratch.directory("repository");
    ExternalCommand.shell("cp -R \"$0/dev\" .; sed -i \"$1\" dev/rediscover/final/*/*.pom")
        .with(ReleaseBuild.get().repository(), edit)
        .in(repository)
        .succeed();
    return script("package", repository, Scratch.directory("release"));
  }

  private static void assertFails(ExternalCommand command, String message) {
    assertThat(command.fail()).contains(message);
  }

  private static String state(String state) {
    return "{\"deploymentId\": \"42\", \"deploymentState\": \"" + state + "\"}";
  }

  private ExternalCommand upload(String part) throws IOException {
    return script("upload", part, ".")
        .in(RELEASE)
        .env("PATH", TOOLS + File.pathSeparator + System.getenv("PATH"))
        .env("GH_TOKEN", "token")
        .env("TWINE_REPOSITORY_URL", registry.url())
        .env("TWINE_PASSWORD", "token")
        .env("ACTIONS_ID_TOKEN_REQUEST_URL", "")
        .env("CENTRAL_URL", registry.url())
        .env("CENTRAL_USERNAME", "user")
        .env("CENTRAL_PASSWORD", "password")
        .env("SIGNING_KEY", Files.readString(TOOLS.resolve("private.asc")))
        .env("SIGNING_PASSPHRASE", "phrase");
  }

  private static ExternalCommand script(String name, Object... arguments) {
    return ExternalCommand.of(ReleaseBuild.get().sources().resolve("distribution/release", name))
        .with(arguments)
        .env("GITHUB_SERVER_URL", "https://git.test")
        .env("GITHUB_REPOSITORY", "owner/name");
  }

  private static Path unzip(byte[] zip) throws IOException {
    Path directory = Scratch.directory("upload");
    Files.write(directory.resolve("upload.zip"), zip);
    shell(directory, "unzip -q upload.zip");
    return directory;
  }

  private static String shell(Path directory, String script) {
    return ExternalCommand.shell(script).in(directory).succeed();
  }
}
