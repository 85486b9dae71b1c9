package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rediscover.lessons.Told;
import dev.rediscover.project.raft.program.LineModule;
import dev.rediscover.simulator.BrokenInvariant;
import dev.rediscover.simulator.Report;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.raft.RaftStage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/// The stages of week 7 judge the Raft in `python/` exactly as they judge the same design in Java.
class PythonRaftTest {
  /// `-Dseeds=200` runs as many as a learner's solution gets.
  private static final int SEEDS = Integer.getInteger("seeds", 20);

  /// The Python form of a mistake in `proof/raft/twin/edits.txt`.
  private record Mistake(String name, String find, String put) {}

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake("uses a fixed election timeout", "self.env.random % spread", "50"),
          new Mistake("votes for every candidate", "self.voted_for in (NO_VOTE, sender) and ", ""),
          new Mistake(
              "sends the term of its last entry as prevLogTerm",
              "self.log.term_at(prev), self.commit_index",
              "self.log.last_term() if prev else 0, self.commit_index"),
          new Mistake("has no election restriction", " and self._is_up_to_date(request)", ""),
          new Mistake(
              "commits an entry of an earlier term by counting",
              " and self.log.term_at(on_majority) == self.current_term",
              ""),
          new Mistake(
              "empties the saved log before it rewrites it",
              "self._env.save_entries(first_index, replacement)",
              "first = self.snapshot.last_index + 1; self._env.save_entries(first, []);"
                  + " self._env.save_entries(first, self._entries)"),
          new Mistake(
              "labels a snapshot with the current term",
              "Snapshot(index, self.log.term_at(index), data)",
              "Snapshot(index, self.current_term, data)"));

  @AutoClose private static RaftProgram reference;
  private static List<RaftEdit> edits;

  @BeforeAll
  @Timeout(120)
  static void compileEdits() throws Exception {
    reference = PythonPrograms.inFolder(PythonPrograms.REFERENCE);
    edits = RaftEdit.compileTwin(_ -> true);
  }

  @TestFactory
  Stream<DynamicTest> reference_passesEveryExample() {
    return RaftStagesProofTest.checks()
        .filter(check -> !check.getName().startsWith("simulation_"))
        .map(check ->
            dynamicTest(check.getName(), () -> RaftStagesProofTest.run(check, reference::newNode)));
  }

  /// A report's hash covers every event and message of every run.
  @TestFactory
  Stream<DynamicTest> reference_passesEverySimulationWithTheSameEventsAsInJava() {
    return Stream.of(RaftStage.values())
        .map(stage ->
            dynamicTest(
                stage.name(),
                () ->
                    assertThat(simulate(stage, reference::newNode).hash())
                        .isEqualTo(simulate(stage, drawingAsPython(edit("").factory())).hash())));
  }

  @TestFactory
  Stream<DynamicTest> mistakes_giveTheSameScreenAndDiagramAsInJava(@TempDir Path folder) {
    return MISTAKES.stream().map(each -> dynamicTest(each.name(), () -> compare(each, folder)));
  }

  private static Report simulate(
      RaftStage stage, Function<RaftEnvironment, ConsensusModule> factory) {
    return Simulation.of(() -> RaftStageSupport.scenario(factory, stage)).seeds(1, SEEDS).run();
  }

  /// The Java form of a mistake, or the correct Raft for an empty name.
  private static RaftEdit edit(String mistake) {
    return edits.stream().filter(e -> e.get("mistake").equals(mistake)).findAny().orElseThrow();
  }

  private static void compare(Mistake mistake, Path folder) throws IOException {
    RaftEdit edit = edit(mistake.name());
    Method check = RaftStagesProofTest.check(edit.get("killed by"));
    String inJava = failure(check, drawingAsPython(edit.factory()));
    assertThat(inJava.replaceAll("\\s+", " ")).contains(edit.get("says"));
    try (RaftProgram program = PythonPrograms.edited(folder, mistake.find(), mistake.put())) {
      assertThat(failure(check, program::newNode)).isEqualTo(inJava);
    }
  }

  private static String failure(Method check, Function<RaftEnvironment, ConsensusModule> factory)
      throws IOException {
    Throwable failure = catchThrowable(() -> RaftStagesProofTest.run(check, factory));
    assertThat(failure).isInstanceOf(Told.class);
    if (failure instanceof BrokenInvariant run) {
      // Another test JVM may draw the same scenario and seed, and must not replace this page.
      assertThat(run.page().getFileName().toString()).matches("jvm\\d+-.*");
      return run.getMessage() + run.steps() + Files.readString(run.page());
    }
    return failure.getMessage();
  }

  /// Gives a Java node the election timeouts that the Python node derives from the RANDOM field.
  private static Function<RaftEnvironment, ConsensusModule> drawingAsPython(
      Function<RaftEnvironment, ConsensusModule> factory) {
    return env -> {
      var random = new RandomField();
      random.value = LineModule.draw(env);
      Object wrapped =
          Proxy.newProxyInstance(
              RaftEnvironment.class.getClassLoader(),
              new Class<?>[] {RaftEnvironment.class},
              (_, method, arguments) ->
                  method.getName().equals("random")
                      ? random
                      : ReflectionSupport.invokeMethod(method, env, arguments));
      ConsensusModule node = factory.apply((RaftEnvironment) wrapped);
      return (now, input) -> {
        random.value = LineModule.draw(env);
        node.step(now, input);
      };
    };
  }

  private static final class RandomField implements RandomGenerator {
    private int value;

    @Override
    public long nextLong() {
      return value;
    }

    @Override
    public long nextLong(long origin, long bound) {
      return origin + value % (bound - origin);
    }
  }
}
