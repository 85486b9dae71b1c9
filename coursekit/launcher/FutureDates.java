import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/// Corrects modification times that lie in the future, as in a ZIP from another time zone. Such a
/// source would stay newer than every build, for Maven's compiler as well as for the launchers.
@SuppressWarnings("DefaultPackage") // It is run as a source file.
public final class FutureDates {
  private static final Set<String> WITHOUT_SOURCES = Set.of(".git", "target", "node_modules");

  private FutureDates() {}

  public static void main(String[] arguments) {
    reset(Path.of(arguments[0]), System.currentTimeMillis());
  }

  /// Gives each such file of the repository the time at which the coming build begins.
  static void reset(Path root, long buildMillis) {
    // The tools compare the time of ORIG_HEAD with their own files to notice an update.
    int failures =
        resetTree(root.toFile(), buildMillis)
            + resetTree(root.resolve(".git/ORIG_HEAD").toFile(), buildMillis);
    if (failures > 0) {
      System.err.println(
          "Cannot correct the future date of " + failures + " files, so builds may be repeated.");
    }
  }

  /// Returns the number of files whose time could not be set.
  private static int resetTree(File file, long buildMillis) {
    boolean isAhead = file.lastModified() > System.currentTimeMillis();
    int failures = isAhead && !file.setLastModified(buildMillis) ? 1 : 0;
    File[] children = file.listFiles();
    for (File child : children == null ? new File[0] : children) {
      if (!WITHOUT_SOURCES.contains(child.getName())
          && child.exists()
          && !Files.isSymbolicLink(child.toPath())) {
        failures += resetTree(child, buildMillis);
      }
    }
    return failures;
  }
}
