package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The server decides by a command's flags and traits, never by its name.
class CommandNameComparisonTest {
  /// The name in a command's row, or as the client sent it.
  private static final String NAME = "(?:[cC]ommand(?:\\(\\))?\\.name\\(\\)|\\.word\\(0\\))";

  private static final Pattern COMPARISON =
      Pattern.compile(
          String.join(
              "|",
              NAME + "\\.(?:equals|startsWith|endsWith|contains|matches|length|at\\()",
              "(?:switch|contains|equals|equalsIgnoreCase)\\([\\w.()]*" + NAME,
              "(?:String|Slice|var)\\w+=[\\w.()]*" + NAME + ";",
              "\\bis\\((?:\\w+,)?0,\""));

  private static final Set<String> ALLOWED =
      Set.of(
          // Rules and lookups by name.
          "CommandRenames.java",
          "CommandTraits.java",
          "RowWriter.java",
          // These read raw arguments for which no row has been resolved.
          "CommandScanner.java",
          "HttpRequest.java",
          "LogFilesLoad.java",
          "PluginReplay.java",
          "ReplayLimits.java",
          "Secrets.java",
          "SpooledCommands.java",
          // These recognize entries of a Raft log or replication stream, whose format has the name.
          "BatchApplier.java",
          "Completeness.java",
          "Following.java",
          // Puts the name into an error message.
          "SortedSetAlgebraCommands.java");

  private static boolean comparesNames(String source) {
    return COMPARISON.matcher(source.replaceAll("//.*|\\s+", "")).find();
  }

  @Test
  void server_comparesNoCommandNames() throws IOException {
    Set<String> found = new TreeSet<>();
    for (Path file : Texts.walk(Repository.root().resolve("final/src/main/java"))) {
      if (file.toString().endsWith(".java") && comparesNames(Files.readString(file))) {
        found.add(file.getFileName().toString());
      }
    }
    assertThat(found)
        .as("files that compare command names: add a Trait to the command's row instead")
        .containsExactlyInAnyOrderElementsOf(ALLOWED);
  }

  @Test
  void theUsualComparisons_areRecognized() {
    assertThat(
            List.of(
                "call.command().name().equals(\"exec\")",
                "\"exec\".equals(command.name())",
                "switch (command.name()) {",
                "NAMES.contains(call.command().name())",
                "String name = call.command().name();",
                "words.word(0).equalsIgnoreCase(\"MULTI\")",
                "call.is(0, \"SET\")"))
        .allMatch(CommandNameComparisonTest::comparesNames);
    assertThat(comparesNames("throw RespError.wrongArity(call.command().name());")).isFalse();
  }
}
