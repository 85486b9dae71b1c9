package dev.rediscover.tools.cli;

import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// `--repeat`: runs the stages until one run fails.
@NullMarked
final class RepeatedRuns {
  private RepeatedRuns() {}

  /// Returns whether `test` passed every time.
  static boolean run(Workspace stages, int count, Predicate<Workspace> test, Consumer<String> out) {
    Workspace workspace = stages.with("rediscover.failures.prefix", unusedPrefix(stages.module()));
    for (int done = 0; done < count; done++) {
      String run = "Run " + (done + 1) + " of " + count;
      out.accept(run);
      if (!test.test(workspace)) {
        out.accept(run + " failed.");
        return false;
      }
    }
    out.accept("All " + count + " runs passed.");
    return true;
  }

  /// A rare failure is hard to get again, so no later run may overwrite its files.
  private static String unusedPrefix(Path module) {
    int number = 1;
    while (Files.exists(module.resolve("target/failures/repeat" + number + "-1"))) {
      number++;
    }
    return "repeat" + number + "-";
  }
}
