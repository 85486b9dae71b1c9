package dev.rediscover.consensus;

import static org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.ScriptedLeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the successive leaders of each kind of Ratis server. The other member never
/// answers, so the follower's own elections end in the pre-vote and leave its term alone.
@Timeout(120)
class CommitGuardTest {
  private final List<Member> members = RaftHosts.freeMembers(2);
  private final Member follower = members.getFirst();
  @AutoClose private final ScriptedLeader leader = new ScriptedLeader(members.getLast(), follower);

  @TempDir private Path folder;

  @Test
  void server_commitsOnlyCheckedEntries() throws IOException {
    try (var hosts = new RaftHosts(folder, members)) {
      hosts.start(0);
      assertCommitsOnlyCheckedEntries();
    }
  }

  @Test
  void storeOfWeek8_commitsOnlyCheckedEntries() throws IOException {
    Member other = members.getLast();
    var group =
        StoreServer.group(
            ScriptedLeader.GROUP.getUuid(),
            Map.of(follower.id(), follower.logAddress(), other.id(), other.logAddress()));
    var id = RaftPeerId.valueOf(follower.id());
    try (RaftServer server = StoreServer.build(group, id, folder, new BaseStateMachine())) {
      server.start();
      assertCommitsOnlyCheckedEntries();
    }
  }

  private void assertCommitsOnlyCheckedEntries() {
    leader.awaitFollower(1);
    assertThat(commitAfter(withEntries(1, 1))).isEqualTo(-1);
    assertThat(commitAfter(leader.request(2).setLeaderCommit(5)))
        .as("the commit index after a heartbeat that checks no entry")
        .isEqualTo(-1);

    assertThat(commitAfter(withEntries(2, 2, 2))).isEqualTo(-1);
    assertThat(commitAfter(withEntries(3, 2).setLeaderCommit(5)))
        .as("the commit index after a request that checks only entry 0")
        .isZero();

    var replacement = leader.request(3).addEntries(ScriptedLeader.configuration(3, 1, members));
    assertThat(commitAfter(after(2, 0, replacement).setLeaderCommit(5))).isOne();
  }

  @Test
  void deposedLeader_thatDiffersFromACommittedEntry_isNoConflict() throws IOException {
    try (var hosts = new RaftHosts(folder, members)) {
      hosts.start(0);
      leader.awaitFollower(2);
      assertThat(commitAfter(withEntries(2, 2).setLeaderCommit(0))).isZero();
      assertThat(leader.send(after(1, 0, leader.request(1))).join().getTerm()).isEqualTo(2);
      Poll.until("the log is open", () -> hosts.ask(0, "RAFT", "NODES").startsWith("*"));
      hosts.server(0).onEngine(() -> "the tasks that the request has queued have run");
      assertThat(hosts.server(0).death()).isNull();
    }
  }

  /// A request that carries the log from index 0.
  private AppendEntriesRequestProto.Builder withEntries(long leaderTerm, long... terms) {
    var request = leader.request(leaderTerm);
    for (int index = 0; index < terms.length; index++) {
      request.addEntries(ScriptedLeader.configuration(terms[index], index, members));
    }
    return request;
  }

  private static AppendEntriesRequestProto.Builder after(
      long term, long index, AppendEntriesRequestProto.Builder request) {
    return request.setPreviousLog(TermIndex.valueOf(term, index).toProto());
  }

  private long commitAfter(AppendEntriesRequestProto.Builder request) {
    var reply = leader.send(request).join();
    assertThat(reply.getResult()).isEqualTo(SUCCESS);
    return reply.getFollowerCommit();
  }
}
