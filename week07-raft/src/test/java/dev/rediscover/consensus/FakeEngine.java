package dev.rediscover.consensus;

import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;

/// An engine that records its calls, and whose futures the test completes.
final class FakeEngine implements RedisEngine {
  static final String EMPTY = "load(null)";

  final BlockingGuard guard = new BlockingGuard();

  /// Each entry as its position and its bytes in hexadecimal.
  final List<String> entries = new ArrayList<>();

  /// The content of each loaded snapshot, or [#EMPTY].
  final List<String> loads = new ArrayList<>();

  final List<CompletableFuture<Void>> applies = new ArrayList<>();
  final List<CompletableFuture<TermIndex>> saves = new ArrayList<>();
  volatile boolean appliedOnCallingThread;
  IOException loadFailure;

  /// Runs before `apply` or `save` returns, so it can complete the future of that call.
  Runnable beforeReturn = () -> {};

  private Path file;

  @Override
  public CompletableFuture<Void> apply(TermIndex position, byte[] entry) {
    entries.add(position + " " + HexFormat.of().formatHex(entry));
    appliedOnCallingThread = guard.isCaller();
    applies.add(guard.pending());
    beforeReturn.run();
    return applies.getLast();
  }

  @Override
  public void load(Path snapshot) throws IOException {
    if (loadFailure != null) {
      throw loadFailure;
    }
    loads.add(snapshot == null ? EMPTY : Files.readString(snapshot));
  }

  @Override
  public CompletableFuture<TermIndex> save(Path into) {
    file = into;
    saves.add(guard.pending());
    beforeReturn.run();
    return saves.getLast();
  }

  /// Completes the snapshot in progress at this index of term 2.
  void completeSave(long index) {
    completeSave(index, TermIndex.valueOf(2, index));
  }

  void completeSave(long index, TermIndex last) {
    Unchecked.run(() -> Files.writeString(file, "data through " + index));
    saves.getLast().complete(last);
  }

  /// Whether the file of the latest `save` is still where the engine wrote it.
  boolean hasUnregisteredFile() {
    return Files.exists(file);
  }

  /// Fails the snapshot in progress, and leaves a partial file.
  void failSave() {
    Unchecked.run(() -> Files.writeString(file, "da"));
    saves.getLast().completeExceptionally(new IOException("the disk is full"));
  }

  /// Completes the snapshot in progress with a file that cannot be registered.
  void loseSave() {
    Unchecked.run(() -> Files.deleteIfExists(file));
    saves.getLast().complete(TermIndex.valueOf(2, Long.MAX_VALUE));
  }
}
