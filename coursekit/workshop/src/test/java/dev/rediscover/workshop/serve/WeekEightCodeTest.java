package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.serve.BuiltWeeks;
import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.LabClasses;
import dev.rediscover.tools.serve.LearnerClasses;
import dev.rediscover.tools.workspace.Workspace;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Whose code runs in week 8. Exercises 8.3 to 8.5 extend the learner's store, and 8.6 has both a
/// class that the learner designs and one that the reference completes method by method.
@Timeout(600)
class WeekEightCodeTest {
  private static final String ROUNDS = "consensus/ReplyRounds";
  private static final String PLACEHOLDER = "throw new UnsupportedOperationException[^;]*;";
  private static final String PROBE =
      """
      package dev.rediscover.consensus;
      public class Probe implements java.util.function.LongSupplier {
        Object store() { return new StoreStateMachine(); }
        public long getAsLong() { return new ReplyRounds(null).releasedRound(); }
      }
      """;

  @TempDir Path root;

  @Test
  void referenceStandsIn_onlyWhereItCan() throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), "8.1"::equals);
    Path sources = copy.lastWeek().resolve("src/main/java/dev/rediscover/consensus");
    FileBytes.write(sources.resolve("Probe.java"), PROBE);
    Workspace workspace = copy.compile();

    assertThat(new LabClasses(workspace, copy.weeks(), "dev.rediscover.consensus.Probe").banner())
        .containsSequence(
            "Your code: 8.1",
            "Reference: 8.2 8.6 (not started)",
            "Missing: 8.3 8.4 8.5 (not started; the reference cannot extend your code)");
    assertThat(releasedRound(copy, builtServer(copy))).as("the reference's").isZero();

    copy.edit(ROUNDS, "public final class ReplyRounds \\{", "$0 private final long[] own;");
    copy.edit(
        ROUNDS, "(ReplyRounds\\(Raft raft\\) \\{)\\s*" + PLACEHOLDER, "$1 own = new long[] {7};");
    copy.edit(ROUNDS, "(long \\w+\\(\\) \\{)\\s*" + PLACEHOLDER, "$1 return own[0];");
    copy.edit(ROUNDS, "(boolean \\w+\\(.*\\{)\\s*" + PLACEHOLDER, "$1 return true;");
    copy.edit(ROUNDS, PLACEHOLDER, "");
    copy.compile();
    assertThat(releasedRound(copy, builtServer(copy))).as("./serve after step 1").isEqualTo(7);

    String adapter = "src/main/java/dev/rediscover/consensus/RedisStateMachine.java";
    FileBytes.write(
        copy.lastWeek().resolve(adapter),
        FileBytes.read(root.resolve("solutions/week07-raft").resolve(adapter)));
    ClassSet served = copy.build().classes();
    assertThat(releasedRound(copy, served)).as("./course serve").isEqualTo(7);
    assertThat(placeholders(builtServer(copy))).as("./serve needs whole weeks").contains("8.7");
    assertThat(placeholders(served)).as("./course serve").doesNotContain("6.7", "8.6", "8.7");
  }

  /// The exercises whose placeholders are among some classes.
  private static List<String> placeholders(ClassSet classes) {
    return classes.all().stream()
        .flatMap(type -> type.methods().stream())
        .flatMap(method -> method.code().stream())
        .flatMap(CodeModel::elementStream)
        .map(code -> code instanceof ConstantInstruction load ? "" + load.constantValue() : "")
        .filter(text -> text.startsWith("exercise "))
        .map(text -> text.split("[ :]")[1])
        .toList();
  }

  @Test
  void handoutWithoutTheReference_runsFailingCode_andWaitsForMissingCode() throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), "8.6"::equals);
    Path reference = root.resolve("solutions/week07-raft");
    CourseModule.files(reference.resolve("src/main"))
        .forEach((path, file) ->
            FileBytes.write(reference.resolve("outlines/" + path + ".txt"), FileBytes.read(file)));
    FileBytes.write(root.resolve(HandoutLayout.PROPERTIES), "week=8");
    String code = ExerciseSources.of(copy.lastWeek()).fingerprint("8.6", "");
    new Progress(Map.of("8.6", new Progress.Result(false, 0, code))).write(copy.lastWeek());

    LearnerClasses mine = copy.build();

    assertThat(mine.banner())
        .contains("Yours runs, although it failed its tests: 8.6.")
        .anyMatch(line -> line.matches("Raft +8\\.6 +- +with --raft"));
    mine.requireCodeFor(List.of("--raft", "3"));
    assertThatThrownBy(() -> mine.requireCodeFor(List.of("--raft", "3", "--raft-shards=3")))
        .hasMessageStartingWith("This server waits for your code of 8.9.");
  }

  private ClassSet builtServer(LearnerCopy copy) throws Exception {
    Path jar = Files.createTempFile(root, "mine", ".jar");
    ClassSet.read(copy.lastWeek().resolve("target/classes")).writeJar(jar);
    BuiltWeeks.complete(root, copy.lastWeek(), jar, _ -> {});
    return ClassSet.read(jar);
  }

  private static long releasedRound(LearnerCopy copy, ClassSet classes) throws Exception {
    try (URLClassLoader loader = copy.loader(classes)) {
      Class<?> probe = loader.loadClass("dev.rediscover.consensus.Probe");
      return ((LongSupplier) probe.getConstructor().newInstance()).getAsLong();
    }
  }
}
