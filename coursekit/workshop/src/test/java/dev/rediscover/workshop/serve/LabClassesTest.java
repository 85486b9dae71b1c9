package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.serve.LabClasses;
import dev.rediscover.tools.serve.LabMain;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.workspace.Workspace;
import dev.rediscover.workshop.handout.TestShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class LabClassesTest {
  private static final String SET_KEYS =
      """
      var keyspace = Keyspace.standalone();
      for (int i = 0; i < 100; i++) {
        keyspace.put(Slice.of("key" + i), Slice.of("1"));
      }
      IO.println("key7 is " + keyspace.incrBy(Slice.of("key7"), 1));
      """;
  private static final String PLACEHOLDER = "throw new UnsupportedOperationException";

  @TempDir Path root;

  @Test
  void exercisesThatAreNotStarted_comeFromTheReference() throws Exception {
    var copy = new LearnerCopy(root, 1, "1.1"::equals);
    copy.edit("store/Dict", "public int find\\(Slice key\\) \\{", "$0 IO.println(\"my find\");");

    assertThat(run(copy, SET_KEYS, 0))
        .startsWith("Your code: 1.1", "Reference: 1.2 1.3 1.4 (not started)")
        .contains("my find")
        .endsWith("key7 is 2");
  }

  @Test
  void startedExercise_runsUpToItsPlaceholder() throws Exception {
    var copy = new LearnerCopy(root, 1, _ -> false);
    copy.edit("store/Keyspace", PLACEHOLDER, "IO.println(\"begun\"); $0");

    assertThat(run(copy, SET_KEYS, 1))
        .contains("Your code: 1.4", "begun")
        .anyMatch(line -> line.startsWith("Not written yet: exercise 1.4: "))
        .noneMatch(line -> line.contains("Exception"));
  }

  @Test
  void earlierWeekOfTheLearner_isCompletedToo() throws Exception {
    assertThat(run(new LearnerCopy(root, 2, _ -> false), SET_KEYS, 0)).endsWith("key7 is 2");
  }

  @Test
  void labWithoutExercises_hasNoBanner_andOtherExceptionsKeepTheirTrace() throws Exception {
    var copy = new LearnerCopy(root, 1, _ -> false);

    assertThat(run(copy, "throw new IllegalStateException(\"bug\");", 1))
        .startsWith("Exception in thread \"main\" java.lang.IllegalStateException: bug")
        .anyMatch(line -> line.contains("at MyLab.main"));
  }

  /// Returns the banner and the output of a lab with these statements.
  private List<String> run(LearnerCopy copy, String body, int status) throws Exception {
    Files.writeString(
        copy.lastWeek().resolve("src/main/java/MyLab.java"),
        "import dev.rediscover.store.*; import dev.rediscover.bytes.Slice; void main() {"
            + body
            + "}");
    Workspace workspace = copy.compile();
    var lab = new LabClasses(workspace, copy.weeks(), "MyLab");
    var classPath = new ArrayList<>(workspace.classPath());
    classPath.addFirst(root.resolve("lab.jar"));
    lab.classes().writeJar(classPath.getFirst());

    var command = new ProcessBuilder(JavaCommand.PROGRAM, LabMain.class.getName(), "MyLab");
    command.environment().put("CLASSPATH", JavaCommand.join(classPath));

    var lines = new ArrayList<>(lab.banner());
    lines.addAll(TestShell.Result.of(command).expect(status).lines().toList());
    return lines;
  }
}
