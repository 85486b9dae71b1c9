package dev.rediscover.lessons.course;

import dev.rediscover.lessons.io.Fingerprint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Locates the Raft code that both tracks share. Files are keyed by their path in the source root.
@NullMarked
public final class SharedRaft {
  /// The given types and the host. It is the only module of `coursekit` that main sources may use.
  public static final String MODULE = "coursekit/raft";

  /// The module whose classes the project's reference extends.
  public static final String REFERENCE_MODULE = "solutions/week07-raft";

  private static final String REFERENCE_FILES =
      "dev/rediscover/raftnode/(AbstractRaft|BasicRaft|EntryLog|SnapshotRaft)[.$].*";

  /// Given code, which a learner may copy, so it is not one of the [#referenceSources].
  private static final String GUARD = "dev/rediscover/consensus/CommitGuard";

  /// The file that p8.1 tells students to copy into their project, relative to the course's root.
  public static final String GUARD_SOURCE = "week07-raft/src/given/java/" + GUARD + ".java";

  private static final String HARNESS =
      "coursekit/simulator/src/main/java/dev/rediscover/simulator/raft";

  private SharedRaft() {}

  /// The sources of [#MODULE]. Projects of releases 1.1.0 and 1.2.0 contain copies of them.
  public static Map<String, Path> givenSources(Path root) {
    return sources(root.resolve(MODULE));
  }

  /// The sources that the project's reference takes from [#REFERENCE_MODULE].
  public static Map<String, Path> referenceSources(Path root) {
    Map<String, Path> files = sources(root.resolve(REFERENCE_MODULE));
    files.keySet().removeIf(path -> !path.matches(REFERENCE_FILES));
    return files;
  }

  /// Whether the project's reference needs this source or class file of [#REFERENCE_MODULE].
  public static boolean isReference(String path) {
    return path.matches(REFERENCE_FILES) || path.matches(GUARD + "[.$].*");
  }

  /// The shared examples and simulations, if the tests of the learner's module use them.
  public static List<Path> harnessOf(Path module) {
    String root = module.endsWith(ProjectTrack.MODULE) ? "../.." : "..";
    return isUsedBy(module) ? Fingerprint.files(module.resolve(root).resolve(HARNESS)) : List.of();
  }

  /// Whether a learner's module depends on [#MODULE].
  public static boolean isUsedBy(Path module) {
    return module.endsWith("week07-raft") || module.endsWith(ProjectTrack.MODULE);
  }

  private static Map<String, Path> sources(Path module) {
    return new ModuleSources(List.of(module.resolve("src/main/java"))).files();
  }
}
