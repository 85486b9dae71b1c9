package dev.rediscover.acceptance.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The build that all acceptance tests share: a clone of the last commit, installed into a private
/// Maven repository and packed into the release archives. Tests must not change it.
/// It is made with an unusual time zone and umask, which must not affect the archives.
///
/// With `-Dacceptance.build=DIR`, the build in that directory is reused, or created and kept.
public final class ReleaseBuild {
  /// The resource lock of tests that build the Python package in [#sources].
  public static final String PYTHON_TARGET = "python/target";

  /// A failed build is not repeated for each test.
  private static final CompletableFuture<ReleaseBuild> SHARED =
      CompletableFuture.supplyAsync(ReleaseBuild::create, Runnable::run);

  private final Path directory;

  private ReleaseBuild(Path directory) {
    this.directory = directory;
  }

  public static ReleaseBuild get() {
    return SHARED.join();
  }

  /// The clone, with its `target` directories.
  public Path sources() {
    return directory.resolve("clone");
  }

  /// Saves another clone from building the server.
  public void copyServerTo(Path clone) {
    ExternalCommand.shell("mkdir -p \"$0\"; cp -R rediscover.jar lib \"$0\"")
        .with(clone.resolve("final/target"))
        .in(sources().resolve("final/target"))
        .succeed();
  }

  /// The private Maven repository.
  public Path repository() {
    return directory.resolve("repository");
  }

  /// The version in the root POM.
  public String version() {
    String pom = Checkout.read(sources().resolve("pom.xml"));
    return Matches.of("<version>(.*?)<", pom).getFirst();
  }

  /// The archive that needs a JDK.
  public Path tarball() {
    return archives().resolve(name() + ".tar.gz");
  }

  public Path zip() {
    return archives().resolve(name() + ".zip");
  }

  /// The archive that contains a Java runtime.
  public Path runtimeTarball() {
    return TestFiles.list(archives()).stream()
        .filter(file -> file.getFileName().toString().startsWith(name() + "-"))
        .findFirst()
        .orElseThrow();
  }

  /// Unpacks one of the archives, and returns the directory that contains `bin/rediscover`.
  public Path unpack(Path archive, Path into) {
    if (archive.toString().endsWith(".zip")) {
      ExternalCommand.of(Prerequisites.program("unzip"), "-q", archive, "-d", into).succeed();
    } else {
      ExternalCommand.of("tar", "-xzf", archive, "-C", into).succeed();
    }
    return into.resolve(name());
  }

  /// Maven in batch mode, with the private repository.
  public ExternalCommand maven(Path project, Object... arguments) {
    return withRepository(ExternalCommand.of("mvn", "-B", "-ntp").with(arguments).in(project));
  }

  /// Makes every `mvn` that the command runs use the private repository.
  public ExternalCommand withRepository(ExternalCommand command) {
    String options = " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmaven.repo.local=" + repository();
    return command
        .env("MAVEN_OPTS", System.getenv().getOrDefault("MAVEN_OPTS", "") + options)
        .within(Duration.ofMinutes(20));
  }

  private String name() {
    return "rediscover-" + version();
  }

  private Path archives() {
    return sources().resolve("distribution/target");
  }

  private static ReleaseBuild create() {
    String kept = System.getProperty("acceptance.build", "");
    Path directory = kept.isEmpty() ? Scratch.directory("build") : Checkout.root().resolve(kept);
    ReleaseBuild build = new ReleaseBuild(directory);
    try {
      if (!Files.exists(directory.resolve("complete"))) {
        build.install();
        Files.createFile(directory.resolve("complete"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return build;
  }

  private void install() throws IOException {
    unusual("git", "clone", "--quiet", "--depth=1", Checkout.root().toUri(), sources()).succeed();
    String usual = System.getProperty("user.home") + "/.m2/repository";
    Path shared = Path.of(System.getProperty("maven.repo.local", usual));
    linkAllBut("dev", shared, repository());
    linkAllBut("rediscover", shared.resolve("dev"), repository().resolve("dev"));
    withRepository(unusual("distribution/release/build")).in(sources()).succeed();
  }

  private static ExternalCommand unusual(Object... words) {
    return ExternalCommand.shell("umask g+w; exec \"$0\" \"$@\"")
        .with(words)
        .env("TZ", "Pacific/Chatham");
  }

  /// Shares the user's downloads, while Rediscover's own artifacts stay private.
  private static void linkAllBut(String name, Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path entry : Files.isDirectory(from) ? TestFiles.list(from) : List.<Path>of()) {
      if (!entry.endsWith(name)) {
        Files.createSymbolicLink(to.resolve(entry.getFileName()), entry.toAbsolutePath());
      }
    }
  }
}
