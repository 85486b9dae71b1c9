package dev.rediscover.server.raft.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.config.Config;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Protects the RDB file and the AOF that a standalone server left in the folder of a new Raft
/// member. A member takes its data from the Raft log only, so its own saves would overwrite them.
///
/// Thread: engine, during start-up.
@NullMarked
public final class StandaloneData {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneData.class);
  private static final String SUFFIX = ".before-raft";
  private static final int RDB_HEADER_BYTES = 9;
  private static final int EMPTY_RDB_BYTES_MAX = 4_096;

  private StandaloneData() {}

  /// @return the files of a standalone server whose data this member does not load
  public static List<Path> protect(Config config) throws IOException {
    Path dir = config.general.dir.get();
    Path rdb = dir.resolve(config.snapshots.dbfilename.get());
    Path keptRdb = dir.resolve(config.snapshots.dbfilename.get() + SUFFIX);
    Path aof = dir.resolve(config.appendOnly.appenddirname.get());
    Path keptAof = dir.resolve(config.appendOnly.appenddirname.get() + SUFFIX);
    if (!Files.isDirectory(dir.resolve("raft"))) {
      if (Files.isRegularFile(rdb) && !isSame(rdb, keptRdb)) {
        moveAside(keptRdb);
        Files.copy(rdb, keptRdb);
      }
      if (config.appendOnly.appendonly.get() && Files.isDirectory(aof)) {
        moveAside(keptAof);
        Files.move(aof, keptAof);
        LOG.warn("Raft mode does not load the AOF. It was moved to {}", keptAof);
      }
    }
    List<Path> unloaded = new ArrayList<>();
    if (isSame(rdb, keptRdb)) {
      config.snapshots.save.set("");
      LOG.warn(
          "Raft mode does not load {}, and automatic saves are off so that it is kept. To seed the"
              + " group from it, run RAFT RESTORE {} on this member while it is the leader",
          rdb,
          rdb.getFileName());
      if (!isEmpty(rdb)) {
        unloaded.add(rdb);
      }
    }
    Path oldAof = config.appendOnly.appendonly.get() ? keptAof : aof;
    if (Files.isDirectory(oldAof)) {
      unloaded.add(oldAof);
    }
    return unloaded;
  }

  /// Whether an RDB file ends after its header and auxiliary fields.
  private static boolean isEmpty(Path rdb) throws IOException {
    try (InputStream file = Files.newInputStream(rdb)) {
      RdbReader in = new RdbReader(Slice.of(file.readNBytes(EMPTY_RDB_BYTES_MAX)));
      Slice skipped = in.bytes(RDB_HEADER_BYTES, new Slice());
      int type = in.octet();
      for (; type == RdbType.AUX; type = in.octet()) {
        in.string(skipped);
        in.string(skipped);
      }
      return type == RdbType.EOF;
    } catch (RdbException _) {
      return false;
    }
  }

  private static boolean isSame(Path one, Path other) throws IOException {
    return Files.isRegularFile(one) && Files.isRegularFile(other) && Files.mismatch(one, other) < 0;
  }

  /// Frees a name by giving its file the first unused number.
  static void moveAside(Path path) throws IOException {
    for (int i = 1; Files.exists(path); i++) {
      Path numbered = path.resolveSibling(path.getFileName() + "." + i);
      if (!Files.exists(numbered)) {
        Files.move(path, numbered);
      }
    }
  }
}
