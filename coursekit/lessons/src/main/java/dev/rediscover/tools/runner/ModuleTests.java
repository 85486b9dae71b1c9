package dev.rediscover.tools.runner;

import dev.rediscover.tools.build.SelectionErrors;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.worker.Processes;
import dev.rediscover.tools.workspace.Workspace;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Compiles and tests a module without Maven: the engine of `./course test`.
@NullMarked
public final class ModuleTests {
  private ModuleTests() {}

  /// Compiles the learner's layers, then the module and its tests if they are the learner's.
  ///
  /// @return false after printing the first error
  public static boolean compile(Workspace workspace) {
    return compile(workspace, System.out::println);
  }

  private static boolean compile(Workspace workspace, Consumer<String> out) {
    List<String> error = new ModuleCompiler(workspace).compile();
    error.forEach(out);
    return error.isEmpty();
  }

  /// Compiles, then runs the tests that the properties select and prints their board.
  ///
  /// @return whether the run is green
  public static boolean run(Workspace workspace) {
    return run(workspace, System.out::println);
  }

  /// The same, with the output passed to `out`.
  public static boolean run(Workspace workspace, Consumer<String> out) {
    // SIGTERM reaches only this process.
    var stop = new Thread(BoardRun::stopAll);
    Runtime.getRuntime().addShutdownHook(stop);
    try {
      return compileAndRun(workspace, out);
    } finally {
      Processes.removeHookOrAwaitExit(stop);
    }
  }

  private static boolean compileAndRun(Workspace workspace, Consumer<String> out) {
    BoardRun.forgetBoard(workspace);
    if (!compile(workspace, out)) {
      return false;
    }
    List<String> error =
        SelectionErrors.of(workspace.root(), workspace.name(), workspace.properties());
    if (!error.isEmpty()) {
      error.forEach(out);
      return false;
    }
    try (var run = new BoardRun(workspace, false)) {
      boolean isGreen = run.run(Map.of(), out);
      run.archiveClasses();
      return isGreen;
    }
  }
}
