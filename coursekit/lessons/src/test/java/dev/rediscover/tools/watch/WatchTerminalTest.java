package dev.rediscover.tools.watch;

import static dev.rediscover.lessons.io.FileBytes.write;
import static dev.rediscover.tools.watch.PseudoTerminal.PROMPT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.ProjectTrack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs watch mode on a toy project under a pseudo-terminal. The stage starts its server with the
/// project's own `ProcessTree`, and so in a process group that the terminal's signals do not reach.
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class WatchTerminalTest {
  private static final String CTRL_C = "\3";
  private static final String CTRL_D = "\4";
  private static final String CTRL_Z = "\32";
  private static final String HARNESS = "src/test/java/dev/rediscover/project/harness/";
  private static final String STAGE =
      """
      package dev.rediscover.project.harness;

      @dev.rediscover.lessons.Exercise("p1.1")
      class ToyTest {
        @org.junit.jupiter.api.Test
        @org.junit.jupiter.api.Timeout(600)
        void serves() throws Exception {
          System.out.println("screen " + System.getProperty("rediscover.screen"));
          if (System.getenv("PHASE").equals("TESTING")) {
            var server = java.util.List.of("sh", "-c", "echo serving >/dev/tty; exec sleep 600");
            new ProcessTree(server, java.nio.file.Path.of("."));
            while (true) {
              System.out.println("debug");
            }
          }
        }
      }

      class ServerCommand {
        static final boolean IS_WINDOWS = false;

        static boolean isInstalled(String program) {
          return true;
        }
      }
      """;

  /// Watch mode stays in each phase until it is interrupted.
  enum Phase {
    IDLE("q quit"),
    BUILDING("building"),
    TESTING("serving");

    final String sign;

    Phase(String sign) {
      this.sign = sign;
    }
  }

  @TempDir static Path root;

  @AutoClose private PseudoTerminal terminal;
  private String settings;

  @BeforeAll
  static void writeProject() throws IOException {
    Path module = root.resolve(ProjectTrack.MODULE);
    write(module.resolve("week1/p1.1-toy.md"), "# p1.1 Toy\n\nTest: `./course test p1.1`\n");
    write(module.resolve(HARNESS + "ToyTest.java"), STAGE);
    for (String name : List.of("ProcessTree", "ProcessOutput", "OutputExcerpt")) {
      String file = HARNESS + name + ".java";
      Files.copy(Path.of("../..", ProjectTrack.MODULE, file), module.resolve(file));
    }
    write(module.resolve("servers/selected.txt"), "toy");
    write(module.resolve("servers/toy/course.conf"), "build = sh build.sh\nrun = sh");
    write(
        module.resolve("servers/toy/build.sh"),
        "[ $PHASE != BUILDING ] || sh -c 'echo building >/dev/tty; exec sleep 600' | cat");
  }

  /// Prints the size that `./course test` finds.
  static final class Measure {
    private Measure() {}

    public static void main(String[] args) {
      System.out.println(TerminalSize.read().asProperty());
    }
  }

  private void start(Phase phase) throws IOException {
    open(phase);
    terminal.watch(ProjectTrack.MODULE, "p1.1");
    await(phase);
  }

  private void open(Phase phase) throws IOException {
    terminal = new PseudoTerminal(root, Map.of("PHASE", phase.name()));
    settings = terminal.run("stty -g");
  }

  /// Also checks that a key works without Enter in this phase.
  private void await(Phase phase) throws IOException {
    terminal.await(phase.sign);
    terminal.type("h");
    terminal.await("last hint");
  }

  @ParameterizedTest
  @EnumSource
  void ctrlC_exits(Phase phase) throws IOException {
    start(phase);
    press(CTRL_C, 130);
  }

  @ParameterizedTest
  @EnumSource
  void ctrlZ_suspends_fgResumes_andCtrlDExits(Phase phase) throws IOException {
    start(phase);
    press(CTRL_Z, 148);
    terminal.type("fg\n");
    await(phase);
    press(CTRL_D, 0);
  }

  @ParameterizedTest
  @EnumSource
  void sigterm_exits(Phase phase) throws IOException {
    start(phase);
    List<ProcessHandle> children = children();
    terminal.job().destroy();
    assertCleanPrompt(children, 143);
  }

  @Test
  void testRun_getsTheSizeOfTheTerminal() throws IOException {
    open(Phase.IDLE);
    String measure = "\"$JAVA\" $JVM '" + Measure.class.getName() + "'";
    assertThat(terminal.run("stty rows 0 cols 0; " + measure)).contains("80x24");
    assertThat(terminal.run("stty rows 50 cols 100; " + measure)).contains("100x50");
    terminal.watch(ProjectTrack.MODULE, "p1.1");
    assertThat(terminal.await("q quit")).as("without the row of keys").contains("screen 100x49");
  }

  @Test
  void jobThatWasSuspendedTwice_canBeKilled() throws IOException {
    start(Phase.BUILDING);
    ProcessHandle job = terminal.job();
    press(CTRL_Z, 148);
    terminal.type("fg\n");
    await(Phase.BUILDING);
    press(CTRL_Z, 148);
    terminal.run("kill -TERM -" + job.pid() + "; kill -CONT -" + job.pid());
    awaitEnd(job);
  }

  private List<ProcessHandle> children() {
    List<ProcessHandle> children = terminal.job().descendants().toList();
    assertThat(children).isNotEmpty();
    return children;
  }

  private void press(String key, int status) throws IOException {
    List<ProcessHandle> children = children();
    terminal.type(key);
    assertCleanPrompt(children, status);
  }

  private void assertCleanPrompt(List<ProcessHandle> children, int status) throws IOException {
    assertThat(terminal.await(PROMPT)).doesNotContain("Exception", "\tat ");
    assertThat(terminal.run("echo status=$?")).contains("status=" + status);
    assertThat(terminal.run("stty -g")).isEqualTo(settings);
    children.forEach(WatchTerminalTest::awaitEnd);
  }

  /// A zombie has ended, but `onExit` would wait until it is reaped.
  static void awaitEnd(ProcessHandle process) {
    while (process.isAlive() && process.info().command().isPresent()) {
      assertThat(Thread.interrupted()).as("%s is still running", process.info()).isFalse();
    }
  }
}
