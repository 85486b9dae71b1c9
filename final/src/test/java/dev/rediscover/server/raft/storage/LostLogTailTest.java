package dev.rediscover.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RaftHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A log that has lost whole entries restricts the member's vote, but the states that a crash or an
/// older release leaves do not.
@Timeout(120)
class LostLogTailTest {
  private static final int SEGMENT_HEADER_BYTES = 8;

  /// A stopped group of two, with a closed and an open segment.
  private static RaftHosts original;

  @TempDir private Path temporary;
  private Path folder;
  private Path segment;
  private Path mark;

  @BeforeAll
  static void writeTwoSegments(@TempDir Path shared) throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(shared, 2)) {
      original = group;
      group.startAll("raft-election-timeout", RaftGroup.STABLE_TIMEOUT);
      group.set("a", "1");
      group.stopAll();
      // A new term starts a new segment.
      group.startAll("raft-election-timeout", RaftGroup.STABLE_TIMEOUT);
      group.set("b", "2");
      group.awaitCaughtUp(0, 2);
      Path open = openSegment();
      Poll.until("the mark", () -> markedIndex(open.getParent().getParent()) > firstIndex(open));
    }
  }

  private static Path openSegment() throws IOException {
    return original.files(0, "log_inprogress_\\d+").getFirst();
  }

  private static long firstIndex(Path open) {
    return Long.parseLong(open.getFileName().toString().replace("log_inprogress_", ""));
  }

  private static long markedIndex(Path group) {
    return Unchecked.get(() -> CommitMark.read(group));
  }

  @BeforeEach
  void copyTheFolder() throws IOException {
    folder = temporary.resolve("raft");
    FileTrees.copy(original.raftFolder(0), folder);
    segment = folder.resolve(original.raftFolder(0).relativize(openSegment()));
    mark = CommitMark.file(segment.getParent().getParent());
  }

  private boolean restrictsItsVote() throws IOException {
    // The members in the log count, and not an outdated raft-members.
    try (RaftFolder locked = RaftFolder.lock(folder)) {
      locked.recover(1);
      return locked.isCatchingUp();
    }
  }

  @Test
  void missingOpenSegment_isDetected() throws IOException {
    Files.delete(segment);
    assertThat(restrictsItsVote()).isTrue();
    assertThat(restrictsItsVote()).as("after another restart").isTrue();
  }

  @Test
  void cutAtAnEntryBoundary_isDetected() throws IOException {
    Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), SEGMENT_HEADER_BYTES));
    assertThat(restrictsItsVote()).isTrue();
  }

  @Test
  void crashBetweenTwoSegments_isNoLoss() throws IOException {
    long first = firstIndex(segment);
    long last = RaftSegmentScan.of(segment, first).lastIndex();
    Files.move(segment, segment.resolveSibling("log_" + first + "-" + last));
    assertThat(restrictsItsVote()).isFalse();
  }

  @Test
  void tornOrMissingMark_isNoLoss() throws IOException {
    byte[] intact = Files.readAllBytes(mark);
    for (int i = 0; i < intact.length; i++) {
      byte[] torn = intact.clone();
      torn[i] ^= 0x40;
      Files.write(mark, torn);
      assertThat(restrictsItsVote()).isFalse();
      Files.write(mark, Arrays.copyOf(intact, i));
      assertThat(restrictsItsVote()).isFalse();
    }
    Files.delete(mark);
    assertThat(restrictsItsVote()).isFalse();
  }
}
