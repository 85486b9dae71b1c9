package dev.rediscover.server.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.resp.ReplyReader;
import dev.rediscover.resp.RespValue;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Fails when `docs/commands.md` differs from the server's command table.
@Timeout(120)
final class CommandReferenceTest {
  private static final Path PAGE = Path.of("../docs/commands.md");

  @Test
  void page_matchesTheCommandTable(@TempDir Path folder) throws IOException {
    String expected;
    try (RunningServer standalone = RunningServer.started();
        RunningServer member =
            RunningServer.startedNow(
                RaftGroup.soleMember(RaftGroup.freePort(), "dir", folder.toString()))) {
      expected = CommandReference.render(commands(standalone), commands(member));
    }
    if (System.getProperty("regenerate") != null) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE)
        .as("docs/commands.md is stale. Regenerate it with: %s", CommandReference.REGENERATE)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(expected);
    assertHandlersAreLinked(expected);
  }

  private static void assertHandlersAreLinked(String page) {
    assertThat(Pattern.compile("]\\(([^)]+\\.java)\\)").matcher(page).results())
        .isNotEmpty()
        .allSatisfy(link -> assertThat(PAGE.resolveSibling(link.group(1))).isRegularFile());
    assertThat(page)
        .as("a wrapped handler links to its own class")
        .containsPattern("(?m)^\\| `SET .*/StringCommands\\.java")
        .containsPattern("(?m)^\\| `CONFIG SET .*/ConfigCommands\\.java")
        .containsPattern("(?m)^\\| `OBJECT REFCOUNT .*/ReferenceCount\\.java");
  }

  private static CommandReference.Commands commands(RunningServer server) {
    try (Wire wire = Wire.to(server.port())) {
      wire.ask("HELLO", "3");
      byte[] bytes = wire.ask("COMMAND", "DOCS").getBytes(StandardCharsets.ISO_8859_1);
      ReplyReader reader = new ReplyReader();
      reader.feed(bytes, 0, bytes.length);
      return new CommandReference.Commands(reader.next(), server.node().table);
    }
  }
}
