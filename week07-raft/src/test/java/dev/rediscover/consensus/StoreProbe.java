package dev.rediscover.consensus;

import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Path;
import org.apache.ratis.client.RaftClient;

/// Finds out which of the later exercises the store has, by trying them on a scratch copy. A lab
/// cannot tell from a placeholder, because the reference replaces an exercise that is not started.
final class StoreProbe {
  private StoreProbe() {}

  static boolean hasSnapshots(Path folder) {
    return works(() -> {
      StoreFixture store = StoreFixture.start(folder.resolve("probe"));
      store.apply(1, "SET k 1");
      store.machine.takeSnapshot();
      StoreFixture.start(folder.resolve("probe-follower")).install(store);
      return true;
    });
  }

  /// Whether a [SessionClient] can write to the store.
  static boolean hasSessions(Path folder) {
    var store = new StoreFixture(folder);
    return works(() -> {
      try (RaftClient client = ScriptedConnection.client((_, text) -> store.apply(1, text))) {
        return "OK".equals(new SessionClient(client, 1).write("SET k 1"));
      } catch (IllegalArgumentException unknownCommand) {
        return false;
      }
    });
  }

  private static boolean works(Unchecked.Query<Boolean> attempt) {
    try {
      return Unchecked.get(attempt);
    } catch (UnsupportedOperationException thrown) {
      if (NotDone.in(thrown).isEmpty()) {
        throw thrown;
      }
      return false;
    }
  }
}
