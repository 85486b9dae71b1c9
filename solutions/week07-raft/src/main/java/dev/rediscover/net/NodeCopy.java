package dev.rediscover.net;

import dev.rediscover.consensus.Place;
import dev.rediscover.resp.RespWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Your store as a deterministic state machine: only log entries change it, each at its own
/// timestamp. All fields are inherited, including `node`, the session `log` and the position `last`.
final class NodeCopy extends NodeCopyBase {
  /// @param clock this machine's own, in milliseconds since 1970
  NodeCopy(LongSupplier clock) {
    this.clock = clock;
    node = new SingleNode(() -> entryMillis == 0 ? clock.getAsLong() : entryMillis);
    node.inside(() -> node.follow(true));
  }

  /// Exercise 8.1: executes the entry's command in its database and at its timestamp, and records
  /// `at` as the last applied entry. The result is the RESP reply, even if that is an error.
  @Override
  public CompletableFuture<byte[]> apply(Place at, byte[] entry) {
    AgreedCommand command = AgreedCommand.read(entry);
    var reply = new RespWriter();
    // exercise 8.1 begin: execute the entry deterministically and record its position
    at(
        command.millis(),
        () -> {
          log.select(command.database());
          run(command.resp(), reply);
          last = at;
        });
    return CompletableFuture.completedFuture(reply.bytes());
    // exercise 8.1 end
  }

  /// Runs a task under the store's lock, with the clock set to `millis`.
  private void at(long millis, Runnable task) {
    runAtTimestamp(millis, task);
  }

  private void run(byte[] resp, RespWriter reply) {
    executeInLogSession(resp, reply);
  }

  /// Exercise 8.2: writes a snapshot. The future completes with the last entry that the file
  /// includes, or exceptionally if the file cannot be written.
  @Override
  public CompletableFuture<Place> save(Path file) {
    var saved = new CompletableFuture<Place>();
    // exercise 8.2 begin: write a snapshot and report the last entry in it
    node.inside(() -> {
      try {
        write(file);
        saved.complete(last);
      } catch (IOException failed) {
        saved.completeExceptionally(failed);
      }
    });
    return saved;
    // exercise 8.2 end
  }

  private void write(Path path) throws IOException {
    writeRdbFile(path);
  }

  /// Exercise 8.2: replaces the contents of all databases with the snapshot, or with nothing if it
  /// is null. Throws if the file is missing or damaged.
  @Override
  public void load(Path snapshot) throws IOException {
    node.enter();
    try {
      // exercise 8.2 begin: replace all data with the snapshot
      for (int i = 0; i < node.databases().count(); i++) {
        node.databases().clear(i);
      }
      if (snapshot != null) {
        read(snapshot);
      }
      // exercise 8.2 end
    } finally {
      node.leave();
    }
  }

  private void read(Path path) throws IOException {
    readRdbFile(path);
  }
}
