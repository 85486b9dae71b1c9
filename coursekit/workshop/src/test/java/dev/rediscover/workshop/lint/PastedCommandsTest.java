package dev.rediscover.workshop.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every command in a page, a handout template or a message can be pasted into a shell.
class PastedCommandsTest {
  private static final String SKIPPED = "\\.(?!github$|mvn$).*|target|node_modules|kept|test";

  @ParameterizedTest
  @ValueSource(strings = {".md", ".md.txt"})
  void pages_haveNoFaults(String suffix) {
    assertThat(faultsIn(suffix, PastedCommands::inPage)).isEmpty();
  }

  @Test
  void messages_haveNoFaults() {
    assertThat(faultsIn(".java", PastedCommands::inMessages)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "./serve   # run the server",
        "# a comment",
        "redis-cli KEYS user:*",
        "pip install rediscover[test]",
        "curl http://localhost/a?b=c",
        "./course test <id>",
        "redis-cli FUNCTION LOAD \"#!lua name=a\nreturn\""
      })
  void commandThatZshMisreads_isAFaultOnEveryPage(String command) {
    assertThat(PastedCommands.inPage("In bash or zsh:\n" + block(command)))
        .singleElement()
        .asString()
        .startsWith("3: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A=b ./serve",
        "./serve \\",
        "java @flags",
        "java -Da.b=c",
        "redis-cli GET {a}b",
        "ls lib/*.jar"
      })
  void unixSyntax_needsANoticeBeforeIt(String command) {
    assertThat(PastedCommands.inPage(block(command) + "bash or zsh")).hasSize(1);
    assertThat(PastedCommands.inPage("In bash or zsh:\n" + block(command))).isEmpty();
  }

  @Test
  void proseAndTranscripts_areChecked_butNotRepliesOrQuotedText() {
    String page = "Run `git add *` or `git add \"*\"`.\n```\n$ ls # all\n# Server\n```\n";
    assertThat(PastedCommands.inPage("bash or zsh: " + page))
        .map(fault -> fault.charAt(0))
        .containsExactly('1', '3');
  }

  @Test
  void remarkAfterAPrintedCommand_isAFault() {
    String start = "println(\"Connect: ./course lab connect \" + port()";
    assertThat(PastedCommands.inMessages(start + " + \" (or not)\");")).hasSize(1);
    assertThat(PastedCommands.inMessages(start + ");")).isEmpty();
  }

  private static String block(String command) {
    return "```sh\n" + command + "\n```\n";
  }

  private static List<String> faultsIn(String suffix, Function<String, List<String>> check) {
    Path root = Repository.root();
    List<Path> files =
        Texts.find(
            root, each -> each.equals(root) || !each.toFile().getName().matches(SKIPPED), suffix);
    assertThat(files).isNotEmpty();
    return files.stream()
        .flatMap(file ->
            check.apply(Texts.read(file)).stream()
                .map(fault -> "\n" + root.relativize(file) + ":" + fault))
        .toList();
  }
}
