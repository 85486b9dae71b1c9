package dev.rediscover.server.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.server.testing.BackgroundWork;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the manual's `redis-cli` examples for a standalone server, as they appear in the Markdown.
/// Only ports and the example directory are replaced.
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the examples need a POSIX shell")
final class DocumentedExamplesTest {
  private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

  @TempDir private Path folder;
  @AutoClose private ConfiguredServer server;

  @BeforeEach
  void start() throws IOException {
    RedisToolsTest.requireInstalled("redis-cli");
    Path file =
        Files.writeString(
            folder.resolve("redis.conf"),
            "enable-protected-configs local\nrepl-diskless-sync-delay 0\n");
    server = ConfiguredServer.start(folder, file.toString());
  }

  @Test
  void scripting() throws Exception {
    assertThat(run("scripting.md", "Scripts")).containsExactly("5", "5");
    assertThat(run("scripting.md", "Functions")).containsExactly("counters", "7");
    assertThat(run("scripting.md", "The sandbox")).containsExactly("OK");
  }

  @Test
  void security() throws Exception {
    assertThat(run("security.md", "Passwords and ACL users")).containsExactly("OK", "OK", "");
    assertThat(server.ask("AUTH", "alice", "secret")).isEqualTo("+OK\r\n");
  }

  @Test
  void configuration() throws Exception {
    assertThat(run("configuration.md", "Changing settings at run time"))
        .containsExactly("OK", "OK");
    assertThat(folder.resolve("redis.conf")).content().contains("maxmemory-policy allkeys-lru");
  }

  @Test
  void memory() throws Exception {
    assertThat(run("memory.md", "Monitoring")).startsWith("# Memory").contains("maxmemory:0");
  }

  @Test
  void persistence() throws Exception {
    server.ask("SET", "grape", "414");
    assertThat(run("persistence.md", "The append only file"))
        .startsWith("OK", "# Persistence")
        .contains("aof_enabled:1");
    BackgroundWork.awaitIdle(server.client());

    Files.createDirectory(folder.resolve("moved"));
    assertThat(run("persistence.md", "Changing the directory"))
        .containsExactly("OK", "Background append only file rewriting started");
    BackgroundWork.awaitIdle(server.client());
    assertThat(folder.resolve("moved/appendonlydir/appendonly.aof.manifest")).exists();

    run("persistence.md", "Backup and restore");
    assertThat(folder.resolve("backup.rdb"))
        .content(StandardCharsets.ISO_8859_1)
        .startsWith("REDIS0010")
        .contains("grape");
  }

  /// Runs the `redis-cli` blocks of one section, and returns their output lines.
  private List<String> run(String page, String heading) throws IOException {
    String text = Files.readString(Path.of("../docs", page));
    String start = "\n## " + heading + "\n";
    assertThat(text).as(page).contains(start);
    String section = text.substring(text.indexOf(start) + start.length()).split("\n## ", 2)[0];
    String examples =
        SHELL_BLOCK
            .matcher(section)
            .results()
            .map(block -> block.group(1))
            .filter(block -> block.contains("redis-cli "))
            .collect(Collectors.joining())
            .replaceAll("redis-cli -p \\d+", "redis-cli")
            .replace("/var/lib/rediscover", CourseCommand.quoted(folder + "/moved"));
    assertThat(examples)
        .as("the examples under '%s' must use only the test's server", heading)
        .contains("redis-cli ")
        .doesNotContain(" -h ", " -p ", " -s ", " -u ", "./serve");

    String script = examples.replace("redis-cli ", "redis-cli -p " + server.server().port() + " ");
    var shell = ProgramRun.of(new ProcessBuilder("sh", "-ec", script).directory(folder.toFile()));
    assertThat(shell.status()).as("exit status of:%n%s%s", script, shell.output()).isZero();
    return shell.output().lines().toList();
  }
}
