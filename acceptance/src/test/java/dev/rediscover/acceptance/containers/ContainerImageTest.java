package dev.rediscover.acceptance.containers;

import static dev.rediscover.acceptance.containers.ContainerNetwork.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The image's entry point and health check, as its user and on a read-only root file system.
class ContainerImageTest {
  private static final String PASSWORD = "a \"b\" \\n $HOME & #c";
  private static final String HOST = address(2);

  private ContainerImage image;
  @AutoClose private ContainerNetwork network;
  private Path data;

  @BeforeEach
  void createNetwork() throws IOException {
    image = ContainerImage.get();
    data = image.newVolume("/data");
    network = new ContainerNetwork();
  }

  private ContainerOptions options() {
    return new ContainerOptions(image).volume(data, "/data");
  }

  private ContainerOptions withPasswordFile(String content) throws IOException {
    Path file = Files.writeString(Scratch.directory("secret").resolve("password"), content);
    return options()
        .readOnly(file, "/run/password")
        .env("REDISCOVER_PASSWORD_FILE", "/run/password");
  }

  private static String process(Container container, String file) {
    return container.exec("cat", "/proc/1/" + file).successfulOutput();
  }

  @Test
  void runsHardened_savesOnSigterm_andIsLiveWhileItLoads() throws IOException {
    ContainerOptions options =
        withPasswordFile("\uFEFF" + PASSWORD + " \r\n")
            .tmpfs("/tmp")
            .cgroupFile("memory.max", String.valueOf(512 << 20));
    Container server = network.start(options, HOST);
    server.awaitReady();
    assertThat(server.health().successfulOutput()).contains("ok");
    assertThat(process(server, "status")).contains("Name:\tjava", "Uid:\t10001\t10001");
    assertThat(process(server, "mounts")).containsPattern("(?m)^\\S+ / \\S+ ro\\b");
    assertThat(process(server, "maps")).contains("/native/libnetty_transport_native_epoll");
    assertThat(process(server, "cmdline"))
        .contains("-Xmx288m", "-XX:MaxDirectMemorySize=64m")
        .doesNotContain(PASSWORD);
    assertThat(network.ask(HOST, "", "PING")).contains("NOAUTH");
    assertThat(network.ask(HOST, PASSWORD, "INFO memory")).contains("maxmemory_human:155.00M");
    assertThat(network.ask(HOST, PASSWORD, "EVAL return(redis.call('SET','k','v')) 0"))
        .isEqualTo("OK");
    assertThat(server.stop().successfulOutput()).contains("DB saved").doesNotContain("WARNING:");

    // The delay keeps the server loading for the rest of the test.
    Container loading =
        network.start(options().arguments("--key-load-delay", "2000000000"), address(3));
    loading.running().awaitOutput("Listening on port");
    network.await("liveness", () -> loading.health().status() == 0);
    CommandResult readiness = loading.exec("rediscover-health", "ready");
    assertThat(readiness.status()).isEqualTo(1);
    assertThat(readiness.output()).contains("loading");
  }

  @Test
  void worksWithTlsOnly_cgroupV1_andNoWritableTmp() throws IOException {
    Path tls = Scratch.directory("tls");
    Prerequisites.program("openssl");
    ExternalCommand.shell(
            """
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=server -keyout key -out crt
            chmod 644 key
            printf '%s\\n' 'port 0' 'tls-port 6379' 'tls-auth-clients no' 'maxmemory 10mb' \\
              'tls-cert-file /tls/crt' 'tls-key-file /tls/key' >server.conf
            """)
        .in(tls)
        .succeed();
    ContainerOptions options =
        options()
            .readOnly(tls, "/tls")
            .env("REDISCOVER_PASSWORD", "secret")
            .env("REDISCOVER_ADMIN_PORT", "8123")
            .cgroupFile("memory/memory.limit_in_bytes", String.valueOf(1 << 30))
            .arguments("redis-server", "/tls/server.conf");
    Container server = network.start(options, HOST);
    server.awaitReady();
    assertThat(process(server, "cmdline")).contains("-Xmx704m");
    String script = "return redis.call('INFO', 'memory')";
    String reply =
        network
            .client("redis-cli", "-h", HOST, "--tls", "--cacert", tls.resolve("crt"))
            .with("EVAL", script, 0)
            .env("REDISCLI_AUTH", "secret")
            .succeed();
    assertThat(reply).contains("maxmemory_human:10.00M");
  }

