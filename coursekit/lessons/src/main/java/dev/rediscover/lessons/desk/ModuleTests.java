package dev.rediscover.lessons.desk;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The released name of the engine of `./course test`.
@NullMarked
public final class ModuleTests {
  private ModuleTests() {}

  public static boolean compile(Workspace workspace) {
    return dev.rediscover.lessons.runner.ModuleTests.compile(workspace.internal());
  }

  public static List<Path> classPath(Workspace workspace) {
    return workspace.internal().classPath();
  }

  public static boolean run(Workspace workspace) {
    return run(workspace, System.out::println);
  }

  public static boolean run(Workspace workspace, Consumer<String> out) {
    return dev.rediscover.lessons.runner.ModuleTests.run(workspace.internal(), out);
  }
}
