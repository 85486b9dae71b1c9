package dev.rediscover.server.migration;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RecordSink;
import dev.rediscover.persistence.Snapshot;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import dev.rediscover.types.stream.StreamParts;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/// The keys of some slots as they were at one moment, sent as commands while clients go on changing them.
///
/// A string goes as a SET, which is the cheapest command that makes it there; anything else as a RESTORE. Commands
/// are handed to the connection by the hundred kilobytes. A large collection is frozen instead, and
/// follows at the end in pieces: see [CollectionTransfer].
///
/// Thread: engine.
final class SlotSnapshot implements RecordSink, AutoCloseable {
  private static final int HANDLES = 64;
  private static final long SLICE_NANOS = 500_000;
  private static final int BATCH_BYTES = 128 << 10;
  private static final long LARGE_BYTES = 1 << 20;
  static final long UNSENT_BYTES_MAX = 4 << 20;
  private static final Slice CRLF = Slice.of("\r\n");
  private static final Slice SET = Slice.of("SET");
  private static final Slice AT_MILLI = Slice.of("PXAT");
  private static final Slice RESTORE = Slice.of("RESTORE");
  private static final Slice REPLACE = Slice.of("REPLACE");
  private static final Slice ABSOLUTE = Slice.of("ABSTTL");

  private final NodeContext context;
  private final SlotSet slots;
  private final SlotLink link;
  private final Runnable whenSent;
  private final LongPredicate mayBuffer;
  private final Consumer<String> onFailure;
  private final CollectionFormats formats;
  private final DumpPayload payload;
  private final Deque<CollectionTransfer> transfers = new ArrayDeque<>();
  private final RespWriter batch = new RespWriter(4 * BATCH_BYTES, null);
  private final Slice key = new Slice();
  private final Slice string = new Slice();
  private final Snapshot snapshot;
  private boolean isOver;
  private long commands;
  private long frozenBytes;

  /// Begins: the moment is now. It goes on by itself.
  ///
  /// @param whenSent is run when the connection has all of it
  /// @param mayBuffer gets the size of each value; the snapshot stops for good if it says no
  /// @param onFailure gets the error if a plugin cannot save a value; the snapshot has stopped then
  SlotSnapshot(
      NodeContext context,
      CollectionFormats formats,
      SlotSet slots,
      SlotLink link,
      Runnable whenSent,
      LongPredicate mayBuffer,
      Consumer<String> onFailure) {
    this.onFailure = onFailure;
    this.mayBuffer = mayBuffer;
    this.context = context;
    this.slots = slots;
    this.link = link;
    this.whenSent = whenSent;
    this.formats = formats;
    payload = new DumpPayload(formats);

    snapshot = new Snapshot(context.engine().databases(), this);
    context.loop().nextTurn(this::walk);
  }

  /// A part of each turn, unless the target doesn't take it.
  private void walk() {
    if (isOver) {
      return;
    }
    long start = System.nanoTime();
    boolean more = true;
    while (more && !isFull() && System.nanoTime() - start < SLICE_NANOS) {
      more = snapshot.step(HANDLES);
    }
    if (isOver) {
      return;
    }
    handOver();
    boolean isWaiting = !more && !sendCollections(start);
    if (isOver) {
      return;
    }
    frozenBytes = transfers.stream().mapToLong(CollectionTransfer::bytes).sum();
    if (!more && transfers.isEmpty()) {
      whenSent.run();
    } else if (isFull() || isWaiting) {
      context.loop().schedule(this::walk, 1);
    } else {
      context.loop().nextTurn(this::walk);
    }
  }

  /// Sends pieces until the time slice ends, and returns false if the next one is not ready.
  private boolean sendCollections(long start) {
    try {
      while (!isOver
          && !transfers.isEmpty()
          && !isFull()
          && System.nanoTime() - start < SLICE_NANOS) {
        CollectionTransfer transfer = transfers.getFirst();
        CollectionTransfer.Piece piece = transfer.poll();
        if (piece != null) {
          if (admit(piece.bytes().length())) {
            commands += piece.commands();
            link.write(piece.bytes());
          }
        } else if (transfer.isComplete()) {
          transfers.removeFirst().close();
        } else if (!transfer.step()) {
          return false;
        }
      }
    } catch (IOException | OutOfMemoryError failed) {
      isOver = true;
      onFailure.accept("cannot send a large collection: " + failed.getMessage());
    }
    return true;
  }

  private boolean admit(long bytes) {
    isOver |= !mayBuffer.test(bytes);
    return !isOver;
  }

  /// Freezes the current key's value if it can be sent in pieces, and returns whether it can.
  private boolean freeze(Keyspace keyspace, Value value, long deadlineMillis) {
    KeptValue frozen = null;
    if (value instanceof StreamValue stream) {
      if (admit(StreamParts.groupBytes(stream))) {
        command(RESTORE, key, Slice.of("0"), Slice.of(payload.ofGroups(stream)), REPLACE);
        frozen = StreamParts.keepEntries(stream);
      }
    } else if (value instanceof CollectionValue collection
        && value.type() != null
        && admit(value.bytes() / Math.max(1, collection.size()))) {
      frozen = formats.keep(value, keyspace);
    }
    if (frozen != null) {
      transfers.add(new CollectionTransfer(key.copy(), deadlineMillis, value, frozen));
    }
    return frozen != null;
  }

  @Override
  public boolean isFull() {
    return link.unsentBytes() > UNSENT_BYTES_MAX;
  }

  @Override
  public void write(int database, Keyspace keyspace, int handle) {
    if (isOver || !slots.has(Slots.of(keyspace.key(handle, key)))) {
      return;
    }
    long bytes = keyspace.usedBytes(handle);
    long deadlineMillis = keyspace.expiry().deadlineMillis(handle);
    if ((bytes > LARGE_BYTES && freeze(keyspace, keyspace.object(handle), deadlineMillis))
        || !admit(bytes)) {
      return;
    }
    boolean isForever = deadlineMillis == Expiry.NO_DEADLINE;
    if (keyspace.object(handle) != null) {
      Slice until = Slice.of(isForever ? "0" : Long.toString(deadlineMillis));
      try {
        Slice value = Slice.of(payload.of(keyspace, handle, false));
        command(RESTORE, key, until, value, REPLACE, ABSOLUTE);
      } catch (RespError pluginFailure) {
        isOver = true;
        onFailure.accept(pluginFailure.getMessage());
      }
    } else if (isForever) {
      command(SET, key, keyspace.string(handle, string));
    } else {
      Slice until = Slice.of(Long.toString(deadlineMillis));
      command(SET, key, keyspace.string(handle, string), AT_MILLI, until);
    }
    if (batch.size() > BATCH_BYTES) {
      handOver();
    }
  }

  private void command(Slice... words) {
    commands++;
    batch.array(words.length);
    for (Slice word : words) {
      if (word.length() <= BATCH_BYTES) {
        batch.bulk(word);
      } else {
        // The batch would grow to this size, and then double for the terminator.
        handOver();
        link.write(Slice.of("$" + word.length() + "\r\n"));
        link.write(word);
        link.write(CRLF);
      }
    }
  }

  private void handOver() {
    link.write(Slice.of(batch.array(), 0, batch.size()));
    batch.clear();
  }

  /// The number of commands that were sent.
  long commands() {
    return commands;
  }

  /// The memory that the frozen collections took at the end of the last time slice.
  long frozenBytes() {
    return frozenBytes;
  }

  @Override
  public void close() {
    isOver = true;
    snapshot.close();
    transfers.forEach(CollectionTransfer::close);
    transfers.clear();
  }
}
