package dev.rediscover.persistence;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Set;

/// Repeats the files of a log, in order, in steps: a node can do other things between them.
///
/// ```
///   open()        the next file, until there is none
///                 a file that begins with a snapshot: somebody else loads that
///   scan(from)    how far is the rest whole?    takes long, and touches no key
///   replay(n, …)  some commands, until there are no more
/// ```
///
/// Thread: one step after another; [#replay] the engine's, the others any.
public final class LogLoad implements AutoCloseable {
  /// How snapshots begin: those of Redis, and those of Valkey.
  private static final Set<String> SNAPSHOTS = Set.of("REDIS", "VALKE");

  private static final int BEGIN_BYTES = 5;

  private final Directory directory;
  private final Iterator<LogPart> parts;
  private final boolean keepTorn;

  private String name;
  private DataFile file;
  private boolean isSnapshot;
  private LogEnd end;
  private LogReplay replay;
  private long keys;

  /// Whether one of the files so far has a line with a sum: then whoever writes this log writes such lines.
  private boolean hasSums;

  /// The first file that had a torn end: only empty ones may follow it.
  private LogEnd torn;

  /// @param keepTorn whether a torn end is dropped; else it is an error (`aof-load-truncated`)
  LogLoad(Directory directory, Manifest manifest, boolean keepTorn) {
    this.directory = directory;
    this.parts = manifest.parts().iterator();
    this.keepTorn = keepTorn;
  }

  /// Opens the next file.
  ///
  /// @return whether there is one
  /// @throws IOException if the node must not start with this log; the message says why
  public boolean open() throws IOException {
    close();
    if (!parts.hasNext()) {
      return false;
    }
    name = parts.next().name();
    if (!directory.exists(name)) {
      throw new IOException(
          name + " is in the manifest, but not in the folder: No such file or directory");
    }
    file = directory.open(name);
    if (torn != null && file.size() > 0) {
      throw new DamagedLogException(
          torn.file(), torn.end(), torn.why() + ", but it is not the last file");
    }
    byte[] first = new byte[BEGIN_BYTES];
    file.read(0, first, 0, first.length);
    isSnapshot = SNAPSHOTS.contains(new String(first, StandardCharsets.US_ASCII));
    return true;
  }

  /// The name of the file that is open.
  public String name() {
    return name;
  }

  /// The file that is open.
  public DataFile file() {
    return file;
  }

  /// Whether the file begins with a snapshot.
  public boolean isSnapshot() {
    return isSnapshot;
  }

  /// Finds out how far the file is whole.
  ///
  /// @param from where its entries begin: behind the snapshot, if there is one
  /// @throws IOException if the node must not start with this log; the message says why
  public void scan(long from) throws IOException {
    KeyTally tally = new KeyTally();
    try {
      end = LogScan.run(name, file, from, hasSums, tally);
    } catch (DamagedLogException defect) {
      end = UnfinishedTransaction.drop(file, defect);
    }
    keys = tally.count();
    hasSums |= end.summedTo() > from;
    if (end.isTorn()) {
      if (!keepTorn) {
        throw new DamagedLogException(end.file(), end.end(), end.why());
      }
      torn = end;
    }
    replay = new LogReplay(file, from, end);
  }

  /// About how many keys the file names, in all databases together.
  public long keys() {
    return keys;
  }

  /// Repeats commands of the file.
  ///
  /// @param most how many
  /// @return whether there may be more
  public boolean replay(int most, LogReplay.Target target) throws IOException {
    return replay.step(most, target);
  }

  /// How many bytes of the file were repeated; 0 before it was looked through.
  public long position() {
    return replay == null ? 0 : replay.position();
  }

  /// How far the file is whole.
  public LogEnd end() {
    return end;
  }

  /// How many commands of the file were repeated.
  public long commands() {
    return replay.commands();
  }

  /// Closes the file that is open.
  @Override
  public void close() throws IOException {
    replay = null;
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
