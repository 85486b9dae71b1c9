package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.storage.RaftFolder;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ScriptedLeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the leader of one real follower, whose disk it can stall.
@Timeout(120)
class DurableRepliesTest {
  /// The follower must not start an election.
  private static final LogSettings SETTINGS = new LogSettings(1_000, false, 600_000);

  private final Member leader = new Member("127.0.0.1", FreePorts.next());
  private final Member follower = new Member("127.0.0.1", FreePorts.next());
  private final ScriptedLeader script = new ScriptedLeader(leader, follower);
  private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);
  private volatile Runnable whileOpening = () -> {};
  private AgreedLogs logs;
  private RaftLog log;

  @TempDir Path directory;

  @AfterEach
  void close() throws IOException {
    disk.complete(null);
    script.close();
    logs.close();
  }

  @Test
  void duplicate_isAcknowledgedOnlyOnceItIsOnDisk() throws IOException {
    start();
    append(1, 0).join();
    disk = new CompletableFuture<>();
    var _ = append(1, 1);
    Poll.until("the entry is in the cache", () -> log.getNextIndex() == 2);

    assertHeldUntilFlushed(1, 1);
  }

  @Test
  void duplicate_isNotCoveredByTheFlushOfTheEntryThatItReplaces() throws IOException {
    start();
    append(1, 0).join();
    append(1, 1).join();
    disk = new CompletableFuture<>();
    // This write holds up the truncation, so the flush index stays at 1.
    var _ = append(1, 2);
    Poll.until("the entry is in the cache", () -> log.getNextIndex() == 3);
    var _ = append(2, 1);
    Poll.until("the cache is truncated", () -> TermIndex.valueOf(2, 1).equals(log.getTermIndex(1)));

    assertHeldUntilFlushed(2, 1);
  }

  @Test
  void duplicates_onConcurrentStreams_areAllAcknowledged() throws IOException {
    start();
    for (long next = 0; next < 100; next++) {
      long index = next;
      var replies = Stream.generate(() -> append(1, index)).limit(8).toList();
      assertThat(replies).map(reply -> reply.join().getMatchIndex()).containsOnly(index);
    }
  }

  private void assertHeldUntilFlushed(long term, long index) {
    var duplicate = append(term, index);
    // These round trips give a premature reply the time to arrive.
    for (int i = 0; i < 20; i++) {
      assertThat(heartbeat(term, index).getMatchIndex()).isLessThan(index);
    }
    assertThat(duplicate).isNotDone();

    disk.complete(null);
    assertThat(duplicate.join().getMatchIndex()).isEqualTo(index);
  }

  @Test
  void heartbeat_replacesALostAcknowledgement() throws IOException {
    start();
    append(1, 0).join();
    append(1, 1).join();

    assertThat(heartbeat(1, 1).getMatchIndex()).isEqualTo(1);
  }

  @Test
  void snapshot_thatArrivesWhileTheLogOpens_isRefused() throws IOException {
    var outcome = new CompletableFuture<Throwable>();
    whileOpening =
        () -> {
          var chunk = SnapshotChunkProto.newBuilder().setTermIndex(entry(1, 9).toProto());
          var request =
              InstallSnapshotRequestProto.newBuilder().setLeaderTerm(1).setSnapshotChunk(chunk);
          outcome.complete(script.send(request).handle((_, failure) -> failure).join());
        };
    start();

    assertThat(outcome.join()).hasMessageContaining("the log is not open");
    assertThat(append(1, 0).join().getMatchIndex()).isZero();
  }

  private void start() throws IOException {
    var cuts = new Cuts();
    var transport =
        new RaftTransport(
            SETTINGS,
            new RaftSecret("", false),
            new LoopbackRule(new Config()),
            RaftFolder.lock(directory),
            cuts);
    logs =
        AgreedLogs.open(
            follower, directory, SETTINGS, cuts, _ -> null, List.of(transport, new Follower()));
    log = logs.join(0, List.of(leader, follower)).division().getRaftLog();
    transport.acceptCalls();
  }

  private final class Follower extends BaseStateMachine implements AgreedLogs.Customizer {
    @Override
    public void configure(RaftProperties properties, Parameters parameters) {
      RatisReplication.configure(properties);
    }

    @Override
    public StateMachine stateMachine(StateMachine original) {
      return this;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage)
        throws IOException {
      super.initialize(server, id, storage);
      whileOpening.run();
    }

    /// Ratis waits for this before it syncs the log.
    @Override
    public CompletableFuture<Void> flush(long index) {
      return disk;
    }
  }

  private static TermIndex entry(long term, long index) {
    return TermIndex.valueOf(term, index);
  }

  /// Sends one entry, which follows an entry of term 1.
  private CompletableFuture<AppendEntriesReplyProto> append(long term, long index) {
    var content =
        StateMachineLogEntryProto.newBuilder().setClientId(ClientId.randomId().toByteString());
    var request =
        script
            .request(term)
            .addEntries(
                LogEntryProto.newBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .setStateMachineLogEntry(content));
    if (index > 0) {
      request.setPreviousLog(entry(1, index - 1).toProto());
    }
    return script.send(request);
  }

  private AppendEntriesReplyProto heartbeat(long term, long previousIndex) {
    var request = script.request(term).setPreviousLog(entry(term, previousIndex).toProto());
    return script.send(request).join();
  }
}
