package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.net.LocalClient;
import dev.rediscover.tools.serve.LearnerClasses;
import dev.rediscover.tools.serve.MemberId;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class LearnerClassesTest {
  private static final String FIND = "public int find\\(Slice key\\) \\{";

  @TempDir Path root;

  @BeforeEach
  void collectFaults() {
    System.setProperty("course.faults", root.resolve("faults").toString());
  }

  @AfterEach
  void stopCollecting() {
    System.clearProperty("course.faults");
  }

  /// Every exercise is the learner's in one case, and the reference's in the other.
  @ParameterizedTest
  @ValueSource(strings = {".*[13579]", ".*[02468]"})
  void halfOfTheCourse_givesValidClassesWithoutPlaceholders(String solved) throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), id -> id.matches(solved));
    LearnerClasses mine = copy.build();

    assertThat(mine.classes().type("dev/rediscover/consensus/RedisStateMachine")).isPresent();
    try (URLClassLoader loader = copy.loader(mine)) {
      for (ClassModel type : mine.classes().all()) {
        String name = type.thisClass().asInternalName().replace('/', '.');
        if (!name.matches(".*\\.(hunt|prediction)\\..*")) {
          assertThat(constants(type)).noneMatch(text -> text.matches("exercise \\d.*: .*"));
          assertThat(createdByTheReference(type)).noneMatch(other -> other.matches(".*\\$\\d.*"));
          // Initialization runs the verifier.
          Class.forName(name, true, loader);
        }
      }
    }
    assertThat(ask(copy, "SET k 1 EX 100", "INCR k", "EXPIRE k 200 GT", "TTL k"))
        .containsExactly("+OK", ":2", ":1", ":200");
  }

  /// The reference's methods have no line numbers. They cannot bring an anonymous class along.
  private static List<String> createdByTheReference(ClassModel type) {
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .filter(code -> code.findAttribute(Attributes.lineNumberTable()).isEmpty())
        .flatMap(code -> code.elementStream())
        .filter(NewObjectInstruction.class::isInstance)
        .map(created -> ((NewObjectInstruction) created).className().asInternalName())
        .toList();
  }

  private static List<String> constants(ClassModel type) {
    return type.methods().stream()
        .flatMap(method -> method.code().stream())
        .flatMap(code -> code.elementStream())
        .filter(ConstantInstruction.class::isInstance)
        .map(constant -> ((ConstantInstruction) constant).constantValue().toString())
        .toList();
  }

  @Test
  void exerciseThatSharesItsClass_runsUntilItFailsItsTests() throws Exception {
    var copy = new LearnerCopy(root, 1, Set.of("1.0", "1.1")::contains);
    copy.edit("store/Dict", FIND, "$0 if (key.length() == 3) { return NONE; }");
    assertThat(ask(copy, "MSET a 1 b 1 c 1 d 1 e 1 f 1 bug 1", "EXISTS a b c d e f bug"))
        .endsWith(":6");
    assertThat(copy.build().banner())
        .contains(
            "store                1.1              1.2 1.3 1.4      always",
            "This server does not use your 1.0.",
            "Yours, but not tested since the last edit: 1.1.");

    String code = ExerciseSources.of(copy.lastWeek()).fingerprint("1.1", "");
    new Progress(Map.of("1.1", new Progress.Result(false, 0, code))).write(copy.lastWeek());
    assertThat(ask(copy, "SET bug 1", "EXISTS bug")).endsWith(":1");
    assertThat(copy.build().banner())
        .contains(
            "store                -                1.1 1.2 1.3 1.4  always",
            "Yours failed its tests, so the reference runs: 1.1.");
  }

  @Test
  void halfWrittenExercise_runsTheReferenceInAllItsMethods() throws Exception {
    var copy = new LearnerCopy(root, 1, "1.4"::equals);
    copy.edit("store/Dict", "(?s)(" + FIND + ").*?\"\\);", "$1 return NONE;");
    assertThat(ask(copy, "SET k 1", "EXISTS k")).endsWith(":1");
  }

  @ParameterizedTest
  @CsvSource({"buckets[-1], ArrayIndexOutOfBoundsException", "find(key), StackOverflowError"})
  void exception_namesTheInnermostMethodAndItsExercise(String bug, String type) throws Exception {
    var copy = new LearnerCopy(root, 1, _ -> true);
    copy.edit("store/Dict", FIND, "$0 if (key.length() == 3) { return " + bug + "; }");
    assertThat(ask(copy, "SET k text", "INCR k").getLast()).startsWith("-ERR");
    assertThat(root.resolve("faults")).doesNotExist();

    assertThatThrownBy(() -> ask(copy, "GET bug")).hasStackTraceContaining(type);
    assertThat(root.resolve("faults"))
        .content()
        .containsOnlyOnce("Your ")
        .contains("Your Dict.find (exercise 1.1) threw java.lang." + type, "(Dict.java:");
  }

  @ParameterizedTest
  @CsvSource({
    "store/Dict, \\btableOf\\b, arrayOf, 'or finish exercise 1.2'",
    "store/Dict, return buckets;, return buckets, 'week01-cache does not compile: Dict.java'",
    "net/LineReader, \\bsearched\\b, scanned, 'uses LineReader.searched'"
  })
  void codeThatCannotRun_isRefusedWithItsName(
      String type, String regex, String replacement, String message) throws IOException {
    var copy = new LearnerCopy(root, 1, "1.1"::equals);
    copy.edit(type, regex, replacement);
    assertThatThrownBy(copy::build).isInstanceOf(ServerError.class).hasMessageContaining(message);
  }

  @Test
  void methodWithAWiderParameter_runs() throws Exception {
    var copy = new LearnerCopy(root, 2, _ -> true);
    copy.edit(
        "expiry/Lifetime",
        "persist\\(Keyspace keyspace, Slice key\\) \\{",
        "persist(Keyspace keyspace, Object name) { var key = (Slice) name;");

    String type = "(Ldev/rediscover/store/Keyspace;Ldev/rediscover/bytes/Slice;)Z";
    assertThat(
            copy.build()
                .classes()
                .method(new MemberId("dev/rediscover/expiry/Lifetime", "persist", type)))
        .isPresent();
    assertThat(ask(copy, "SET k 1 EX 100", "PERSIST k")).endsWith(":1");
  }

  @Test
  void ownVersionOfAGivenMethod_runs() throws Exception {
    var copy = new LearnerCopy(root, 1, "1.4"::equals);
    String peek = "public int peek(Slice key) { return NONE; } $0";
    copy.edit("store/Keyspace", "public Keyspace\\(", peek);
    assertThat(ask(copy, "SET k 1", "EXISTS k")).endsWith(":0");
  }

  @Test
  void compileErrorInAWeekWithoutFinishedExercises_isIgnored() throws Exception {
    var copy = new LearnerCopy(root, 2, "1.1"::equals);
    copy.edit("expiry/Deadlines", "class Deadlines", "class");
    assertThat(ask(copy, "SET k 1 EX 100", "TTL k")).endsWith(":100");
  }

  private static List<String> ask(LearnerCopy copy, String... commands) throws Exception {
    try (URLClassLoader loader = copy.loader(copy.build())) {
      Class<?> type = loader.loadClass(LocalClient.class.getName());
      Object client = type.getConstructor().newInstance();
      var replies = new ArrayList<String>();
      for (String command : commands) {
        replies.add((String) type.getMethod("ask", String.class).invoke(client, command));
      }
      return replies;
    }
  }
}
