package dev.rediscover.storage;

import dev.rediscover.command.Outcome;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.DamagedLogException;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.LogFolder;
import dev.rediscover.persistence.LogLoad;
import dev.rediscover.persistence.LogReplay;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Keyspace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;

/// Loads an append log: its base, then what has changed since. Another thread finds out how far each file
/// is whole; this one repeats it.
///
/// Thread: engine.
final class LogFilesLoad implements DataLoad, LogReplay.Target {
  private static final Logger LOG = LoggerFactory.getLogger(LogFilesLoad.class);

  private enum Phase {
    OPENS,
    LOADS_SNAPSHOT,
    SCANS,
    REPLAYS
  }

  private final Engine engine;
  private final LogLoad files;
  private final long totalBytes;
  private final FsyncPolicy policy;
  private final ValueFormat format;
  private final Executor diskThread;
  private final List<LogFolder.Loaded> loaded = new ArrayList<>();
  private final RespWriter reply = new RespWriter();

  private Phase phase = Phase.OPENS;
  private ReplaySession session = new ReplaySession();
  private SnapshotLoad snapshot;
  private long before;
  private long failed;

  /// What the file's keys go into: it was made as large as they need. Null until the first one comes.
  private Keyspace prepared;

  private final AtomicBoolean isScanned = new AtomicBoolean();
  private IOException scanFailure;

  /// @param files is used by nobody else
  /// @param totalBytes of all files
  /// @param format of values that are not byte strings
  /// @param diskThread looks through the files
  LogFilesLoad(
      Engine engine,
      LogLoad files,
      long totalBytes,
      FsyncPolicy policy,
      ValueFormat format,
      Executor diskThread) {
    this.engine = engine;
    this.files = files;
    this.totalBytes = totalBytes;
    this.policy = policy;
    this.format = format;
    this.diskThread = diskThread;
  }

  /// What was found in each file.
  List<LogFolder.Loaded> loaded() {
    return loaded;
  }

  @Override
  public boolean step(int most) throws IOException {
    try {
      return stepOn(most);
    } catch (DamagedLogException damage) {
      throw new IOException(explain(damage), damage);
    }
  }

  /// In Redis' words, which people search for.
  private static String explain(DamagedLogException damage) {
    String what =
        damage.what().startsWith("the file ends") ? "Unexpected end of file" : "Bad file format";
    return String.format(
        Locale.ROOT,
        "%s reading the append only file %s: at byte %d %s. To start without the writes from there on, back up the directory, truncate the file to %3$d bytes, and remove any later file from the manifest",
        what,
        damage.file(),
        damage.offset(),
        damage.what());
  }

  private boolean stepOn(int most) throws IOException {
    switch (phase) {
      case OPENS -> {
        return open();
      }
      case LOADS_SNAPSHOT -> {
        if (!snapshot.step(most)) {
          scan(snapshot.loadedBytes());
        }
      }
      case SCANS -> {
        if (isScanned.get()) {
          if (scanFailure != null) {
            throw scanFailure;
          }
          tellTorn();
          phase = Phase.REPLAYS;
        }
      }
      case REPLAYS -> {
        if (!files.replay(most, this)) {
          endKeys();
          loaded.add(new LogFolder.Loaded(files.end(), files.commands()));
          before += files.end().size();
          phase = Phase.OPENS;
        }
      }
    }
    return true;
  }

  private boolean open() throws IOException {
    if (!files.open()) {
      return false;
    }
    session = new ReplaySession();
    if (files.isSnapshot()) {
      snapshot =
          new SnapshotLoad(
              files.name(), files.file(), engine.databases(), format, RdbLoad.KEEP_ALL);
      phase = Phase.LOADS_SNAPSHOT;
    } else {
      scan(0);
    }
    return true;
  }

  private void scan(long from) {
    phase = Phase.SCANS;
    isScanned.set(false);
    scanFailure = null;
    diskThread.execute(() -> {
      try {
        files.scan(from);
        if (policy == FsyncPolicy.ALWAYS) {
          AofTail.requireCrashDamage(files.end(), files.file());
        }
      } catch (IOException damaged) {
        scanFailure = damaged;
      } catch (RuntimeException bug) {
        scanFailure = new IOException(files.name() + " can't be read: " + bug, bug);
      }
      isScanned.set(true);
    });
  }

  @Override
  public boolean isWaiting() {
    return phase == Phase.SCANS && !isScanned.get();
  }

  private void tellTorn() {
    if (files.end().isTorn()) {
      LOG.warn("The AOF has a truncated tail: {}", files.end());
    }
  }

  @Override
  public void lookAhead(Words[] batch, int count) {
    engine.touchAhead(batch, count, session);
  }

  /// Makes the table of the first database that the file writes to as large as its keys need: else it would
  /// grow twenty times on the way to a million. A log of several databases makes it too large, until it
  /// shrinks.
  private void prepare() {
    prepared = engine.databases().get(session.database());
    prepared.expect(files.keys());
  }

  private void endKeys() {
    if (prepared != null) {
      prepared.expect(0);
      prepared = null;
    }
  }

  @Override
  public void apply(Words words) throws IOException {
    String missing = ReplayLimits.missingDatabase(words, engine.databases().count());
    if (missing == null) {
      missing = PluginReplay.missingPlugin(words, engine);
    }
    if (missing != null) {
      throw new IOException(files.name() + " can't be loaded: " + missing);
    }
    if (prepared == null && !words.word(0).equalsIgnoreCase("SELECT")) {
      prepare();
    }
    Outcome outcome;
    try {
      outcome = engine.repeat(words, session, reply);
    } catch (RuntimeException bug) {
      throw new IOException(cannotReplay(words, bug.toString()), bug);
    }
    if (outcome == Outcome.REJECTED
        || outcome == Outcome.FAILED
            && (ReplayLimits.isUnsupported(answer()) || PluginReplay.usesPlugin(words, engine))) {
      throw new IOException(refused(words));
    }
    if (outcome == Outcome.FAILED && failed++ == 0) {
      LOG.warn(
          MarkerFactory.getMarker("USER_DATA"),
          "A command in {} failed: {} replied {}",
          files.name(),
          words.word(0),
          answer());
    }
    reply.clear();
  }

  private String refused(Words words) {
    return engine.table().find(words.word(0)) == null
        ? String.format(
            Locale.ROOT,
            "Unknown command '%s' reading the append only file %s",
            words.word(0),
            files.name())
        : cannotReplay(words, answer());
  }

  private String cannotReplay(Words words, String reason) {
    return files.name() + " has a command that can't be replayed, " + words.word(0) + ": " + reason;
  }

  private String answer() {
    return new String(reply.bytes(), StandardCharsets.ISO_8859_1).strip();
  }

  @Override
  public String file() {
    return files.name();
  }

  @Override
  public long totalBytes() {
    return totalBytes;
  }

  @Override
  public long loadedBytes() {
    return before + (phase == Phase.LOADS_SNAPSHOT ? snapshot.loadedBytes() : files.position());
  }

  @Override
  public long usedBytes() {
    return snapshot == null ? 0 : snapshot.usedBytes();
  }

  @Override
  public long keys() {
    return snapshot == null ? 0 : snapshot.keys();
  }

  @Override
  public long expired() {
    return 0;
  }

  @Override
  public void close() {
    endKeys();
    try {
      files.close();
    } catch (IOException closed) {
      LOG.debug("closing {}", files.name(), closed);
    }
  }
}
