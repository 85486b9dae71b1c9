package dev.rediscover.config;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Refuses a data file's name that can only lead to a directory, because the file system's error
/// would not name the setting. A file that the server does not use may have any name.
///
/// Thread: the one that starts the server.
@NullMarked
public final class DataFileNames {
  private static final Set<String> DIRECTORIES = Set.of("", ".", "..");

  private DataFileNames() {}

  /// Must run before the server starts. CONFIG SET then refuses such names too.
  ///
  /// @throws IllegalArgumentException if a file in use has such a name
  public static void check(Config config) {
    if (config.loadsDataFiles() || !config.snapshots.save.text().isEmpty()) {
      requireFile(config.snapshots.dbfilename);
    }
    if (config.loadsDataFiles() && config.appendOnly.appendonly.get()) {
      requireFile(config.appendOnly.appendfilename);
    }
    if (config.cluster.clusterEnabled.get()) {
      requireFile(config.cluster.clusterConfigFile);
    }
  }

  private static void requireFile(Setting<String> setting) {
    setting.require(name -> !DIRECTORIES.contains(name), "can't be empty or a directory");
  }
}
