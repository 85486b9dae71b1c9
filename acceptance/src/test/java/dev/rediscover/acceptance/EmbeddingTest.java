package dev.rediscover.acceptance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Builds the examples of `docs/embedding.md` against the installed artifacts, in one Maven run
/// together with a project that has older versions of Netty and SLF4J. The Spring Boot example
/// also runs as a web application and with Redisson, on Boot 3 and Boot 4.
class EmbeddingTest {
  private static final String PAGE = "docs/embedding.md";
  private static final Path RESOURCES =
      Checkout.root().resolve("acceptance/src/test/resources/embedding");

  private static Path projects;
  private static String output;
  private static boolean decoyWasContacted;

  @BeforeAll
  @Timeout(1200)
  static void build() throws IOException {
    projects = Scratch.directory("embedding");
    List<String> modules = new ArrayList<>(List.of("spring-boot", "jedis", "lettuce"));
    for (String example : modules) {
      Path source = ReleaseBuild.get().sources().resolve("examples").resolve(example);
      ExternalCommand.of("cp", "-R", source, projects).succeed();
    }
    addSpringTests();
    modules.add(createBoot4Project());
    modules.add(createRedissonProject("spring-boot", "3.52.0"));
    modules.add(createRedissonProject("spring-boot-4", "4.8.0"));
    modules.add(
        createGrpcProject("grpc", Checkout.codeBlock(PAGE, "<artifactId>rediscover-embedded")));
    modules.add(createGrpcProject("grpc-alone", ""));
    addTest("grpc", "GrpcTest");
    Files.writeString(
        projects.resolve("pom.xml"),
        String.format(
            Locale.ROOT,
            """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.example</groupId><artifactId>all</artifactId><version>1.0</version>
              <packaging>pom</packaging>
              <modules>%s</modules>
            </project>
            """,
            modules.stream().map(name -> "<module>" + name + "</module>").collect(joining())));
    // Stands for the developer's own Redis, so that a fault cannot reach the real one.
    var loopback = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    try (var decoy = ServerSocketChannel.open().bind(loopback)) {
      int port = decoy.socket().getLocalPort();
      output =
          ReleaseBuild.get()
              .maven(projects, "test", "-T2", "--fail-at-end", "-Dserver.address=127.0.0.1")
              .with("-Dspring.data.redis.host=127.0.0.1", "-Dspring.data.redis.port=" + port)
              .with("-Ddecoy=" + port)
              .env("JAVA_TOOL_OPTIONS", ExternalCommand.QUICK_JVM + " -XX:+UseSerialGC")
              .succeed();
      decoy.configureBlocking(false);
      try (var connection = decoy.accept()) {
        decoyWasContacted = connection != null;
      }
    }
  }

  private static void addTest(String project, String test) throws IOException {
    TestFiles.write(
        projects.resolve(project, "src/test/java/com/example", test + ".java"),
        Files.readString(RESOURCES.resolve(test + ".java.txt")));
  }

  private static void addSpringTests() throws IOException {
    for (String test : List.of("WebTest", "SingleMethodTest", "IndexedSessionTest")) {
      addTest("spring-boot", test);
    }
    String dependencies =
        """
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-web</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.session</groupId>
          <artifactId>spring-session-data-redis</artifactId>
        </dependency></dependencies>
        """;
    TestFiles.edit(
        projects.resolve("spring-boot/pom.xml"),
        pom -> pom.replace("</dependencies>", dependencies));
  }

  /// Returns the module's name.
  private static String createBoot4Project() throws IOException {
    String name = "spring-boot-4";
    ExternalCommand.of("cp", "-R", projects.resolve("spring-boot"), projects.resolve(name))
        .succeed();
    Path pom = projects.resolve(name + "/pom.xml");
    Files.writeString(
        pom,
        Files.readString(pom)
            .replaceFirst("<version>3\\.5\\.\\d+<", "<version>4.1.0<")
            .replace("spring-boot-example", name));
    return name;
  }

