package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/// What a server makes of the log. Every server of the group has one, and all come to the same.
///
/// Thread: those of the log, one call at a time. Whatever takes long is done elsewhere and ends a future.
public interface Copy {
  /// Takes the next entry that is committed.
  ///
  /// @return the reply to the client. It must not wait for a later entry, because Ratis waits for
  ///     it before each snapshot
  CompletableFuture<byte[]> apply(Place at, byte[] entry);

  /// Forgets all, and begins with a snapshot.
  ///
  /// @param snapshot the file, or null to begin with nothing
  void load(Path snapshot) throws IOException;

  /// Writes all that it has into a file.
  ///
  /// @return ends when the file is whole, and everything in it is committed: the last entry that it holds
  CompletableFuture<Place> save(Path file);
}