  @Test
  void withoutPasswordOrLimit_refusesRemoteClients_andSetsNoMaxmemory() throws IOException {
    Container server = network.start(options().cgroupFile("memory.max", "max"), HOST);
    server.awaitReady();
    assertThat(network.ask(HOST, "", "PING")).contains("DENIED");
    assertThat(process(server, "cmdline")).doesNotContain("-Xmx");
    CommandResult wrongPort = server.exec("env", "REDISCOVER_ADMIN_PORT=8001", "rediscover-health");
    assertThat(wrongPort.status()).isEqualTo(1);
    assertThat(wrongPort.output()).contains("no admin port");
  }

  /// The limit must be below the machine's memory, so this test replaces `/proc` and the launcher.
  @Test
  void maxmemoryGrowsWithALargeLimit() {
    String script =
        """
        mkdir -p bin proc/self cgroup
        cp "$0/opt/rediscover/bin/rediscover-entrypoint" bin
        printf '%s\\n' '#!/bin/sh' cat >bin/rediscover
        chmod +x bin/rediscover
        echo "MemTotal: $((128 << 20)) kB" >proc/meminfo
        echo 0::/ >proc/self/cgroup
        echo $((64 << 30)) >cgroup/memory.max
        mount --bind cgroup /sys/fs/cgroup
        mount --bind proc /proc
        bin/rediscover-entrypoint
        """;
    var command = ExternalCommand.of("unshare", "--mount", "sh", "-ec", script, image.root);
    assertThat(command.in(Scratch.directory("large")).succeed()).contains("maxmemory \"33175mb\"");
  }

  @Test
  void runsTheCommandsOfTheRedisImage() throws IOException {
    Path files = Scratch.directory("conf");
    ExternalCommand.shell(
            """
            printf '%s\\n' 'hz 20' 'timeout 1' 'maxclients 1' 'appendonly no' >redis.conf
            echo 'hz unusable' >settings
            printf '%s\\n' '#!/bin/sh' 'echo script $1' >start
            chmod 755 . settings start
            """)
        .in(files)
        .succeed();
    String shell =
        "printf 'timeout 70\\nmaxclients 2' | redis-server /conf/redis.conf - --maxclients 90"
            + " --appendonly yes";
    Container server =
        network.start(
            options()
                .readOnly(files, "/conf")
                .env("REDISCOVER_PASSWORD", "secret")
                .arguments("sh", "-c", shell),
            HOST);
    server.awaitReady();
    assertThat(network.ask(HOST, "", "PING")).contains("NOAUTH");
    assertThat(network.ask(HOST, "secret", "CONFIG GET hz timeout maxclients appendonly bind"))
        .contains("hz\n20", "timeout\n70", "maxclients\n90", "appendonly\nyes", "bind\n* -::*");

    // An invalid setting shows where the arguments went, without starting another server.
    Map.of(
            "redis-server --appendonly maybe", "--appendonly maybe: argument must be",
            "--appendonly maybe", "--appendonly maybe: argument must be",
            "redis-server /conf/settings", "/conf/settings, line 1",
            "/conf/settings", "/conf/settings, line 1",
            "/conf/missing.conf", "/conf/missing.conf: no such file",
            "/conf/start one", "script one",
            "/bin/echo program", "program",
            "missing", "missing: not found")
        .forEach((command, output) ->
            assertThat(server.exec(("rediscover-entrypoint " + command).split(" ", -1)).output())
                .as(command)
                .contains(output));
    assertThat(server.exec("sh", "-c", "echo 'id -u' | docker-entrypoint.sh sh").successfulOutput())
        .contains("10001");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 536870912, is empty",
    "'one\ntwo', 536870912, must be a single line",
    "'u\0t\0f\0', 536870912, as UTF-8",
    "secret, 134217728, needs 256 MiB",
  })
  void refusesToStartOnBadInput(String password, String limit, String message) throws IOException {
    ContainerOptions options = withPasswordFile(password).cgroupFile("memory.max", limit);
    CommandResult result = network.start(options, HOST).running().awaitExit();
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.output()).contains(message);
  }
}
