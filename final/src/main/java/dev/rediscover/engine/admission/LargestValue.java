package dev.rediscover.engine.admission;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.command.Databases;
import dev.rediscover.command.NamedValue;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import org.jspecify.annotations.NullMarked;

/// Estimates the size of the largest string or element in the data set. Saving and loading copy a
/// string in one piece, so memory must be kept free for it.
///
/// A write raises the estimate at once. An incremental scan of the keys finds values that were
/// loaded or replicated, and lowers the estimate after the value is deleted.
///
/// Thread: engine.
@NullMarked
final class LargestValue {
  private final Databases databases;
  private long bytes;
  private long bytesInPass;
  private int database;
  private int handle;

  /// The highest handle of the database when the scan last looked at it.
  private int highest;

  LargestValue(Databases databases) {
    this.databases = databases;
  }

  long bytes() {
    return bytes;
  }

  /// Records a value that is being written.
  void note(long valueBytes) {
    bytes = Math.max(bytes, valueBytes);
    bytesInPass = Math.max(bytesInPass, valueBytes);
  }

  /// Looks at up to `steps` more records, and stops at the end of a pass.
  void scan(int steps) {
    for (int step = 0; step < steps; step++) {
      Keyspace keyspace = databases.get(database);
      if (keyspace.highestRecord() < highest && keyspace.size() > 0) {
        // Compaction may have moved the largest value behind the scan.
        note(bytes);
      }
      highest = keyspace.highestRecord();
      if (handle < highest) {
        handle++;
        note(keyspace.isRecord(handle) ? pieceBytes(keyspace) : 0);
        continue;
      }
      handle = 0;
      highest = 0;
      database = (database + 1) % databases.count();
      if (database == 0) {
        bytes = bytesInPass;
        bytesInPass = 0;
        return;
      }
    }
  }

  private long pieceBytes(Keyspace keyspace) {
    Value object = keyspace.object(handle);
    if (object == null) {
      return keyspace.string(handle, new Slice()).length();
    }
    if (object instanceof NamedValue) {
      return object.bytes();
    }
    return object instanceof CollectionValue elements
        ? elements.bytes() / Math.max(1, elements.size())
        : 0;
  }
}
