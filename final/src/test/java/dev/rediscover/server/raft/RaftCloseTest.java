package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.RedisEngine;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.rpc.EvictionStop;
import dev.rediscover.server.raft.storage.RaftFolder;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Closing the Raft log must not deadlock, because a deposed leader closes it to roll back.
@Timeout(120)
class RaftCloseTest {
  private static final AgreedLogs.Customizer ALWAYS_EVICTS =
      new AgreedLogs.Customizer() {
        @Override
        public void configure(RaftProperties properties, Parameters parameters) {
          RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(1));
        }
      };

  private static final class Idle implements RedisEngine {
    @Override
    public CompletableFuture<Void> apply(TermIndex at, byte[] entry) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void load(Path snapshot) {}

    @Override
    public CompletableFuture<TermIndex> save(Path file) {
      return CompletableFuture.failedFuture(new IOException("no snapshots here"));
    }
  }

  private static AgreedLogs open(Member self, Path folder, List<AgreedLogs.Customizer> customizers)
      throws IOException {
    Idle idle = new Idle();
    return AgreedLogs.open(self, folder, LogSettings.DEFAULT, new Cuts(), _ -> idle, customizers);
  }

  /// Whether a thread of this member is blocked inside a method of the log.
  private static boolean isWaitingIn(Member member, String method) {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(each -> each.getKey().getName().contains("_" + member.port()))
        .filter(each -> each.getKey().getState() == Thread.State.WAITING)
        .flatMap(each -> Arrays.stream(each.getValue()))
        .anyMatch(frame ->
            frame.getClassName().equals(SegmentedRaftLog.class.getName())
                && frame.getMethodName().equals(method));
  }

  @Test
  void close_whileTheLogIsOpening_releasesTheFolder(@TempDir Path folder) throws IOException {
    int port = RaftGroup.freePort();
    String[] settings = {
      "dir", folder.toString(), "port", "" + port, "raft-members", "127.0.0.1:" + port
    };

    RunningServer.startedNow(settings).close();

    assertThat(folder.resolve("raft")).isNotEmptyDirectory();
    RaftFolder.lock(folder.resolve("raft")).close();
  }

  @Test
  void failedOpening_leavesNoThreadThatRetainsTheLog(@TempDir Path folder) throws IOException {
    Member self = new Member("127.0.0.1", RaftGroup.freePort());
    Path current;
    try (AgreedLogs logs = open(self, folder, List.of())) {
      current =
          logs.join(0, List.of())
              .division()
              .getRaftStorage()
              .getStorageDir()
              .getCurrentDir()
              .toPath();
    }
    Files.writeString(current.resolve("log_0-1"), "not a log segment");

    assertThatThrownBy(() -> open(self, folder, List.of()))
        .hasMessageContaining("Failed to initRaftLog");
    Poll.soon("the eviction thread ends", () -> !hasEvictionThread(self));
  }

  private static boolean hasEvictionThread(Member member) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().matches(".*_" + member.port() + "@.*cacheEviction.*"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void close_whileTheCacheEvictionWantsTheLock_returns(boolean byRatis, @TempDir Path folder)
      throws Exception {
    Member self = new Member("127.0.0.1", RaftGroup.freePort());
    var stop = new EvictionStop();
    AgreedLogs logs =
        open(self, folder, byRatis ? List.of(ALWAYS_EVICTS, stop) : List.of(ALWAYS_EVICTS));
    var division = logs.join(0, List.of()).division();
    var log = (SegmentedRaftLog) division.getRaftLog();
    stop.protect(log);
    Runnable close = byRatis ? () -> IOUtils.cleanup(null, division) : () -> OpenLog.close(logs);
    var metadata = MetadataProto.newBuilder().setCommitIndex(0);
    log.appendEntry(LogEntryProto.newBuilder().setTerm(1).setMetadataEntry(metadata).build())
        .join();
    Field eviction = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
    eviction.setAccessible(true);

    CompletableFuture<Void> closed;
    try (AutoCloseableLock _ = log.writeLock()) {
      closed =
          CompletableFuture.runAsync(
              close, Thread.ofPlatform().daemon().name("close_" + self.port())::start);
      Poll.until("the close waits for the lock", () -> isWaitingIn(self, "close"));
      ((AwaitToRun) eviction.get(log)).signal();
      Poll.until(
          "the eviction waits for it too, or has stopped",
          () -> isWaitingIn(self, "checkAndEvictCache") || !hasEvictionThread(self));
    }
    Poll.until("the log is closed", closed::isDone);
    assertThat(closed).isCompleted();
    if (byRatis) {
      OpenLog.close(logs);
    }
  }
}
