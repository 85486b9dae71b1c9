package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PacedAppendsTest {
  private final List<Integer> appended = new ArrayList<>();
  private final List<CompletableFuture<Void>> commits = new ArrayList<>();
  private final PacedAppends appends = new PacedAppends(this::append, Runnable::run, 2);

  private CompletableFuture<Void> append(List<byte[]> chunks) {
    chunks.forEach(chunk -> appended.add(chunk.length));
    commits.add(new CompletableFuture<>());
    return commits.getLast();
  }

  /// Chunks that are identified by their lengths.
  private static List<byte[]> batch(int... lengths) {
    return IntStream.of(lengths).mapToObj(byte[]::new).toList();
  }

  @Test
  void largeBatch_isAppendedInParts_andTheNextBatchWaitsBehindIt() {
    CompletableFuture<Void> large = appends.append(batch(1, 2, 3));
    CompletableFuture<Void> small = appends.append(batch(4));
    assertThat(appended).containsExactly(1, 2);
    commits.get(0).complete(null);
    assertThat(appended).containsExactly(1, 2, 3);
    assertThat(large).isNotDone();
    commits.get(1).complete(null);
    assertThat(large).isCompleted();
    assertThat(appended).containsExactly(1, 2, 3, 4);
    assertThat(small).isNotDone();
  }

  @Test
  void failedPart_isFollowedByNothing_untilTheLeadershipEnds() {
    CompletableFuture<Void> large = appends.append(batch(1, 2, 3));
    commits.getFirst().completeExceptionally(new IOException("not the leader"));
    assertThat(large).isCompletedExceptionally();
    assertThat(appends.append(batch(4))).isCompletedExceptionally();
    appends.reset();
    assertThat(appends.append(batch(5))).isNotDone();
    assertThat(appended).containsExactly(1, 2, 5);
  }
}
