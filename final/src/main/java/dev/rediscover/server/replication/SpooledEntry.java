package dev.rediscover.server.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.LargeEntry;
import dev.rediscover.resp.Words;
import dev.rediscover.server.replication.CommandScanner.Found;
import dev.rediscover.storage.Spool;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Collects a large command or transaction of the replication stream in a [Spool], and applies it
/// from there. The spool is divided into segments of whole commands, so that each can be read into
/// an array of exactly its size.
///
/// Thread: engine.
@NullMarked
final class SpooledEntry implements LargeEntry {
  private static final int SEGMENT_BYTES = 64 << 10;

  private final Spool spool;
  private final List<Long> segmentEnds = new ArrayList<>();
  private CommandScanner scanner = new CommandScanner();
  private boolean inTransaction;
  private int commands;

  SpooledEntry(Spool spool) {
    this.spool = spool;
  }

  @Override
  public int take(Slice bytes, Consumer<List<Words>> entries, Consumer<Slice> applied) {
    Slice rest = Slice.of(bytes.array(), bytes.offset(), bytes.length());
    boolean isComplete = false;
    while (!isComplete && !rest.isEmpty()) {
      Found found = scanner.scan(rest);
      isComplete = endsWith(found, spool.size() + bytes.length() - rest.length());
    }
    int taken = bytes.length() - rest.length();
    spool.append(Slice.of(bytes.array(), bytes.offset(), taken));
    if (!isComplete) {
      return -1;
    }
    try {
      entries.accept(new SpooledCommands(spool, segmentEnds, commands));
      passOn(applied);
    } finally {
      clear();
    }
    return taken;
  }

  /// Notes what ends at this position, and returns whether the entry does.
  private boolean endsWith(Found found, long position) {
    if (found == Found.NOTHING) {
      return false;
    }
    inTransaction = found == Found.MULTI || (inTransaction && found != Found.EXEC);
    commands += found == Found.COMMAND ? 1 : 0;
    long segmentStart = segmentEnds.isEmpty() ? 0 : segmentEnds.getLast();
    if (!inTransaction || position - segmentStart >= SEGMENT_BYTES) {
      segmentEnds.add(position);
    }
    return !inTransaction;
  }

  private void passOn(Consumer<Slice> applied) {
    byte[] piece = new byte[SEGMENT_BYTES];
    for (long at = 0; at < spool.size(); at += piece.length) {
      int length = (int) Math.min(piece.length, spool.size() - at);
      spool.read(at, piece, length);
      applied.accept(Slice.of(piece, 0, length));
    }
  }

  /// The bytes of the current entry that have arrived.
  long size() {
    return spool.size();
  }

  /// Discards an unfinished entry.
  void clear() {
    spool.clear();
    segmentEnds.clear();
    scanner = new CommandScanner();
    inTransaction = false;
    commands = 0;
  }
}
