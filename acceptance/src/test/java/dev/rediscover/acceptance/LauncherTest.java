package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/// An unprivileged user starts a read-only installation, under a path with spaces, through a chain
/// of symbolic links.
final class LauncherTest {
  private static final String SMALL_JVM = "-Xmx200m -XX:TieredStopAtLevel=1";

  private static Path home;
  private static Path link;

  private final Path data = Scratch.directory("working directory");

  @BeforeAll
  static void install() throws IOException {
    ReleaseBuild build = ReleaseBuild.get();
    home = build.unpack(build.tarball(), Scratch.directory("my $programs [*]"));
    ExternalCommand.of("chmod", "-R", "a+rX,a-w", home).succeed();
    Path links = Scratch.directory("my links");
    Files.createSymbolicLink(links.resolve("bin"), links.relativize(home.resolve("bin")));
    link = Files.createSymbolicLink(links.resolve("server"), Path.of("bin/rediscover"));
  }

  private ExternalCommand launcher(Object... arguments) {
    return ExternalCommand.of(link)
        .with(arguments)
        .in(data)
        .env("JAVA_OPTS", SMALL_JVM)
        .unprivileged();
  }

  @Test
  void standaloneRunsWithTheExampleConfigurationAndKeepsItsData() {
    ExternalCommand command =
        launcher(home.resolve("conf/rediscover.conf"), "--port", 0, "--dbfilename", "my data.rdb")
            .env("REDISCOVER_JVM_OPTS", "-XX:+PrintCommandLineFlags");
    try (RunningCommand server = command.start();
        Jedis jedis = new Jedis("127.0.0.1", server.awaitPort(), 60_000)) {
      assertThat(server.output())
          .contains("+UseSerialGC", "+UseCompactObjectHeaders", "MaxHeapSize=" + (200 << 20))
          .doesNotContain("WARN");
      assertThat(jedis.eval("return redis.call('incrby', KEYS[1], 414)", 1, "grape"))
          .isEqualTo(414L);
      server.terminate().successfulOutput();
    }
    assertThat(data.resolve("my data.rdb")).isNotEmptyFile();
    try (RunningCommand server = command.start();
        Jedis jedis = new Jedis("127.0.0.1", server.awaitPort(), 60_000)) {
      assertThat(jedis.get("grape")).isEqualTo("414");
    }
  }

  @ParameterizedTest
  @CsvSource({"JAVA_TOOL_OPTIONS, -XX:+UseG1GC", "REDISCOVER_JVM_OPTS, -XX:+UseZGC"})
  void theServerRunsWithTheUsersCollector(String variable, String collector) {
    ExternalCommand command =
        launcher("--port", 0).env(variable, collector + " -XX:+PrintCommandLineFlags");
    try (RunningCommand server = command.start();
        Jedis jedis = new Jedis("127.0.0.1", server.awaitPort(), 60_000)) {
      assertThat(jedis.incrBy("grape", 414)).isEqualTo(414);
      assertThat(server.terminate().successfulOutput()).doesNotContain("+UseSerialGC");
    }
  }

  @Test
  void clusterRuns() {
    assertServesKeys("cluster", 6);
  }

  @Test
  void raftGroupRuns() {
    assertServesKeys("raft", 3);
  }

  private void assertServesKeys(String mode, int nodes) {
    try (RunningCommand group =
        launcher("--" + mode, 3, "--port", 17_400, "--admin-port", 0).start()) {
      int port = Integer.parseInt(group.awaitOutput("redis-cli -c -p (\\d+) ").group(1));
      try (var client = RedisClusterClient.create(Set.of(new HostAndPort("127.0.0.1", port)))) {
        for (String key : new String[] {"a", "b", "c"}) {
          client.set(key, "414");
          assertThat(client.get(key)).isEqualTo("414");
        }
      }
      assertThat(group.handle().children())
          .hasSize(nodes)
          .allSatisfy(node -> assertThat(node.info().commandLine().get()).contains("+UseSerialGC"));
      group.terminate().successfulOutput();
      assertThat(data.resolve("data/" + mode + "/" + port)).isNotEmptyDirectory();
    }
  }

  @Test
  void helpAndErrorsNameTheLauncher() {
    assertThat(launcher("--help").succeed()).startsWith("Usage: rediscover [FILE]");
    assertThat(launcher("--raft=3", "--help").succeed())
        .startsWith("Usage: rediscover --cluster")
        .doesNotContain("./serve");
    CommandResult typo = launcher("--prot", 1).run();
    assertThat(typo.status()).isEqualTo(2);
    assertThat(typo.output()).contains("; rediscover --help lists the flags");
  }

  @Test
  void anOlderJavaHomeIsSkipped() throws IOException {
    Files.writeString(data.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
    TestFiles.write(data.resolve("bin/java"), "#!/bin/sh\nexit 17\n");
    ExternalCommand.of("chmod", "-R", "a+rx", data).succeed();
    assertThat(launcher("--version").env("JAVA_HOME", data).succeed()).startsWith("Rediscover ");
  }

  @Test
  void aNonAsciiPathWorksWithoutALocale() {
    String script =
        """
        copy=$(printf 'B\\303\\274ro')
        cp -R "$INSTALLATION" "$copy"
        "$copy/bin/rediscover" --version || status=$?
        chmod -R u+w "$copy"; rm -r "$copy"; exit ${status:-0}
        """;
    ExternalCommand command =
        ExternalCommand.shell(script).in(data).env("INSTALLATION", home).env("LC_ALL", "C");
    assertThat(command.succeed()).contains("Rediscover ");
  }

  @ParameterizedTest
  @CsvSource({"launcher, LC_ALL=C", "launcher, LANG=xx_XX.UTF-8", "serve, LC_ALL=C"})
  void aNonAsciiPasswordWorksWithoutALocale(String program, String locale) {
    String script =
        "exec env $LOCALE \"$SERVER\" --dir . --port 0 --requirepass \"$(printf 'p\\303\\244ss')\"";
    Path serve = ReleaseBuild.get().sources().resolve("serve");
    ExternalCommand command =
        ExternalCommand.shell(script)
            .in(data)
            .withoutEnv("LC_ALL", "LC_CTYPE")
            .env("LOCALE", locale)
            .env("SERVER", program.equals("serve") ? serve : link)
            .env("REDISCOVER_PREPARED", "yes")
            .env("JAVA_OPTS", SMALL_JVM);
    try (RunningCommand server = command.start();
        Jedis jedis = new Jedis("127.0.0.1", server.awaitPort(), 60_000)) {
      assertThat(jedis.auth("päss")).isEqualTo("OK");
    }
  }

  @Test
  void theJarRunsWithoutTheLauncherAndWithoutWarnings() {
    ExternalCommand command =
        ExternalCommand.of("java", "-jar", home.resolve("rediscover.jar"), "--port", 0);
    try (RunningCommand server = command.in(data).unprivileged().start();
        Jedis jedis = new Jedis("127.0.0.1", server.awaitPort(), 60_000)) {
      assertThat(jedis.eval("return 414")).isEqualTo(414L);
      assertThat(jedis.info("server").lines())
          .contains("rediscover_version:" + ReleaseBuild.get().version());
      assertThat(server.terminate().successfulOutput()).doesNotContain("WARNING");
    }
  }
}
