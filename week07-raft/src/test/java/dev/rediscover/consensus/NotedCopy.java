package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A copy that notes what it's asked for, and takes as long as the test wants.
final class NotedCopy implements Copy, Leadership {
  final List<String> taken = new ArrayList<>();
  final List<CompletableFuture<byte[]>> answers = new ArrayList<>();
  final List<CompletableFuture<Place>> saves = new ArrayList<>();
  final List<String> loads = new ArrayList<>();
  String loaded = "Copy.load was never called";
  final BlockingGuard guard = new BlockingGuard();
  byte[] lastEntry;
  volatile boolean appliedOnCallingThread;
  IOException loadFailure;

  /// If set, `save` fails with this before it returns.
  IOException saveFailure;

  /// If set, `save` completes at this position before it returns, as `NodeCopy` does.
  Place savedAtOnce;

  /// Runs before `apply` returns, so it can complete the entry's future, as `NodeCopy` does.
  Runnable duringApply = () -> {};

  private Path file;

  @Override
  public CompletableFuture<byte[]> apply(Place at, byte[] entry) {
    taken.add(at.term() + "/" + at.index() + " " + new String(entry, StandardCharsets.UTF_8));
    lastEntry = entry;
    appliedOnCallingThread = guard.isCaller();
    answers.add(guard.pending());
    duringApply.run();
    return answers.getLast();
  }

  /// Answers an entry that it has taken.
  void answer(int which, String text) {
    answers.get(which).complete(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void load(Path snapshot) throws IOException {
    if (loadFailure != null) {
      throw loadFailure;
    }
    loaded = snapshot == null ? "Copy.load(null)" : Files.readString(snapshot);
    loads.add(loaded);
  }

  @Override
  public CompletableFuture<Place> save(Path into) {
    file = into;
    saves.add(guard.pending());
    if (saveFailure != null) {
      saves.getLast().completeExceptionally(saveFailure);
    } else if (savedAtOnce != null) {
      try {
        saved("grape 414", savedAtOnce);
      } catch (IOException failed) {
        throw new AssertionError(failed);
      }
    }
    return saves.getLast();
  }

  /// Ends the snapshot that is on its way.
  void saved(String content, Place last) throws IOException {
    Files.writeString(file, content);
    saves.getLast().complete(last);
  }

  @Override
  public void lead() {}

  @Override
  public void follow(Member leader) {}
}
