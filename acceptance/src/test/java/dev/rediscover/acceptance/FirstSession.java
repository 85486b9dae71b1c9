package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import org.junit.jupiter.api.condition.OS;

/// Follows the README and START-HERE.md, with every line of their `sh` blocks.
///
/// With `-Dacceptance.standalone`, `./serve` builds the server as it does for a learner. Otherwise
/// the server comes from the [ReleaseBuild], which is faster but needs a Unix shell.
final class FirstSession {
  private static final boolean IS_STANDALONE = Boolean.getBoolean("acceptance.standalone");
  private static final boolean IS_WINDOWS = OS.WINDOWS.isCurrentOs();
  private static final String BLOCK = "(?ms)^```sh\\n(.*?)^```$";
  private static final String PLACEHOLDER = "throw new UnsupportedOperationException\\(.*\\);";

  private final Path clone;
  private final Function<String, ExternalCommand> shell;
  private final Path store;
  private final Queue<String> commands;

  /// @param shell makes the command that enters a line into the learner's shell
  FirstSession(Path clone, Function<String, ExternalCommand> shell) throws IOException {
    this.clone = clone;
    this.shell = shell;
    store = clone.resolve("week01-cache/src/main/java/dev/rediscover/store/FirstStore.java");
    commands = commandsOf(clone.resolve("START-HERE.md"));
  }

  /// Puts the server's jars into a fresh clone, unless `./serve` is to build them.
  static void provideServer(Path clone) {
    if (!IS_STANDALONE) {
      ReleaseBuild.get().copyServerTo(clone);
    }
  }

  private static Queue<String> commandsOf(Path page) throws IOException {
    String blocks = String.join("", Matches.of(BLOCK, Files.readString(page)));
    return new ArrayDeque<>(blocks.lines().toList());
  }

  /// Ends with exercise 1.0 reset and exercise 1.1 solved.
  void follow() throws IOException {
    String starter = Files.readString(store);
    Queue<String> readme = commandsOf(clone.resolve("README.md"));

    assertThat(readme.remove()).as("the first command of both pages").isEqualTo(commands.peek());
    runTheFinishedServer();
    testTheReference(readme.remove());
    assertThat(readme).isEmpty();
    runTheFirstTests();
    solveTheFirstExercise(starter);
    talkToTheFirstServer();
    runYourOwnRedis();
    assertThat(commands).isEmpty();

    assertThat(type("./course reset 1.0").succeed()).contains("was reset to the starter");
    assertThat(store).hasContent(starter);
    CommandResult again = type("./course test 1.0").run();
    assertThat(again.output()).contains("not started").doesNotContain("Building");
  }

  private void runTheFinishedServer() {
    String flags = " --port 0 --dir '" + Scratch.directory("data") + "'";
    try (RunningCommand server = serve(commands.remove() + flags).start()) {
      String port = String.valueOf(server.awaitPort());
      assertThat(type(commands.remove().replace("6379", port)).succeed()).contains("+OK");
      assertThat(type(commands.remove().replace("6379", port)).succeed())
          .isEqualTo("$3\r\n414\r\n");
    }
  }

  /// The whole of `mvn verify` takes minutes and has its own CI stage, so this selects one class.
  private void testTheReference(String line) {
    type(line + " -pl solutions/week01-cache -Dtest=FirstStoreTest").succeed();
    assertThat(clone.resolve("solutions/week01-cache/target/surefire-reports"))
        .isDirectoryContaining("glob:**.FirstStoreTest.xml");
  }

  private void runTheFirstTests() {
    String board = Checkout.codeBlock("START-HERE.md", "not started");
    assertShows(type(commands.remove()).fail(), board);
    String week = type(commands.remove()).fail();
    board.lines().limit(2).forEach(line -> assertShows(week, line));
    assertThat(week).contains("1.7 ");
  }

  private void solveTheFirstExercise(String starter) throws IOException {
    try (RunningCommand watch = type(commands.remove()).interactive().start()) {
      watch.awaitOutput("Save a file");
      assertThat(watch.output()).contains("1.0-first-store.md", "FirstStore.java");
      Files.writeString(
          store,
          starter
              .replaceFirst(PLACEHOLDER, "values.put(key, value);")
              .replaceFirst(PLACEHOLDER, "return values.get(key);"));
      watch.awaitOutput("continue with 1.1");
      String done = Checkout.codeBlock("START-HERE.md", "Press n");
      done.lines().forEach(line -> assertShows(watch.output(), line));
      watch.type("q");
      watch.awaitExit().successfulOutput();
    }
  }

  private void talkToTheFirstServer() throws IOException {
    try (RunningCommand server = type(commands.remove()).start()) {
      String port = server.awaitOutput("connect (\\d+)\\s").group(1);
      ExternalCommand connect = type(commands.remove().replace("7000", port));
      try (RunningCommand client = connect.interactive().start()) {
        client.type("SET grape 414");
        client.type("GET grape");
        client.awaitOutput("OK\\s+414");
      }
    }
  }

  private void runYourOwnRedis() throws IOException {
    String dict = "week01-cache/src/main/java/dev/rediscover/store/Dict.java";
    Files.writeString(
        clone.resolve(dict),
        Files.readString(clone.resolve("solutions/" + dict))
            .replaceAll(
                "(?s)// (exercise 1\\.[23]) begin.*?// \\1 end",
                "throw new UnsupportedOperationException(\"$1: to do\");"));
    try (RunningCommand server = serve(commands.remove() + " --port 0").start()) {
      String set = "./course lab connect " + server.awaitPort() + " SET grape 414";
      assertThat(type(set).succeed()).contains("+OK");
      assertShows(server.output(), Checkout.codeBlock("START-HERE.md", "Your code"));
    }
  }

  private static void assertShows(String output, String excerpt) {
    assertThat(comparable(output)).contains(comparable(excerpt));
  }

  /// On Windows, line endings, path separators and the symbols that start a line may differ.
  private static String comparable(String text) {
    return IS_WINDOWS
        ? text.replace("\r", "").replace('\\', '/').replaceAll("(?m)^\\S{1,3} +", "")
        : text;
  }

  private ExternalCommand serve(String line) {
    return type(line).env("REDISCOVER_PREPARED", IS_STANDALONE ? "no" : "yes");
  }

  ExternalCommand type(String line) {
    return shell.apply(line).in(clone).env("LC_ALL", "C.UTF-8").within(Duration.ofMinutes(10));
  }
}
