package dev.rediscover.server.raft;

import static dev.rediscover.server.raft.RaftDisk.RESERVE_BYTES;
import static dev.rediscover.server.raft.RaftDisk.RESUME_BYTES;
import static dev.rediscover.server.raft.RaftDisk.SNAPSHOT_RETRY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// When a member counts its disk as full, and when it retries a snapshot.
class RaftDiskTest {
  private long free = 100 << 20;
  private long now;
  private final RaftDisk disk = new RaftDisk(() -> free, () -> now);

  private boolean isFullAt(long freeBytes) {
    free = freeBytes;
    return disk.isFull();
  }

  @Test
  void fullDisk_staysFullUntilTheLogCanPreallocate() {
    assertThat(isFullAt(RESERVE_BYTES)).isFalse();
    assertThat(isFullAt(RESERVE_BYTES - 1)).isTrue();
    assertThat(isFullAt(RESUME_BYTES - 1)).isTrue();
    assertThat(isFullAt(RESUME_BYTES)).isFalse();
    assertThat(isFullAt(RESERVE_BYTES)).isFalse();
  }

  @Test
  void failedSnapshot_isRetriedAfterTheDelay() {
    disk.onSnapshotStarted();
    disk.onSnapshotFailed();
    now += SNAPSHOT_RETRY_MILLIS - 1;
    assertThat(disk.maySnapshot()).isFalse();
    now++;
    assertThat(disk.maySnapshot()).isTrue();
  }

  @Test
  void failedSnapshot_isRetriedOnceTheDiskHasMoreSpaceThanItHadThen() {
    long before = free;
    disk.onSnapshotStarted();
    free = 0;
    disk.onSnapshotFailed();
    free = before;
    assertThat(disk.maySnapshot()).as("the partial file was deleted").isFalse();
    free += RESERVE_BYTES;
    assertThat(disk.maySnapshot()).isTrue();
  }
}
