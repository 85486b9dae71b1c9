package dev.rediscover.tools.watch;

import static dev.rediscover.lessons.io.FileBytes.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.workspace.ToyHandout;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The key `w` of watch mode, in a real terminal.
@Timeout(300)
class BlameTerminalTest {
  /// Wrong, and if the file `hang` exists, it announces itself and then waits.
  private static final String WRONG =
      ToyRepository.SOLVED.replace(
          "return new ArrayList<>(new TreeMap<>(counts).keySet());",
          """
          if (new java.io.File("hang").delete()) {
            try {
              new ProcessBuilder("sh", "-c", "echo hanging >/dev/tty; exec sleep 600")
                  .start().waitFor();
            } catch (Exception e) {
              throw new IllegalStateException(e);
            }
          }
          return List.of();
          """);

  private ToyRepository toy;
  @AutoClose private PseudoTerminal terminal;

  @BeforeEach
  void watchAFailure(@TempDir Path root) throws IOException {
    toy = new ToyRepository(root);
    ToyHandout.of(toy);
    write(toy.counter, WRONG);
    terminal = new PseudoTerminal(root, Map.of());
    terminal.watch("week01-toy", "1.2");
    assertThat(terminal.await("w which method")).doesNotContain("tried");
  }

  private void startASearchThatHangs() throws IOException {
    Files.createFile(toy.module.resolve("hang"));
    terminal.type("w");
    terminal.await("hanging");
  }

  @Test
  void key_namesTheMethod_andShowsTheKeysAgain() throws IOException {
    terminal.type("w");
    assertThat(terminal.await("w which method"))
        .contains("The check passes with the reference's Counter.words (Counter.java:");
  }

  @Test
  void exerciseThatIsNotStarted_doesNotOfferTheKey() throws IOException {
    terminal.await("q quit");
    write(toy.counter, ToyRepository.STARTER);
    assertThat(terminal.await("q quit")).contains("n next exercise").doesNotContain("which method");
  }

  @Test
  void save_endsTheSearchWithoutAVerdict() throws IOException {
    startASearchThatHangs();
    write(toy.counter, ToyRepository.SOLVED);
    assertThat(terminal.await("is done")).doesNotContain("tried", "named");
  }

  @Test
  void ctrlC_endsTheSearchAndItsProcesses_withoutAVerdict() throws IOException {
    startASearchThatHangs();
    List<ProcessHandle> children = terminal.job().descendants().toList();
    terminal.type("\3");
    assertThat(terminal.await(PseudoTerminal.PROMPT)).doesNotContain("tried", "check", "Exception");
    assertThat(terminal.run("echo status $?")).contains("status 130");
    children.forEach(WatchTerminalTest::awaitEnd);
  }
}
