package dev.rediscover.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.Directory;
import dev.rediscover.persistence.LeftOutKeys;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.ValueFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;

/// Loads a snapshot from a file.
///
/// Thread: engine.
public final class SnapshotLoad implements DataLoad, LeftOutKeys {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotLoad.class);

  /// The log names so many keys without elements, and tells of the others how many they are.
  private static final int EMPTY_NAMED = 10;

  private final String name;
  private final DataFile file;
  private final RdbReader reader;
  private final RdbLoad load;
  private final long totalBytes;
  private long at;
  private LeftOutKeys hearer = (database, key) -> {};

  /// @param format of values that are not byte strings
  /// @param nowMillis keys whose deadline is before it are left out; or [RdbLoad#KEEP_ALL]
  /// @throws IOException if the file can't be read
  public SnapshotLoad(
      String name, DataFile file, Databases databases, ValueFormat format, long nowMillis)
      throws IOException {
    this.name = name;
    this.file = file;
    this.totalBytes = file.size();
    this.reader = new RdbReader(this::read);
    this.load = new RdbLoad(reader, databases, format, nowMillis).tellLeftOut(this);
  }

  /// Opens the RDB file that the settings name, and verifies its checksum only if they say so.
  static SnapshotLoad open(
      Directory folder, SnapshotSettings file, Databases into, ValueFormat format, long nowMillis)
      throws IOException {
    var load = new SnapshotLoad(file.name(), folder.open(file.name()), into, format, nowMillis);
    return file.sums() ? load : load.withoutChecksum();
  }

  /// Believes the file whatever its checksum says: `rdbchecksum no`.
  SnapshotLoad withoutChecksum() {
    load.withoutChecksum();
    return this;
  }

  /// Tells somebody of keys that are left out because their deadline is past.
  void tellDead(LeftOutKeys newHearer) {
    hearer = newHearer;
  }

  @Override
  public void dead(int database, Slice key) {
    hearer.dead(database, key);
  }

  @Override
  public void empty(int database, Slice key) {
    if (load.empty() <= EMPTY_NAMED) {
      String named = String.format(Locale.ROOT, "%.100s", key).replaceAll("\\p{Cntrl}", "?");
      LOG.warn(MarkerFactory.getMarker("USER_DATA"), "{}: skipping empty key: {}", name, named);
    }
  }

  /// Where in a stream of writes the snapshot was taken, or null.
  RdbInfo.Point point() {
    return load.info().point();
  }

  private int read(byte[] into, int offset, int length) throws IOException {
    int read = file.read(at, into, offset, length);
    at += Math.max(0, read);
    return read;
  }

  @Override
  public boolean step(int most) throws IOException {
    try {
      boolean more = load.step(most);
      if (!more && load.empty() > 0) {
        LOG.warn("{}: empty keys skipped: {}", name, load.empty());
      }
      return more;
    } catch (RdbException damaged) {
      throw new IOException(name + ": " + damaged.getMessage(), damaged);
    } catch (UncheckedIOException failed) {
      throw new IOException(name + ": " + failed.getCause().getMessage(), failed);
    }
  }

  @Override
  public String file() {
    return name;
  }

  @Override
  public long totalBytes() {
    return totalBytes;
  }

  @Override
  public long loadedBytes() {
    return reader.position();
  }

  @Override
  public long usedBytes() {
    return load.info().usedBytes();
  }

  @Override
  public long keys() {
    return load.keys();
  }

  @Override
  public long expired() {
    return load.expired();
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException closed) {
      LOG.debug("closing {}", name, closed);
    }
  }
}
