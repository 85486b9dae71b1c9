package dev.rediscover.tools.cli;

import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.workspace.Workspace;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jmh.generators.BenchmarkProcessor;

/// Runs JMH's annotation processor, which the build leaves out because it would slow down every
/// compilation of the tests.
@NullMarked
final class Benchmarks {
  private Benchmarks() {}

  /// Generates the harness of a compiled benchmark, and returns its folder for the class path.
  static Path generate(Workspace workspace, String className) {
    Path folder = workspace.module().resolve("target/benchmarks").resolve(className);
    Unchecked.run(() -> Files.createDirectories(folder));
    List<String> options =
        List.of("-cp", JavaCommand.join(workspace.classPath()), "-d", folder.toString());
    var messages = new StringWriter();
    var task =
        ToolProvider.getSystemJavaCompiler()
            .getTask(messages, null, null, options, List.of(className), null);
    task.setProcessors(List.of(new BenchmarkProcessor()));
    if (!task.call()) {
      throw new UsageError("JMH cannot run " + className + ":", messages.toString().strip());
    }
    return folder;
  }
}
