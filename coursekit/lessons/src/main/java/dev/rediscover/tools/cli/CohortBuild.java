package dev.rediscover.tools.cli;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.source.MemoryCompiler.JavaRelease;
import dev.rediscover.tools.worker.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// Brings a build up to date after a cohort was created, without Maven.
///
/// A cohort changes the root POM's property, some resources and the reference's predictions. No
/// other class depends on these, but Maven would recompile every module downstream of week 1.
@NullMarked
final class CohortBuild {
  private static final String SOURCES = "/src/main/";

  private CohortBuild() {}

  /// Leaves the records outdated if anything else has changed too, so that Maven runs.
  ///
  /// @param records the builds that were current before; the first one includes the others
  static void finish(Path root, String cohort, List<BuildRecord> records) {
    long began = System.currentTimeMillis();
    BuildRecord whole = records.getFirst();
    for (Path file : whole.changedFiles()) {
      boolean isRootPom = Unchecked.get(() -> Files.isSameFile(file, root.resolve("pom.xml")));
      if (!isRootPom && !build(file, whole)) {
        return;
      }
    }
    records.forEach(record -> record.renew(cohort, began));
  }

  /// Copies a resource or compiles a prediction, and returns whether it did.
  private static boolean build(Path file, BuildRecord record) {
    String path = file.toString().replace('\\', '/');
    int at = path.lastIndexOf(SOURCES);
    if (at < 0) {
      return false;
    }
    Path classes = Path.of(path.substring(0, at), "target/classes");
    String[] kindAndName = path.substring(at + SOURCES.length()).split("/", 2);
    if (kindAndName[0].equals("resources")) {
      FileBytes.write(classes.resolve(kindAndName[1]), FileBytes.read(file));
      return true;
    }
    String libraries = JavaCommand.join(record.runtimeLibraries());
    return path.matches(".*/prediction/\\w+\\.java")
        && ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "--release=" + JavaRelease.FEATURE,
                    "-g",
                    "-parameters",
                    "-proc:none",
                    "-encoding",
                    "UTF-8",
                    "-cp",
                    libraries,
                    "-d",
                    classes.toString(),
                    path)
            == 0;
  }
}
