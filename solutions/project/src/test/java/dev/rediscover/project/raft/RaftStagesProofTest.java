package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Told;
import dev.rediscover.project.raft.roles.RoleBasedRaft;
import dev.rediscover.simulator.Simulation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.ReflectionSupport;

/// Tests the stages of week 7: they accept other designs and reject each wrong solution.
class RaftStagesProofTest {
  private static final List<Class<? extends RaftStageSupport>> STAGES =
      List.of(
          RaftElectionStageTest.class,
          RaftReplicationStageTest.class,
          RaftCommitmentStageTest.class,
          RaftPersistenceStageTest.class,
          RaftCompactionStageTest.class);

  /// Edited designs run every example, but fewer seeds than a learner's solution.
  private static final int SEEDS_PER_DESIGN = Integer.getInteger("seeds", 20);

  private static List<RaftEdit> edits;

  @BeforeAll
  @Timeout(120)
  static void compileEdits() throws Exception {
    edits = new ArrayList<>(RaftEdit.compile(_ -> true));
    edits.addAll(RaftEdit.compileTwin(String::isEmpty));
  }

  @TestFactory
  Stream<DynamicTest> secondImplementation_passesEveryCheck() {
    return checks().map(check -> dynamicTest(name(check), () -> run(check, RoleBasedRaft::new)));
  }

  @TestFactory
  Stream<DynamicTest> validDesigns_passTheirStages() {
    return edits.stream()
        .filter(edit -> !edit.get("design").isEmpty())
        .map(edit -> dynamicTest(edit.get("design"), () -> passes(edit)));
  }

  @TestFactory
  Stream<DynamicTest> wrongSolutions_failTheNamedCheck() {
    return edits.stream()
        .filter(edit -> !edit.get("mistake").isEmpty())
        .map(edit -> dynamicTest(edit.get("mistake"), () -> fails(edit)));
  }

  @Test
  void everyStage_hasAtLeastThreeWrongSolutions() {
    for (Class<?> stage : STAGES) {
      assertThat(edits)
          .as(stage.getSimpleName())
          .filteredOn(edit -> edit.get("killed by").startsWith(stage.getSimpleName() + "#"))
          .hasSizeGreaterThanOrEqualTo(3);
    }
  }

  private static void passes(RaftEdit edit) {
    List<String> ids = STAGES.stream().map(s -> s.getAnnotation(Exercise.class).value()).toList();
    assertThat(ids).contains(edit.get("passes"));
    for (var type : STAGES.subList(0, ids.indexOf(edit.get("passes")) + 1)) {
      checks(type)
          .filter(check -> !check.getName().startsWith("simulation_"))
          .forEach(check -> run(check, edit.factory()));
      RaftStageSupport stage = ReflectionSupport.newInstance(type);
      stage.use(edit.factory());
      Simulation.of(stage::scenario).seeds(1, SEEDS_PER_DESIGN).run();
    }
  }

  private static void fails(RaftEdit edit) {
    Method check = check(edit.get("killed by"));
    Throwable failure = catchThrowable(() -> run(check, edit.factory()));
    assertThat(failure).as("the failure of " + name(check)).isNotNull();
    String text = failure instanceof Told ? failure.getMessage() : "throws " + failure;
    assertThat(text.replaceAll("\\s+", " ")).contains(edit.get("says"));
  }

  /// The check named `Class#method`.
  static Method check(String name) {
    return checks().filter(each -> name(each).equals(name)).findFirst().orElseThrow();
  }

  static Stream<Method> checks() {
    return STAGES.stream().flatMap(RaftStagesProofTest::checks);
  }

  private static Stream<Method> checks(Class<?> stage) {
    return Stream.of(stage.getDeclaredMethods()).filter(m -> m.isAnnotationPresent(Test.class));
  }

  private static String name(Method check) {
    return check.getDeclaringClass().getSimpleName() + "#" + check.getName();
  }

  static void run(Method check, Function<RaftEnvironment, ConsensusModule> factory) {
    var stage = (RaftStageSupport) ReflectionSupport.newInstance(check.getDeclaringClass());
    stage.use(factory);
    ReflectionSupport.invokeMethod(check, stage);
  }
}
