package dev.rediscover.storage;

import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The AOF that an embedded server with a persistent directory keeps by default. Such a server has
/// no signal handlers, so SIGTERM is a crash to it.
///
/// [FinalSave] deletes this AOF once the RDB file has all the data, so it exists only after a
/// crash. It has its own directory because an AOF from an earlier run with `appendonly yes` may be
/// older than the RDB file.
///
/// Thread: the one that starts the server.
@NullMarked
public final class RecoveryAof {
  static final String DIRECTORY = "appendonlydir.recovery";

  private RecoveryAof() {}

  /// Turns it on if the server has save points and the user has not configured the AOF, or if a
  /// crash has left one. All other settings must be complete.
  ///
  /// @throws IllegalArgumentException if the user has asked for another AOF that exists too
  public static void configure(Config config) {
    if (!config.loadsDataFiles()) {
      return;
    }
    Setting<Boolean> appendonly = config.appendOnly.appendonly;
    Setting<String> directory = config.appendOnly.appenddirname;
    String configured = directory.get();
    if (hasAof(config, DIRECTORY)) {
      if (appendonly.get() && !configured.equals(DIRECTORY) && hasAof(config, configured)) {
        throw new IllegalArgumentException(
            config.general.dir.get().resolve(DIRECTORY)
                + " holds the data of the last run, which was not closed, but "
                + configured
                + " holds an AOF too. Move the one that you do not want out of the directory");
      }
    } else if (appendonly.isGiven()
        || !directory.isDefault()
        || config.snapshots.save.get().points().isEmpty()) {
      return;
    }
    appendonly.set("yes");
    directory.set(DIRECTORY);
  }

  /// Keeps a server that would not load a leftover recovery AOF from serving the older RDB file.
  public static void refuseIfIgnored(Config config) throws IOException {
    if (hasAof(config, DIRECTORY)
        && !(config.appendOnly.appendonly.get()
            && config.appendOnly.appenddirname.get().equals(DIRECTORY))) {
      throw new IOException(
          config.general.dir.get().resolve(DIRECTORY)
              + " holds the latest data of an embedded server that was not closed. Start and close"
              + " that server, or set appendonly yes and appenddirname "
              + DIRECTORY);
    }
  }

  private static boolean hasAof(Config config, String directory) {
    Path path = config.general.dir.get().resolve(directory);
    return Files.exists(path.resolve(config.appendOnly.appendfilename.get() + ".manifest"));
  }
}
