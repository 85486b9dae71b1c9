package dev.rediscover.server.migration.keys;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.rdb.PayloadSlices;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Packs keys as the RESTORE commands that make them again elsewhere, one after the other.
///
/// A command has the length of its payload before that, so a large value is packed little by little first,
/// and sent as soon as it's whole.
///
/// Thread: engine.
public final class RestoreCommands implements AutoCloseable {
  private static final int COPIED_BYTES_MAX = 32 << 10;

  private final Databases databases;
  private final int database;
  private final List<Slice> keys;
  private final boolean replaces;
  private final boolean isInCluster;
  private final ValueFormat format;
  private final DumpPayload payload;
  private final boolean packs;
  private final LongSupplier clock;
  private final Consumer<Slice> to;

  /// Small commands gather here.
  private final RespWriter writer = new RespWriter();

  private int next;
  private PayloadSlices large;

  /// @param database where the keys are
  /// @param isInCluster whether the slot is still this node's, so that the other one has to be asked to make
  ///     an exception
  /// @param packs whether strings are packed where that saves something
  /// @param clock the time in milliseconds since 1970
  /// @param to gets what is to be sent; nobody changes it later
  public RestoreCommands(
      Databases databases,
      int database,
      MigrateOptions options,
      boolean isInCluster,
      ValueFormat format,
      boolean packs,
      LongSupplier clock,
      Consumer<Slice> to) {
    this.databases = databases;
    this.database = database;
    this.keys = options.keys();
    this.replaces = options.replaces();
    this.isInCluster = isInCluster;
    this.format = format;
    this.payload = new DumpPayload(format);
    this.packs = packs;
    this.clock = clock;
    this.to = to;
  }

  /// Whether there are more.
  boolean areMore() {
    return next < keys.size();
  }

  /// Packs some more: less than a millisecond's work, unless a string is very long.
  ///
  /// @return the key whose command is whole now; null if one has died, or is so large that it takes longer
  Slice pack() {
    Slice key = keys.get(next);
    Keyspace keyspace = databases.get(database);
    int handle = keyspace.peek(key);
    if (handle == Keyspace.NONE) {
      dropLarge();
      next++;
      return null;
    }
    if (large == null) {
      large = PayloadSlices.of(format, keyspace, handle, packs);
    }
    if (large != null && large.step()) {
      return null;
    }
    List<Slice> chunks =
        large == null
            ? List.of(Slice.of(payload.of(keyspace, handle, packs)))
            : List.copyOf(large.chunks());
    dropLarge();
    send(key, ttlMillis(keyspace, handle), chunks);
    next++;
    return key;
  }

  /// How long the key has still to live there, at least 1; 0 means for ever.
  private long ttlMillis(Keyspace keyspace, int handle) {
    long deadline = keyspace.expiry().deadlineMillis(handle);
    return deadline == Expiry.NO_DEADLINE ? 0 : Math.max(1, deadline - clock.getAsLong());
  }

  private void send(Slice key, long ttlMillis, List<Slice> chunks) {
    writer.array(replaces ? 5 : 4);
    writer.bulk(isInCluster ? "RESTORE-ASKING" : "RESTORE");
    writer.bulk(key);
    writer.bulk(Long.toString(ttlMillis));
    text("$" + chunks.stream().mapToLong(Slice::length).sum() + "\r\n");
    for (Slice chunk : chunks) {
      if (chunk.length() > COPIED_BYTES_MAX) {
        flush();
        to.accept(chunk);
      } else {
        writer.raw(chunk.array(), chunk.offset(), chunk.offset() + chunk.length());
      }
    }
    text("\r\n");
    if (replaces) {
      writer.bulk("REPLACE");
    }
    if (writer.size() > COPIED_BYTES_MAX) {
      flush();
    }
  }

  private void text(String ascii) {
    Slice bytes = Slice.of(ascii);
    writer.raw(bytes.array(), bytes.offset(), bytes.offset() + bytes.length());
  }

  /// Sends what has gathered.
  void flush() {
    if (writer.size() > 0) {
      to.accept(Slice.of(writer.bytes()));
      writer.clear();
    }
  }

  private void dropLarge() {
    if (large != null) {
      large.close();
      large = null;
    }
  }

  /// Begins anew: nothing of what was sent has arrived.
  void restart() {
    dropLarge();
    writer.clear();
    next = 0;
  }

  /// No more are wanted.
  @Override
  public void close() {
    dropLarge();
  }
}
