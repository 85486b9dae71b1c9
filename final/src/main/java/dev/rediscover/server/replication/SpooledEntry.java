package dev.rediscover.server.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.LargeEntry;
import dev.rediscover.resp.Words;
import dev.rediscover.storage.CommandScanner.Found;
import dev.rediscover.storage.CommandSpool;
import dev.rediscover.storage.Spool;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Collects a large command or transaction of the replication stream in a [Spool], and applies it
/// from there.
///
/// Thread: engine.
@NullMarked
final class SpooledEntry implements LargeEntry {
  private final CommandSpool spool;
  private boolean inTransaction;
  private int commands;

  SpooledEntry(Spool spool) {
    this.spool = new CommandSpool(spool);
  }

  @Override
  public int take(Slice bytes, Consumer<List<Words>> entries, Consumer<Slice> applied) {
    Slice rest = Slice.of(bytes.array(), bytes.offset(), bytes.length());
    while (!rest.isEmpty()) {
      Found found = spool.append(rest);
      inTransaction = found == Found.MULTI || (inTransaction && found != Found.EXEC);
      commands += found == Found.COMMAND ? 1 : 0;
      if (found != Found.NOTHING && !inTransaction) {
        try {
          entries.accept(new SpooledCommands(spool, commands));
          spool.copyTo(applied);
        } finally {
          clear();
        }
        return bytes.length() - rest.length();
      }
    }
    return -1;
  }

  /// The bytes of the current entry that have arrived.
  long size() {
    return spool.size();
  }

  /// Discards an unfinished entry.
  void clear() {
    spool.clear();
    inTransaction = false;
    commands = 0;
  }
}