  /// Redisson's starter replaces Boot's own client, so it gets a separate project. Returns the
  /// module's name.
  private static String createRedissonProject(String boot, String version) throws IOException {
    String name = boot + "-redisson";
    Path project = projects.resolve(name);
    addTest(name, "ConfiguredServersTest");
    ExternalCommand.of(
            "cp", "-R", RESOURCES.resolve("redisson"), project.resolve("src/test/resources"))
        .succeed();
    String dependencies =
        Files.readString(RESOURCES.resolve("redisson-dependencies.xml"))
            .replace("REDISSON_VERSION", version);
    Files.writeString(
        project.resolve("pom.xml"),
        Files.readString(projects.resolve(boot + "/pom.xml"))
            .replaceFirst(">spring-boot-(example|4)<", ">" + name + "<")
            .replace("</dependencies>", dependencies + "</dependencies>"));
    return name;
  }

  /// Returns the module's name.
  private static String createGrpcProject(String name, String dependency) throws IOException {
    Files.writeString(
        Files.createDirectory(projects.resolve(name)).resolve("pom.xml"),
        Files.readString(RESOURCES.resolve("grpc-pom.xml"))
            .replace("MODULE_NAME", name)
            .replace("<!-- EMBEDDED -->", dependency));
    return name;
  }

  @ParameterizedTest
  @CsvSource({
    "jedis, JedisTest, 2",
    "jedis, CounterTest, 2",
    "grpc, GrpcTest, 1",
    "lettuce, LettuceTest, 2",
    "spring-boot, IndexedSessionTest, 2",
    "spring-boot-4, IndexedSessionTest, 2",
    "spring-boot-redisson, ConfiguredServersTest, 36",
    "spring-boot-4-redisson, ConfiguredServersTest, 36",
    "spring-boot, SessionStoreTest, 1",
    "spring-boot-4, SessionStoreTest, 1"
  })
  void example_passesItsTests(String example, String test, int count) {
    assertThat(projects.resolve(example + "/target/surefire-reports/com.example." + test + ".txt"))
        .content()
        .contains("Tests run: " + count + ", Failures: 0, Errors: 0, Skipped: 0");
  }

  @Test
  void theTestDependency_leavesTheRuntimeClassPathAlone() {
    assertThat(projects.resolve("grpc/target/runtime-classpath"))
        .hasSameTextualContentAs(projects.resolve("grpc-alone/target/runtime-classpath"))
        .content()
        .contains("netty-common-4.1.", "slf4j-api-1.7.");
  }

  @Test
  void aScriptsLog_reachesSlf4j17() {
    assertThat(output).contains("WARN scripts - sent {} over gRPC");
  }

  @ParameterizedTest
  @CsvSource({"spring-boot, 3.5", "spring-boot-4, 4.1"})
  void springBoot_usesOnlyTheEmbeddedServer(String project, String version) {
    assertThat(projects.resolve(project + "/target/surefire-reports/TEST-com.example.WebTest.xml"))
        .content()
        .contains(
            "spring-boot-" + version + ".", "filterUsesTheServer", "refusesAnAnnotatedMethod");
    assertThat(decoyWasContacted).isFalse();
  }

  @Test
  void springBoot_keepsItsOwnLogFormat() {
    assertThat(output).containsPattern("\\.ServerLifecycle +: Listening on port");
  }

  @Test
  void optionalLibraries_areNotInherited() throws IOException {
    String report =
        Files.readString(
            projects.resolve("lettuce/target/surefire-reports/TEST-com.example.LettuceTest.xml"));

    assertThat(report)
        .contains("rediscover-embedded-")
        .doesNotContain("ratis-", "micrometer-", "logback-", "picocli-", "snakeyaml-", "bcprov-");
  }

  @ParameterizedTest
  @CsvSource({
    "<artifactId>rediscover-embedded, jedis/pom.xml",
    "port(0), jedis/src/test/java/com/example/JedisTest.java",
    "class CounterTest, jedis/src/test/java/com/example/CounterTest.java",
    "leader.partition(), jedis/src/test/java/com/example/JedisTest.java",
    "expiredIds.poll, spring-boot/src/test/java/com/example/IndexedSessionTest.java",
    "@SpringBootTest, spring-boot/src/test/java/com/example/SessionStoreTest.java"
  })
  void snippet_isPartOfAnExample(String text, String file) {
    assertThat(projects.resolve(file))
        .content()
        .containsIgnoringWhitespaces(Checkout.codeBlock(PAGE, text));
  }
}
