package dev.rediscover.tools.cli;

import dev.rediscover.tools.options.Arguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/// A program of the instructor or the author, which is built on the reference solutions.
///
/// @param command the subcommand that stands for it
/// @param module its module, as `-pl` takes it
@NullMarked
record ReferenceProgram(Context context, CommandLine command, String module) {
  /// Most of the work is done in other processes.
  private static final List<String> QUICK_START =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  /// The build of the reference solutions.
  ///
  /// @throws UsageError in a handout, or if the learner's layers replace the reference
  Build build() {
    String name = command.getCommandSpec().qualifiedName().split(" ", 2)[1];
    context.requireFullCourse(name);
    if (!LayerOptions.flags(context.options()).isEmpty()) {
      throw new UsageError(
          name + " needs the reference solutions: remove the layers from .mvn/maven.config.");
    }
    return new Build(context.catalog(), context.options());
  }

  Path folder() {
    return context.catalog().root().resolve(module);
  }

  /// Builds the module, and returns the command line that passes the subcommand's arguments on.
  ///
  /// @param main any flags of the JVM, and the main class
  ProcessBuilder java(List<String> main) {
    List<String> typed = command.getParseResult().originalArgs();
    return java(main, typed.subList(typed.indexOf(command.getCommandName()) + 1, typed.size()));
  }

  /// The same with other arguments.
  ProcessBuilder java(List<String> main, List<String> arguments) {
    BuildRecord record = build().record(folder(), false);
    var classPath = new ArrayList<>(List.of(folder().resolve("target/classes")));
    classPath.addAll(record.runtimeLibraries());
    Map<String, String> properties = context.options();
    properties.putIfAbsent(Arguments.COHORT, record.cohort());
    properties.put("course.root", context.catalog().root().toString());
    var words = new ArrayList<>(QUICK_START);
    words.addAll(main);
    words.addAll(arguments);
    return Programs.java(classPath, properties, words);
  }
}
