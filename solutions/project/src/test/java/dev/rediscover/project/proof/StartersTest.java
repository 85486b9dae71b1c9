package dev.rediscover.project.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.project.ServerBuild;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.lessons.project.ServerStarters;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.proof.SourceTree.Instruction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Each starter in another language is "not started" in p1.1, and passes once its two TODOs are
/// filled in. Its adapter implements every line of weeks 7 and 8.
class StartersTest {
  /// The code that replaces each TODO and the placeholder below it.
  private record Solution(String file, String listen, String reply) {}

  private static final Map<String, Solution> SOLUTIONS =
      Map.of(
          "python",
          new Solution(
              "main.py",
              """
              listener = socket.create_server((host, port))
                  while True:
                      serve(listener.accept()[0])\
              """,
              "client.sendall(b'+PONG\\r\\n')"),
          "go",
          new Solution(
              "main.go",
              """
              listener, err := net.Listen("tcp", address)
              for err == nil {
                var client net.Conn
                if client, err = listener.Accept(); err == nil { serve(client) }
              }
              fmt.Println(err)\
              """,
              "client.Write([]byte(\"+PONG\\r\\n\"))"),
          "rust",
          new Solution(
              "src/main.rs",
              "for client in TcpListener::bind(address)?.incoming() { serve(&client?).ok(); }",
              "client.write_all(b\"+PONG\\r\\n\")?;"),
          "node",
          new Solution(
              "main.mjs",
              "net.createServer(serve).listen(port, host);",
              "client.write('+PONG\\r\\n');"));

  static List<String> languages() {
    return ServerStarters.languages(ServerCommand.repository());
  }

  @ParameterizedTest
  @MethodSource("languages")
  @Timeout(600)
  void starter_passesTheFirstStage_onceItsTodosAreFilledIn(String language, @TempDir Path temporary)
      throws Exception {
    Path folder = temporary.resolve("my server");
    ServerStarters.create(ServerCommand.repository(), language, folder);
    Solution solution = SOLUTIONS.get(language);
    Path source = folder.resolve(solution.file());
    List<Checks.Check> checks = Proofs.checks("p1.1 ");

    ServerCommand untouched = build(folder);
    Process raft = startRaft(untouched);
    raft.getOutputStream().close();
    assertThat(raft.getInputStream()).as("a greeting before week 7 is begun").isEmpty();
    assertThat(raft.getErrorStream()).asString(UTF_8).contains("To begin week 7");
    try (StageRun run = Checks.newRun(untouched, Checks.LIMIT)) {
      assertThatThrownBy(() -> checks.getFirst().run(run))
          .satisfies(
              thrown -> assertThat(NotDone.in(thrown).map(NotDone::exercise)).hasValue("p1.1"));
    }

    replace(source, "(#|//) TODO: Listen.*\\R.*does not listen yet.*", solution.listen());
    replace(source, "(#|//) TODO: Reply.*", solution.reply());
    assertThat(source).content().doesNotContain("TODO");
    Checks.expectPass(build(folder), checks);

    Files.writeString(source, Files.readString(source) + "\n)\n");
    assertThatThrownBy(() -> build(folder))
        .isExactlyInstanceOf(ServerError.class)
        .hasMessageContainingAll("failed with status", source.getFileName().toString());
  }

  @ParameterizedTest
  @MethodSource("languages")
  @Timeout(600)
  void adapter_readsAndWritesEveryLine(String language, @TempDir Path folder) throws Exception {
    ServerStarters.create(ServerCommand.repository(), language, folder);
    makeEcho(language, folder);
    String conversation =
        Files.readString(SourceTree.module().resolve("proof/adapters/conversation.txt"));
    String longWord = "c3".repeat(500_000);
    Process program = startRaft(build(folder));
    try {
      for (String line : conversation.lines().toList()) {
        String text = line.substring(2);
        if (line.startsWith(">")) {
          program.outputWriter(UTF_8).append(text.replace("LONG", longWord) + "\n").flush();
        } else if (line.startsWith("<")) {
          String answer = String.valueOf(program.inputReader(UTF_8).readLine());
          assertThat(answer.strip().replace(longWord, "LONG")).isEqualTo(text);
        }
      }
      program.getOutputStream().close();
      assertThat(program.waitFor()).as("the exit status at the end of the input").isZero();
    } finally {
      program.destroyForcibly();
    }
  }

  private static void makeEcho(String language, Path folder) throws IOException {
    var latest = new HashMap<String, String>();
    for (List<Instruction> edits : SourceTree.readEntries("adapters/echo.txt", "language")) {
      for (Instruction edit : edits) {
        latest.put(edit.name(), edit.value());
        if (edit.name().equals("put") && language.equals(latest.get("language"))) {
          replace(folder.resolve(latest.get("file")), latest.get("find"), edit.value());
        }
      }
    }
  }

  private static Process startRaft(ServerCommand server) throws IOException {
    var argv = new ArrayList<>(server.argv());
    argv.addAll(List.of("--raft-sim", "yes"));
    return new ProcessBuilder(argv).directory(server.directory().toFile()).start();
  }

  private static void replace(Path file, String regex, String code) throws IOException {
    Files.writeString(
        file, Files.readString(file).replaceFirst(regex, Matcher.quoteReplacement(code)));
  }

  /// A missing toolchain skips the test, except in CI.
  private static ServerCommand build(Path folder) {
    ServerConfig config = ServerConfig.read(folder);
    try {
      ServerBuild.run(config);
    } catch (ServerError.MissingProgram e) {
      assumeTrue("true".equals(System.getenv("CI")), e.getMessage());
      throw e;
    }
    return new ServerCommand(config.argv(), folder, "");
  }
}
