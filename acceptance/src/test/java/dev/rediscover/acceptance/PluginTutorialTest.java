package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClient;

/// Follows the plugin pages outside the checkout, against the installed API and the release
/// archive. The release build has already run their `mvn install`.
final class PluginTutorialTest {
  /// A code block, with the file name that may precede it.
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(?:`([^`\\n]+)`:\\n\\n)?```(\\w+)\\n(.*?)^```$");

  private static final String PROMPT = "127.0.0.1:6390> ";

  private final ReleaseBuild build = ReleaseBuild.get();
  private final Path project = Scratch.directory("plugin");
  private final Path launcher =
      build.unpack(build.tarball(), Scratch.directory("server")).resolve("bin/rediscover");

  @AutoClose private RunningCommand server;
  private int port;

  @Test
  void theTutorialWorksAsWritten() throws IOException {
    Path cli = Prerequisites.program("redis-cli");
    String page = Files.readString(Checkout.root().resolve("docs/plugin-tutorial.md"));
    int replies = 0;
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      String text = block.group(3);
      if (block.group(1) != null) {
        TestFiles.write(project.resolve(block.group(1)), text);
      } else if (block.group(2).equals("console")) {
        replies += replay(cli, text);
      } else if (block.group(2).equals("text")) {
        CommandResult refusal = server.awaitExit();
        assertThat(refusal.status()).isEqualTo(1);
        assertThat(refusal.output()).contains(text.strip());
      } else if (text.contains("--port")) {
        restart(text);
      } else {
        assertThat(text).contains("mvn -q install");
      }
    }
    assertThat(replies).isEqualTo(page.lines().filter(line -> line.startsWith(PROMPT)).count());
  }

  @Test
  void theBloomExampleBuildsAndServesJedis() throws IOException {
    Path example = Files.createDirectories(project.resolve("examples")).resolve("bloom");
    ExternalCommand.of("cp", "-R", build.sources().resolve("examples/bloom"), example).succeed();
    restart(
        Checkout.codeBlock("docs/plugins.md", "-f examples/bloom")
            + Checkout.codeBlock("docs/plugins.md", "./serve")
                .replace("./serve", "\"$REDISCOVER\""));
    try (RedisClient jedis = RedisClient.create("127.0.0.1", port)) {
      assertThat(jedis.bfReserve("seen", 0.001, 1000)).isEqualTo("OK");
      assertThat(jedis.bfAdd("seen", "a")).isTrue();
      assertThat(jedis.bfMAdd("seen", "a", "b")).containsExactly(false, true);
      assertThat(jedis.bfExists("seen", "b")).isTrue();
      assertThat(jedis.bfExists("seen", "c")).isFalse();
    }
  }

  /// Runs a script whose last line starts the server, on a free port.
  private void restart(String script) {
    if (server != null) {
      server.terminate();
      server.close();
    }
    List<String> lines = script.replace("--port 6390", "--port 0").lines().toList();
    String steps = String.join("\n", lines.subList(0, lines.size() - 1));
    ExternalCommand shell = ExternalCommand.shell(steps + "\nexec " + lines.getLast());
    server = build.withRepository(shell).in(project).env("REDISCOVER", launcher).start();
    port = script.contains("--loadmodule") ? server.awaitPort() : 0;
  }

  /// Types the commands of a `redis-cli` session, and returns how many replies it has compared.
  private int replay(Path cli, String session) {
    List<String> exchanges = List.of(session.split(Pattern.quote(PROMPT)));
    for (String exchange : exchanges.subList(1, exchanges.size())) {
      String[] commandAndReply = exchange.split("\n", 2);
      String line =
          String.format(Locale.ROOT, "'%s' -p %d --no-raw %s", cli, port, commandAndReply[0]);
      assertThat(ExternalCommand.shell(line).run().output()).as(line).isEqualTo(commandAndReply[1]);
    }
    return exchanges.size() - 1;
  }
}
