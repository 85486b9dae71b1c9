package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.junit.jupiter.api.Test;

/// The description of a group and the settings of its members. No server is started.
@Exercise(value = "8.1", points = 4)
@Step(2)
@SeeHint(3)
class StoreServerTest {
  private static final Path DIRECTORY = Path.of("data", "b");

  private static RaftProperties properties() {
    RaftPeer self = RaftPeer.newBuilder().setId("b").setAddress("127.0.0.2:7002").build();
    return StoreServer.properties(self, DIRECTORY);
  }

  @Test
  @SeeHint(4)
  void group_hasTheGivenIdAndMembers() {
    var id = new UUID(4, 14);
    RaftGroup group = StoreServer.group(id, Map.of("a", "127.0.0.1:7001", "b", "127.0.0.2:7002"));
    rule("the group has the given ID, which all of its servers and clients must share")
        .expect(id)
        .got(group.getGroupId().getUuid());
    rule("each member is a peer with its name as the ID, and its address")
        .expect(List.of("a at 127.0.0.1:7001", "b at 127.0.0.2:7002"))
        .got(
            group.getPeers().stream()
                .map(peer -> peer.getId() + " at " + peer.getAddress())
                .sorted()
                .toList());
  }

  @Test
  void member_hasItsOwnDirectoryAndAddress() {
    RaftProperties properties = properties();
    rule("the storage directory is the given one")
        .expect(List.of(DIRECTORY.toAbsolutePath()))
        .got(
            RaftServerConfigKeys.storageDir(properties).stream()
                .map(file -> file.toPath().toAbsolutePath())
                .toList());
    rule("a server listens only on the host and port of its own address")
        .expect("127.0.0.2:7002")
        .got(GrpcConfigKeys.Server.host(properties) + ":" + GrpcConfigKeys.Server.port(properties));
  }

  @Test
  void electionsAndReads_areSafe() {
    RaftProperties properties = properties();
    rule("properties applies StoreTuning: the election timeout is between 500 and 1,000 ms")
        .expect(List.of(500L, 1000L))
        .got(
            List.of(
                Rpc.timeoutMin(properties).toLong(TimeUnit.MILLISECONDS),
                Rpc.timeoutMax(properties).toLong(TimeUnit.MILLISECONDS)));
    rule("properties applies StoreTuning: reads use ReadIndex")
        .expect(Read.Option.LINEARIZABLE)
        .got(Read.option(properties));
    rule("properties applies StoreTuning: a follower does not combine AppendEntries requests")
        .expect(false, "appendEntriesComposeEnabled")
        .got(Log.appendEntriesComposeEnabled(properties));
  }

  @Test
  void log_isCompacted() {
    RaftProperties properties = properties();
    var snapshots = rule("properties applies StoreTuning: a snapshot every 100 entries");
    snapshots.expect(true, "autoTriggerEnabled").got(Snapshot.autoTriggerEnabled(properties));
    snapshots.expect(100L, "autoTriggerThreshold").got(Snapshot.autoTriggerThreshold(properties));
    snapshots.expect(2, "retentionFileNum").got(Snapshot.retentionFileNum(properties));
    var purging = rule("properties applies StoreTuning: every snapshot purges the log");
    purging.expect(true, "purgeUptoSnapshotIndex").got(Log.purgeUptoSnapshotIndex(properties));
    purging.expectThat("a purgeGap of 1", Integer.class, n -> n <= 1).got(Log.purgeGap(properties));
    rule("properties applies StoreTuning: a log segment has at most 64 KB")
        .expectThat("64 KB", Long.class, bytes -> bytes == 64_000 || bytes == 65_536)
        .got(Log.segmentSizeMax(properties).getSize());
  }
}
