package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.FreePorts;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The installed `rediscover-embedded` is one jar, and relocating its libraries broke none of them.
/// [EmbeddingTest] uses it from Maven projects, also for a Raft group.
final class EmbeddedJarTest {
  private static final Path PROGRAMS =
      Checkout.root().resolve("acceptance/src/test/resources/embedding");

  private static ReleaseBuild build;
  private static Path jar;

  /// The archive's jar, whose manifest adds all of the server's libraries.
  private static Path server;

  @BeforeAll
  static void locateJars() {
    build = ReleaseBuild.get();
    jar =
        build
            .repository()
            .resolve("dev/rediscover/rediscover-embedded/" + build.version())
            .resolve("rediscover-embedded-" + build.version() + ".jar");
    server = build.unpack(build.tarball(), Scratch.directory("server")).resolve("rediscover.jar");
  }

  @Test
  void alone_itCompilesWithoutWarningsAndRunsSilently() throws IOException {
    Prerequisites.program("openssl");
    Path directory = compile("Alone");
    ExternalCommand.shell(
            "openssl genpkey -algorithm ed25519 -out server.key\n"
                + "openssl req -x509 -key server.key -subj /CN=localhost -days 2 -out server.crt")
        .in(directory)
        .succeed();

    assertThat(
            java(directory, jar)
                .with("Alone", bloomPlugin(), FreePorts.from(17_600))
                .succeed()
                .lines())
        .containsExactly(
            "Lua [1]", "plugin bloom-red", "digest 16", "manual true", "TLS +PONG", "direct +PONG");
  }

  /// The server's jar brings Netty with its native transports, Micrometer, Gson and Logback.
  @Test
  void besideFinal_itServesTheAdminPortAndLogsUnderTheOriginalNames() throws IOException {
    Path directory = compile("BesideFinal");
    String output =
        java(directory, server + File.pathSeparator + jar)
            .with("-Dlogback.configurationFile=" + PROGRAMS.resolve("logback.xml"))
            .with("-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider")
            .with("BesideFinal", FreePorts.from(17_600))
            .succeed();

    assertThat(output.lines()).contains("/metrics #", "/api/cluster {", "/ <");
    assertThat(output)
        .containsPattern("INFO dev.rediscover.server.\\S*Lifecycle ServerLifecycle.java Listening")
        .doesNotContain("shaded", "Exception");
  }

  @Test
  void itsFiles_cannotHideThoseOfAnotherLibrary() throws IOException {
    String own = "dev/rediscover/|page/|META-INF/(MANIFEST|LICENSE|NOTICE|maven/)";
    // Their readers merge the files of all jars.
    String merged = "META-INF/(spring\\.factories|services/dev\\.rediscover)";
    String lua = "party/iroiro/luajava/|com/badlogic/gdx/utils/|(lib)?lua51";
    assertThat(TestFiles.inJar(jar))
        .allMatch(name -> name.matches("(" + String.join("|", own, merged, lua) + ").*"));
  }

  @Test
  void theSupportedClassesOfItsDependencies_keepTheirNames() throws IOException {
    List<String> supported = new ArrayList<>();
    for (Path library : TestFiles.list(server.resolveSibling("lib"))) {
      if (library.getFileName().toString().matches("(solution|rediscover)-.*")) {
        supported.addAll(TestFiles.inJar(library));
      }
    }
    supported.removeIf(name -> !name.matches(".*/[A-Z][^/]*\\.class"));

    assertThat(supported).isNotEmpty();
    assertThat(TestFiles.inJar(jar)).containsAll(supported);
  }

  /// Such a call would link only once the code path runs, and then fail.
  @Test
  void itPassesNoRelocatedTypeToAnOptionalLibrary() throws IOException {
    List<String> calls = new ArrayList<>();
    try (JarFile file = new JarFile(jar.toFile())) {
      for (String name :
          TestFiles.inJar(jar).stream().filter(each -> each.endsWith(".class")).toList()) {
        byte[] bytes = file.getInputStream(file.getEntry(name)).readAllBytes();
        for (PoolEntry entry : ClassFile.of().parse(bytes).constantPool()) {
          if (entry instanceof MemberRefEntry member
              && member.owner().asInternalName().matches("(org/apache/ratis|io|com/google)/.*")) {
            calls.add(name + " uses " + member.name() + " " + member.type());
          }
        }
      }
    }
    assertThat(calls)
        .isNotEmpty()
        .filteredOn(call -> call.matches(".* uses .*/shaded/.*"))
        .isEmpty();
  }

  @Test
  void itContainsTheLicensesThatItsNoticeNames() throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      byte[] notice = file.getInputStream(file.getEntry("META-INF/NOTICE")).readAllBytes();
      assertThat(Matches.of("\\((\\S*LICENSE\\S*)\\)", new String(notice, StandardCharsets.UTF_8)))
          .containsExactlyInAnyOrderElementsOf(
              TestFiles.inJar(jar).stream().filter(name -> name.contains("LICENSE")).toList());
    }
  }

  /// Returns a new directory with the program's classes.
  private static Path compile(String program) throws IOException {
    Path directory = Scratch.directory("embedded-jar");
    Path source = directory.resolve(program + ".java");
    Files.copy(PROGRAMS.resolve(program + ".java.txt"), source);
    javac("-Xlint:all", "-Werror", "-cp", jar, source).succeed();
    return directory;
  }

  /// Compiled against the plugin API's own jar, as every plugin is.
  private static Path bloomPlugin() {
    Path plugin = Scratch.directory("bloom");
    Path example = build.sources().resolve("examples/bloom/src/main");
    ExternalCommand.of("cp", "-R", example.resolve("resources/META-INF"), plugin).succeed();
    List<Path> sources = TestFiles.list(example.resolve("java/com/example/bloom"));
    javac("-cp", server, "-d", plugin).with(sources.toArray()).succeed();
    return plugin;
  }

  private static ExternalCommand javac(Object... arguments) {
    Path javac = Path.of(System.getProperty("java.home"), "bin", "javac");
    return ExternalCommand.of(javac, "-J" + ExternalCommand.QUICK_JVM).with(arguments);
  }

  private static ExternalCommand java(Path directory, Object libraries) {
    return ExternalCommand.of("java", ExternalCommand.QUICK_JVM, "-XX:+UseSerialGC")
        .with("--enable-native-access=ALL-UNNAMED", "-cp", libraries + File.pathSeparator + ".")
        .withoutEnv("JAVA_TOOL_OPTIONS")
        .in(directory);
  }
}
