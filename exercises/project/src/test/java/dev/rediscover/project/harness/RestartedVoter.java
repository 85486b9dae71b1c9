package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.RaftCluster.happens;
import static dev.rediscover.project.harness.RaftCluster.isLeader;
import static dev.rediscover.project.harness.RaftCluster.term;

import dev.rediscover.lessons.fixture.Poll;
import java.time.Duration;
import java.util.List;

/// Checks from outside that a node keeps its term and vote. A node that runs alone reaches a term
/// only by voting for itself, so a rival that needs its vote can never lead that term.
///
/// Pauses hold each node in its term while the other gets there. An election timeout can still come
/// first, which the terms reveal, and the round is then repeated.
public final class RestartedVoter {
  private static final int ROUNDS = 2;
  private static final int MAX_ATTEMPTS = 8;

  /// A round counts if both nodes stay in the term for this many polls.
  private static final int POLLS_TO_VOTE = 10;

  private final RaftCluster cluster;
  private final StageRun run;
  private final StageServer voter;
  private final StageServer rival;

  public RestartedVoter(RaftCluster cluster) {
    this.cluster = cluster;
    run = cluster.run();
    voter = cluster.node(1);
    rival = cluster.node(2);
  }

  /// May delete the data of all nodes.
  public void check() {
    RaftCluster.start(List.of(voter));
    StageClient client = voter.connect();
    if (!StageServer.canPause() || !happens(() -> term(client) > 1)) {
      run.note("the vote cannot be observed without SIGSTOP and a raft_term that rises");
      return;
    }
    Rounds.atMost(MAX_ATTEMPTS)
        .play(ROUNDS, "an election timeout came before the vote", this::playRound);
    reset();
  }

  private void reset() {
    cluster.nodes().stream().filter(StageServer::isStarted).forEach(StageServer::kill);
    List.of(voter, rival).forEach(cluster::emptyDirectory);
  }

  /// Returns whether the restarted voter had time to answer the rival in the term of its vote.
  private boolean playRound() {
    reset();
    // A library may start in term 1 without an election.
    long term = awaitTerm(voter.start().connect(), 2);
    run.event(voter.name(), voter.name() + " is alone, so it has voted for itself in term " + term);
    // A library may report a term while it is still saving it.
    Poll.within(Duration.ofMillis(POLLS_TO_VOTE * RaftCluster.POLL_MILLIS), () -> false);
    voter.kill();
    StageClient rivalClient = rival.start().connect();
    awaitTerm(rivalClient, term - 1);
    rival.pause();
    StageClient voterClient = voter.launch().awaitListening().connect();
    long recovered = awaitTerm(voterClient, 1);
    if (recovered < term) {
      throw run.failure("raft_term:" + term + " or later", "raft_term:" + recovered);
    }
    voter.pause();
    rival.resume();
    awaitTerm(rivalClient, term);
    voter.resume();
    return RaftCluster.pollsUntil(run.limit(), () -> hasTermEnded(voterClient, rivalClient, term))
            .orElse(POLLS_TO_VOTE)
        >= POLLS_TO_VOTE;
  }

  /// Whether either node has left the term. Fails if the rival leads it.
  private boolean hasTermEnded(StageClient voterClient, StageClient rivalClient, long term) {
    boolean hasWon = isLeader(rivalClient);
    if (term(rivalClient) != term || term(voterClient) != term) {
      return true;
    } else if (hasWon) {
      throw run.failure(
          "no leader in term " + term + ", in which each node has voted for itself",
          rival.name() + " leads that term, so " + voter.name() + " has voted twice");
    }
    return false;
  }

  private long awaitTerm(StageClient client, long least) {
    run.await(
        "raft_term:" + least + " or later",
        cluster.limit(),
        () -> happens(() -> term(client) >= least) ? null : "an earlier term");
    return term(client);
  }
}
