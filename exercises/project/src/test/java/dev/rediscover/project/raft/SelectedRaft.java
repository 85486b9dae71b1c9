package dev.rediscover.project.raft;

import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.limits.TimeLimits;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.raft.program.ProgramFault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/// The Raft that a stage tests: the selected server's program, or else the class [Raft]. The
/// program runs from the stage's first check to its last.
final class SelectedRaft
    implements BeforeEachCallback, TestExecutionExceptionHandler, AfterAllCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(SelectedRaft.class);
  private static final String SKIP = "skip";

  private RaftProgram program;

  ConsensusModule newNode(RaftEnvironment env) {
    return program == null ? new Raft(env) : program.newNode(env);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (!ServerCommand.isRaftExternal()) {
      return;
    }
    // Every wait has its own limit, and the total depends on the language, so this is a backstop.
    TimeLimits.setDefault(context, Duration.ofMinutes(10));
    if (program == null) {
      var limit = Duration.ofSeconds(Math.clamp(Long.getLong("timeout", 10), 1, 3600));
      program = new RaftProgram(ServerCommand.selected(List.of()), limit, limit.multipliedBy(6));
    }
    ExtensionContext.Store store = context.getRoot().getStore(NAMESPACE);
    if (store.get(SKIP) instanceof TestAbortedException skip) {
      throw skip;
    }
    try {
      program.start();
    } catch (ProgramFault fault) {
      if (isRequested() || !(fault instanceof TimingFault.NoGreeting)) {
        throw (ProgramFailure) program.explain(fault);
      }
      // A server needs no week 7 to pass week 8, so a run of several weeks continues without it.
      var skip = new TestAbortedException("week 7 is left out because " + fault.getMessage());
      store.put(SKIP, skip);
      throw skip;
    }
  }

  /// Whether the command line names week 7, or one of its stages or test classes.
  private static boolean isRequested() {
    return TestSelection.current().weeks().contains(7)
        || Stream.of("stage", "exercise").anyMatch(name -> option(name).contains("p7."))
        || option("test").startsWith("Raft");
  }

  private static String option(String name) {
    return System.getProperty(name, "");
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw program == null ? failure : program.explain(failure);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (program != null) {
      program.close();
    }
    program = null;
  }
}
