package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.tools.mock.DebugCase;
import dev.rediscover.tools.workspace.DeskError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Plays the debugging round's cases against real server processes.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DebugToolTest {
  static final List<DebugCase> CASES = DebugCase.read(ServerCommand.repository());

  private static final String INCR = "clears the deadline in INCR";

  @TempDir Path folder;

  private String run(String action, String mistake) throws Exception {
    var lines = new ArrayList<String>();
    try {
      new DebugTool(new DebugFolder(folder), WrongSolution.named(mistake), lines::add)
          .run(action, List.of());
    } catch (DeskError e) {
      throw new DeskError(String.join("\n", lines) + "\n" + e.getMessage());
    }
    return String.join("\n", lines);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private void editStringOps(String find, String put) throws IOException {
    Path file = new DebugFolder(folder).source("dev/rediscover/project/ops/StringOps.java");
    assertThat(Files.readString(file)).contains(find);
    Files.writeString(file, Files.readString(file).replace(find, put));
  }

  @ParameterizedTest
  @FieldSource("CASES")
  void case_failsItsCheck_andGivesNoAnswerAway(DebugCase bug) throws Exception {
    WrongSolution wrong = WrongSolution.named(bug.mistake());
    String check = wrong.caughtBy().substring(wrong.stage().length() + 1);
    run("create", bug.mistake());
    assertThat(files().stream().map(file -> file.toFile().lastModified()).distinct()).hasSize(1);

    assertThatThrownBy(() -> run("check", bug.mistake()))
        .isInstanceOf(DeskError.class)
        .message()
        .contains("  did  ", "\n  expected  ", "\n  got  ")
        .doesNotContain("  rule  ", check);
    assertThat(Files.readAllLines(folder.resolve("target/failure/transcript.txt")))
        .isNotEmpty()
        .allMatch(line -> line.matches("(?s)\\d+\\.\\d{4} .*"));
    for (Path file : files()) {
      assertThat(Files.readString(file)).doesNotContain(check, bug.mistake());
    }
    assertThat(run("answer", bug.mistake()).lines()).hasSizeBetween(2, 5);
  }

  @Test
  void round_isSolvedOnlyByAFixThatBreaksNothingElse() throws Exception {
    run("create", INCR);
    assertThatThrownBy(() -> run("facts", INCR))
        .hasMessageContaining("  rule      p2.5: INCR keeps");
    assertThatThrownBy(() -> run("next", INCR)).message().doesNotContain("INCR keeps");

    editStringOps("KeyRecord.NO_DEADLINE", "database.deadlineOf(key)");
    assertThatThrownBy(() -> run("next", INCR))
        .hasMessageContainingAll("does not compile", "StringOps.java:");

    editStringOps("deadlineOf(key)", "deadline(key)");
    editStringOps("Math.addExact(", "Long.sum(");
    assertThat(run("check", INCR)).contains("passes");
    assertThatThrownBy(() -> run("next", INCR)).hasMessageContaining("  rule      p1.4: ");

    editStringOps("Long.sum(", "Math.addExact(");
    assertThat(run("next", INCR)).contains("p1.1 to p2.5");
    assertThat(run("answer", INCR))
        .contains("StringOps.java", "- database.setString(", "KeyRecord.NO_DEADLINE");
  }
}
