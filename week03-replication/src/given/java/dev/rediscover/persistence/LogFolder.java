package dev.rediscover.persistence;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The log's files: loads them, and opens the last one to go on.
///
/// Thread: the one that starts the node; later the one that carries out a [LogRewrite].
public final class LogFolder {
  private final Directory directory;
  private final String log;
  private Manifest manifest;

  /// What the folder's manifest says while [#manifest] is ahead of it, or null.
  private Manifest stored;

  /// @param log the first part of all files' names, `appendonly.aof`
  /// @throws IOException if the manifest is not one
  public LogFolder(Directory directory, String log) throws IOException {
    this.directory = directory;
    this.log = log;
    this.manifest = Manifest.load(directory, log);
  }

  /// What happened to a file when it was loaded.
  ///
  /// @param commands how many were repeated
  public record Loaded(LogEnd end, long commands) {}

  /// Takes over a log of one file, as Redis had it until 6: it becomes the base. First the manifest
  /// names it, then it is moved: if the node ends in between, the next start does the same again.
  ///
  /// @param old where that file would be
  /// @param folder this log's folder
  /// @return whether there was one to take over
  public boolean adopt(Path old, FileDirectory folder) throws IOException {
    if (!Files.exists(old) || !isBeforeAdoption()) {
      return false;
    }
    store(new Manifest(new LogPart(log, 1, LogPart.Kind.BASE), manifest.history(), List.of()));
    folder.adopt(old, log);
    return true;
  }

  private boolean isBeforeAdoption() throws IOException {
    LogPart base = manifest.base();
    boolean begun = base != null && base.name().equals(log) && !directory.exists(log);
    return manifest.isEmpty() || manifest.increments().isEmpty() && begun;
  }

  /// How many bytes there are to repeat.
  public long size() throws IOException {
    long sum = 0;
    for (LogPart part : manifest.parts()) {
      if (directory.exists(part.name())) {
        try (DataFile file = directory.open(part.name())) {
          sum += file.size();
        }
      }
    }
    return sum;
  }

  /// Repeats all files, in order.
  ///
  /// @param keepTorn whether a torn end is dropped; else it is an error (`aof-load-truncated`)
  /// @return what was found in each
  /// @throws IOException if the node must not start with this log; the message says why
  public List<Loaded> load(BaseLoader snapshots, LogReplay.Target target, boolean keepTorn)
      throws IOException {
    List<Loaded> loaded = new ArrayList<>();
    try (LogLoad load = begin(keepTorn)) {
      while (load.open()) {
        load.scan(load.isSnapshot() ? snapshots.load(load.name(), load.file()) : 0);
        while (load.replay(Integer.MAX_VALUE, target)) {}
        loaded.add(new Loaded(load.end(), load.commands()));
      }
    }
    return loaded;
  }

  /// As [#load], in steps that somebody else takes.
  public LogLoad begin(boolean keepTorn) {
    return new LogLoad(directory, manifest, keepTorn);
  }

  /// Opens the last increment, or a first one, to go on behind what was loaded. What is torn is cut
  /// off.
  public LogFile openLast(List<Loaded> loaded) throws IOException {
    cutTorn(loaded);
    if (manifest.increments().isEmpty()) {
      return openNew();
    }
    LogEnd last = loaded.getLast().end();
    DataFile file = directory.open(last.file());
    try {
      return new LogFile(last.file(), file, last.end(), last.summedTo());
    } catch (IOException e) {
      throw closing(file::close, e);
    }
  }

  private void cutTorn(List<Loaded> loaded) throws IOException {
    for (Loaded part : loaded) {
      if (part.end().isTorn()) {
        try (DataFile file = directory.open(part.end().file())) {
          file.truncate(part.end().end());
          file.sync();
        }
      }
    }
  }

  /// Begins one more increment: from the manifest on it counts.
  public LogFile openNew() throws IOException {
    LogPart next = manifest.nextIncrement(log);
    LogFile file = create(next);
    try {
      store(manifest.with(next));
    } catch (IOException e) {
      throw closing(file::close, e);
    }
    return file;
  }

  /// Begins one more increment, which counts when the next manifest is stored, and not before: what is in
  /// it stands on a base that is not there yet.
  LogFile openAhead() throws IOException {
    LogPart next = manifest.nextIncrement(log);
    LogFile file = create(next);
    stored = manifest;
    manifest = manifest.with(next);
    return file;
  }

  /// Forgets the increment that was opened ahead, if its base has not come. The manifest that was to lead
  /// to both may be there already, though nobody knows for how long: it must go first.
  void forgetAhead() throws IOException {
    if (stored == null) {
      return;
    }
    stored.restore(directory, log);
    String ahead = manifest.increments().getLast().name();
    manifest = stored;
    stored = null;
    directory.delete(ahead);
  }

  private LogFile create(LogPart part) throws IOException {
    DataFile file = directory.create(part.name());
    try {
      directory.sync();
      return new LogFile(part.name(), file, 0, 0);
    } catch (IOException e) {
      throw closing(file::close, e);
    }
  }

  /// Closes a file that the caller will not receive because of `failure`, and returns `failure`.
  private static IOException closing(Closeable file, IOException failure) {
    try {
      file.close();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  void store(Manifest newManifest) throws IOException {
    newManifest.store(directory, log);
    manifest = newManifest;
    stored = null;
  }

  public Manifest manifest() {
    return manifest;
  }

  Directory directory() {
    return directory;
  }

  String log() {
    return log;
  }

  @Override
  public String toString() {
    return "LogFolder[" + manifest + "]";
  }
}
