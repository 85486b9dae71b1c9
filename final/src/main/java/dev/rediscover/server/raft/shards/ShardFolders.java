package dev.rediscover.server.raft.shards;

import dev.rediscover.config.Config;
import dev.rediscover.config.RaftConfig;
import dev.rediscover.server.raft.storage.RaftFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// The folders of a process' Raft groups: `dir`, `dir/shard-1` and so on. The number of groups
/// decides which one has a key, and these folders are the only record of that number.
///
/// Thread: the one that starts the server.
@NullMarked
public final class ShardFolders {
  private ShardFolders() {}

  static Path of(Path dir, int shard) {
    return shard == 0 ? dir : dir.resolve("shard-" + shard);
  }

  /// Refuses settings that would hide stored data, and creates the folders of all groups before
  /// any of them stores data.
  ///
  /// @throws IOException with the remedy
  public static void prepare(Config config) throws IOException {
    Path dir = config.general.dir.get();
    int count = config.raft.raftShards.get().intValue();
    // A group whose data is being replaced has only its folder, so the two counts can differ.
    int folders = 1;
    int stored = 0;
    for (int shard = 0; shard < RaftConfig.SHARDS_MAX; shard++) {
      if (Files.isDirectory(of(dir, shard))) {
        folders = shard + 1;
        stored = RaftFolder.existsIn(of(dir, shard)) ? folders : stored;
      }
    }
    if (stored > 0 && config.raft.raftMembers.get().isEmpty()) {
      throw notAMember(of(dir, stored - 1));
    }
    if (stored > 0 && (count < stored || count > folders)) {
      throw wrongCount(dir, count < stored ? stored : folders, count);
    }
    for (int shard = 1; shard < count; shard++) {
      Files.createDirectories(of(dir, shard));
    }
    for (int shard = count; shard < folders; shard++) {
      // The empty folders of a failed first start must not count later. Others are not deleted.
      var _ = of(dir, shard).toFile().delete();
    }
  }

  private static IOException wrongCount(Path dir, int found, int configured) {
    return new IOException(
        String.format(
            Locale.ROOT,
            "%s has the folders of raft-shards %d, so raft-shards %d would hide keys. Set"
                + " raft-shards %2$d. To change the number, restore a backup into a new dir. If a"
                + " shard-N folder was lost, create it empty",
            dir,
            found,
            configured));
  }

  private static IOException notAMember(Path folder) {
    return new IOException(
        String.format(
            Locale.ROOT,
            "%s holds the data of a Raft group, which a server without raft-members does not load."
                + " Set raft-members or use another dir. To leave Raft mode, run SAVE on the"
                + " leader, stop it, move that folder away, and start with appendonly no",
            folder.resolve("raft")));
  }
}
