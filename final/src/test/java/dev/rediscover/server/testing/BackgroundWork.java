package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Waits until INFO reports no background work. Prefer [RunningServer#awaitIdle()], which also
/// covers work that INFO does not report.
public final class BackgroundWork {
  private static final Pattern PENDING =
      Pattern.compile(
          "(rdb_bgsave_in_progress|aof_rewrite_in_progress|aof_rewrite_scheduled"
              + "|aof_pending_bio_fsync|lazyfree_pending_objects|raft_snapshot_in_progress)"
              + ":[1-9].*");

  private BackgroundWork() {}

  /// Waits for the server behind a connection, which may be a real Redis.
  public static void awaitIdle(Wire wire) {
    awaitNone(() -> pending(wire.ask("INFO")));
  }

  static void awaitNone(Supplier<List<String>> pending) {
    Poll.until(
        () -> "the server is idle: " + pending.get(), Poll.limit(6), () -> pending.get().isEmpty());
  }

  static List<String> pending(String info) {
    assertThat(info).contains("# Persistence");
    return info.lines().filter(PENDING.asMatchPredicate()).toList();
  }
}
