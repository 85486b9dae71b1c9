package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.rpc.FirstElection.Answer;
import dev.rediscover.server.raft.storage.RaftFolder;
import dev.rediscover.server.testing.RaftHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real Ratis nodes whose election timers never fire, so only a [FirstElection] can elect a leader.
@Timeout(120)
class FirstElectionTest {
  private static final LogSettings SETTINGS = new LogSettings(1_000, true, 600_000);

  private record Node(AgreedLogs logs, RaftTransport transport, Division division) {}

  private final List<Member> members =
      RaftHosts.freeMembers(3).stream().sorted(Comparator.comparing(Member::address)).toList();
  private final Map<Integer, Node> nodes = new HashMap<>();
  private final AtomicLong nanos = new AtomicLong();
  private final VoteGuard ownVote = new VoteGuard(500, nanos::get);

  @TempDir Path directory;

  @AfterEach
  void stopAll() throws IOException {
    for (Node node : nodes.values()) {
      node.logs().close();
    }
    nodes.clear();
  }

  @Test
  void newGroup_electsTheMemberOfItsShard() throws IOException {
    start(0, 1, 2);
    nodes.values().forEach(node -> node.transport().electIfNew(node.division(), 4));

    awaitLeader(1);
    assertThat(division(1).getInfo().getCurrentTerm()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"YES, 1", "NO, 0", "NOT_YET, 0"})
  void election_needsEveryMember(Answer third, long expected) {
    var campaigns = new AtomicLong();
    var election = new FirstElection(0);
    election.start(
        List.of(() -> Answer.YES, () -> Answer.YES, () -> third), campaigns::incrementAndGet);
    election.awaitEnd();

    assertThat(campaigns).hasValue(expected);
  }

  @Test
  void majority_isNotEnough() throws IOException {
    start(0, 1);
    endOwnHold();
    assertThat(answerOf(1)).isEqualTo(Answer.YES);
    assertStartsNoElection();

    start(2);
    elect();
  }

  @Test
  void candidate_waitsForALeaseThatMayRestOnIt() throws IOException {
    start(0, 1, 2);
    assertThat(List.of(answerOf(1), answerOf(2))).containsOnly(Answer.YES);
    // Enough attempts for the other members to answer.
    run(new FirstElection(5));
    assertIsNewFollower();

    elect();
  }

  @Test
  void wipedMajority_isRefusedByTheMemberWithTheLog() throws IOException {
    start(0, 1, 2);
    elect();
    stopAll();
    FileUtils.deleteFully(folder(0));
    FileUtils.deleteFully(folder(1));
    start(0, 1, 2);

    assertThat(List.of(answerOf(1), answerOf(2))).containsExactly(Answer.YES, Answer.NO);
    assertStartsNoElection();
    assertThat(division(2).getInfo().getCurrentTerm()).isEqualTo(1);
    assertThat(List.of(folder(0), folder(1)))
        .allSatisfy(folder -> assertThat(folder.resolve("catching-up")).exists());
  }

  @Test
  void restartedOrWipedMember_leavesTheLeaderAlone() throws IOException {
    start(0, 1, 2);
    nodes.get(1).transport().electIfNew(division(1), 1);
    awaitLeader(1);
    endOwnHold();

    for (boolean isWiped : List.of(false, true)) {
      nodes.remove(0).logs().close();
      if (isWiped) {
        FileUtils.deleteFully(folder(0));
      }
      start(0);
      assertThat(answerOf(1)).isEqualTo(Answer.NO);
      run(new FirstElection(0));

      assertThat(division(0).getInfo().isFollower()).isTrue();
      assertThat(division(1).getInfo().isLeader()).isTrue();
      assertThat(division(1).getInfo().getCurrentTerm()).isEqualTo(1);
    }
  }

  private void endOwnHold() {
    nanos.set(TimeUnit.MILLISECONDS.toNanos(VoteGuard.HOLD_MAX_MILLIS));
  }

  private FirstCandidate candidate() {
    return new FirstCandidate(division(0), ownVote);
  }

  /// What a member tells member 0 once it has started.
  private Answer answerOf(int i) {
    Answer[] answer = new Answer[1];
    Poll.until(
        "member " + i + " answers",
        () -> {
          answer[0] = candidate().ask(division(i).getId());
          return answer[0] != Answer.NOT_YET;
        });
    return answer[0];
  }

  private void run(FirstElection election) {
    candidate().startIfChosen(election, 0);
    election.awaitEnd();
  }

  private void elect() {
    endOwnHold();
    run(new FirstElection(FirstElection.RETRY_MILLIS));
    awaitLeader(0);
  }

  private void assertStartsNoElection() {
    run(new FirstElection(0));
    assertIsNewFollower();
  }

  private void assertIsNewFollower() {
    assertThat(division(0).getInfo().isFollower()).isTrue();
    assertThat(division(0).getInfo().getCurrentTerm()).isZero();
  }

  private void awaitLeader(int i) {
    Poll.until("member " + i + " leads", () -> division(i).getInfo().isLeaderReady());
    for (Node node : nodes.values()) {
      Poll.until("an entry is stored", () -> node.division().getRaftLog().getFlushIndex() >= 0);
    }
  }

  private Division division(int i) {
    return nodes.get(i).division();
  }

  private Path folder(int i) {
    return directory.resolve("member" + i);
  }

  private void start(int... numbers) throws IOException {
    for (int i : numbers) {
      var cuts = new Cuts();
      RaftFolder locked = RaftFolder.lock(folder(i));
      locked.recover(members.size());
      var transport =
          new RaftTransport(
              SETTINGS,
              new RaftSecret("s3cret", true),
              new LoopbackRule(new Config()),
              locked,
              cuts);
      AgreedLogs logs =
          AgreedLogs.open(
              members.get(i),
              folder(i),
              SETTINGS,
              cuts,
              _ -> null,
              List.of(transport, new NoTimeouts()));
      nodes.put(i, new Node(logs, transport, logs.join(0, members).division()));
      transport.acceptCalls();
    }
  }

  private static final class NoTimeouts implements AgreedLogs.Customizer {
    @Override
    public void configure(RaftProperties properties, Parameters parameters) {
      RatisReplication.configure(properties);
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, TimeDuration.ONE_DAY);
      RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.ONE_DAY);
      RaftServerConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.ONE_MINUTE);
    }

    @Override
    public StateMachine stateMachine(StateMachine original) {
      return new BaseStateMachine();
    }
  }
}
