package dev.rediscover.persistence;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Which files the log consists of, in the order in which they are repeated. The one file that says
/// so is replaced at once, so that a crash leaves the old list or the new one:
///
/// ```
///   file appendonly.aof.2.base.rdb seq 2 type b
///   file appendonly.aof.1.incr.aof seq 1 type h
///   file appendonly.aof.2.incr.aof seq 2 type i
/// ```
///
/// Thread: any; it does not change.
///
/// @param base null before the first rewrite
/// @param history to be deleted
/// @param increments the oldest first
public record Manifest(LogPart base, List<LogPart> history, List<LogPart> increments)
    implements ManifestBase {
  /// No files.
  public static final Manifest EMPTY = new Manifest(null, List.of(), List.of());

  private static final String TEMPORARY = "temp-";
  private static final String SUFFIX = ".manifest";

  /// Keeps copies of the lists.
  public Manifest {
    history = List.copyOf(history);
    increments = List.copyOf(increments);
  }

  /// This with one increment more.
  public Manifest with(LogPart increment) {
    List<LogPart> more = new ArrayList<>(increments);
    more.add(increment);
    return new Manifest(base, history, more);
  }

  /// Exercise 3.3: returns the manifest after a rewrite. Its history is the current history, the
  /// old base file if there is one, and the incremental files numbered below `first`, in that
  /// order. The other incremental files stay.
  ///
  /// @param first the incremental file that starts at the new base file's point in time
  public Manifest rebased(LogPart newBase, LogPart first) {
    throw new UnsupportedOperationException(
        "exercise 3.3: return a manifest in which newBase replaces the files before first");
  }

  /// This without history.
  public Manifest withoutHistory() {
    return new Manifest(base, List.of(), increments);
  }

  /// Exercise 3.3: replaces the directory's manifest with this one, atomically and durably. A crash
  /// at any point leaves the old manifest or the new one, and after a normal return the new one
  /// survives a power loss.
  ///
  /// @param log the prefix of all file names, such as `appendonly.aof`
  public void store(Directory directory, String log) throws IOException {
    String temporary = TEMPORARY + log + SUFFIX;
    byte[] bytes = format().getBytes(StandardCharsets.ISO_8859_1);
    throw new UnsupportedOperationException(
        "exercise 3.3: replace the manifest file atomically and durably");
  }

  /// Makes this the list that counts again, after another one may have been stored.
  ///
  /// @param log the first part of all names, `appendonly.aof`
  void restore(Directory directory, String log) throws IOException {
    if (!equals(EMPTY)) {
      store(directory, log);
    } else if (directory.exists(log + SUFFIX)) {
      directory.delete(log + SUFFIX);
      directory.sync();
    }
  }

  /// The list that counts; [#EMPTY] if there is none.
  ///
  /// @throws IOException if it can't be read or says something that it must not
  public static Manifest load(Directory directory, String log) throws IOException {
    String name = log + SUFFIX;
    return directory.exists(name) ? parse(name, ManifestParser.text(directory, name)) : EMPTY;
  }

  /// What a manifest says.
  ///
  /// @param name of the file, for the message if it is wrong
  public static Manifest parse(String name, String text) throws IOException {
    return ManifestParser.parse(name, text, Manifest::new);
  }
}
