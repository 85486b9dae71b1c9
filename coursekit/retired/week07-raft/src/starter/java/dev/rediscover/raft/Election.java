package dev.rediscover.raft;

import dev.rediscover.raft.RaftMessage.Heartbeat;
import dev.rediscover.raft.RaftMessage.HeartbeatReply;
import dev.rediscover.raft.RaftMessage.VoteReply;
import dev.rediscover.raft.RaftMessage.VoteRequest;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Who leads. Time is cut into *terms*, and each has one leader at the most, because each node has one vote in it and
/// a leader needs a majority.
///
/// It knows nothing of the log but where it ends.
public final class Election {
  /// No node.
  public static final int NOBODY = -1;

  private final int self;
  private final Supplier<Members> members;
  private final BooleanSupplier mayLead;
  private final Supplier<Position> logEnd;
  private final RaftSettings settings;
  private final BiConsumer<Integer, RaftMessage> post;
  private final RandomGenerator random;
  private final Rounds rounds = new Rounds();

  private long term;
  private int votedFor = NOBODY;
  private Role role = Role.FOLLOWER;
  private int leader = NOBODY;

  /// Who has said yes to this candidate.
  private final Set<Integer> voters = new TreeSet<>();

  /// When it last heard a leader.
  private long heardAt;

  /// When it does something by itself: a leader says again that it leads, anybody else stands for election.
  private long nextAt;

  /// @param members who votes at this moment
  /// @param mayLead whether this node may stand for election
  /// @param logEnd where this node's log ends at this moment
  /// @param post takes messages, and to whom
  public Election(
      int self,
      Supplier<Members> members,
      BooleanSupplier mayLead,
      Supplier<Position> logEnd,
      RaftSettings settings,
      BiConsumer<Integer, RaftMessage> post,
      RandomGenerator random) {
    this.self = self;
    this.members = members;
    this.mayLead = mayLead;
    this.logEnd = logEnd;
    this.settings = settings;
    this.post = post;
    this.random = random;
  }

  public long term() {
    return term;
  }

  /// Who has this node's vote in this term, or [#NOBODY].
  public int votedFor() {
    return votedFor;
  }

  public Role role() {
    return role;
  }

  /// Who leads as far as this node knows, or [#NOBODY].
  public int leader() {
    return leader;
  }

  /// When [#tick(long)] is to be called next.
  public long nextAt() {
    return nextAt;
  }

  /// Begins, with what it knew before.
  ///
  /// It may have answered a leader just before it ended. So it behaves as if it had heard one now.
  public void start(long now, long savedTerm, int savedVote) {
    term = savedTerm;
    votedFor = savedVote;
    heardAt = now;
    waitAnew(now);
  }

  /// The time of [#nextAt()] has come.
  public void tick(long now) {
    if (now < nextAt) {
      return;
    }
    if (role == Role.LEADER) {
      if (settings.defends() && isForsaken(now)) {
        follow(now, NOBODY);
      } else {
        beat(now);
      }
    } else if (mayLead.getAsBoolean()) {
      stand(now, settings.asksFirst());
    } else {
      waitAnew(now);
    }
  }

  /// Wants to lead.
  private void stand(long now, boolean asksFirst) {
    waitAnew(now);
    leader = NOBODY;
    voters.clear();
    voters.add(self);
    if (asksFirst) {
      role = Role.ASKING;
      ask(true, false);
    } else {
      campaign();
    }
    count(now);
  }

  /// The leader wants this node to take its place.
  void takeOver(long now) {
    if (mayLead.getAsBoolean() && role != Role.LEADER) {
      waitAnew(now);
      leader = NOBODY;
      voters.clear();
      voters.add(self);
      beginTerm();
      ask(false, true);
      count(now);
    }
  }

  private void campaign() {
    beginTerm();
    ask(false, false);
  }

  /// Exercise 7.1: starts an election. Afterward this node is a candidate in a term that it has not
  /// seen before, without skipping one, and no other candidate can get its vote in that term. The
  /// caller resets the election timer and sends RequestVote.
  private void beginTerm() {
    throw new UnsupportedOperationException("exercise 7.1: become a candidate in the next term");
  }

  private void ask(boolean isTrial, boolean isSent) {
    for (int id : members.get().ids()) {
      if (id != self) {
        post.accept(id, new VoteRequest(term, logEnd.get(), isTrial, isSent));
      }
    }
  }

  /// Leads, or begins the real election, if enough nodes have said yes.
  private void count(long now) {
    if (!members.get().isMajority(voters)) {
      return;
    }
    if (role == Role.ASKING) {
      stand(now, false);
    } else if (role == Role.CANDIDATE) {
      role = Role.LEADER;
      leader = self;
      rounds.begin(now);
      beat(now);
    }
  }

  /// Says that it leads. Others answer, and so it knows that it still does.
  void beat(long now) {
    nextAt = now + settings.heartbeat();
    long round = rounds.next(now);
    for (int id : members.get().ids()) {
      if (id != self) {
        post.accept(id, new Heartbeat(term, round));
      }
    }
    answered(self, round);
  }

  private void answered(int from, long round) {
    if (settings.defends()) {
      rounds.answered(from, round, self, members.get());
    }
  }

  /// Takes a message, whatever it is about: first of all its term counts.
  ///
  /// @return whether it is of this term, so that it can be dealt with
  public boolean received(long now, int from, RaftMessage message) {
    if (message instanceof VoteRequest request && settings.defends() && isLoyal(now, request)) {
      return false;
    }
    meet(now, message.term());
    if (message.term() < term) {
      refuse(from, message);
      return false;
    }
    switch (message) {
      case VoteRequest request -> asked(now, from, request);
      case VoteReply reply -> voted(now, from, reply);
      case Heartbeat beat -> {
        follow(now, from);
        post.accept(from, new HeartbeatReply(term, beat.round()));
      }
      case HeartbeatReply reply -> {
        if (role == Role.LEADER) {
          answered(from, reply.round());
        }
      }
      case RaftMessage.Append _, RaftMessage.Install _ -> follow(now, from);
      case RaftMessage.AppendReply _ -> {}
      case RaftMessage.TakeOver _ -> takeOver(now);
    }
    return true;
  }

  /// Exercise 7.1: handles the term of an incoming message, before anything else in it. Afterward
  /// this node is not behind the sender, and nothing that was valid only in an earlier term is
  /// still in effect. A term alone never delays a follower's election.
  private void meet(long now, long other) {
    throw new UnsupportedOperationException(
        "exercise 7.1: step down if the message has a newer term");
  }

  /// Somebody lives in the past. An answer tells the term, whatever it's an answer to.
  private void refuse(int from, RaftMessage message) {
    switch (message) {
      case VoteRequest request -> post.accept(from, new VoteReply(term, false, request.isTrial()));
      case Heartbeat _, RaftMessage.Append _, RaftMessage.Install _ ->
          post.accept(from, new HeartbeatReply(term, 0));
      default -> {}
    }
  }

  private void asked(long now, int candidate, VoteRequest request) {
    boolean isGranted;
    if (request.isTrial()) {
      isGranted = wouldVote(now, request);
    } else {
      isGranted = mayVote(candidate, request);
      if (isGranted) {
        votedFor = candidate;
        waitAnew(now);
      }
    }
    post.accept(candidate, new VoteReply(term, isGranted, request.isTrial()));
  }

  /// Exercise 7.1: whether to grant a RequestVote of the current term. A node votes for at most one
  /// candidate per term, and only for one whose log is at least as up-to-date as its own. The
  /// caller records the vote.
  private boolean mayVote(int candidate, VoteRequest request) {
    throw new UnsupportedOperationException(
        "exercise 7.1: decide whether to grant this RequestVote");
  }

  /// Exercise 7.1: handles a RequestVote reply of the current term. A candidate wins once a
  /// majority of distinct members has granted its vote.
  private void voted(long now, int from, VoteReply reply) {
    if (reply.isTrial() != (role == Role.ASKING)) {
      return;
    }
    throw new UnsupportedOperationException(
        "exercise 7.1: count a granted vote toward the majority");
  }

  /// Exercise 7.2: whether to grant a PreVote. A grant must neither help to depose a working leader
  /// nor encourage a candidate that the election restriction rules out. It promises nothing, so it
  /// leaves no trace.
  private boolean wouldVote(long now, VoteRequest request) {
    throw new UnsupportedOperationException("exercise 7.2: decide whether to grant this PreVote");
  }

  /// Exercise 7.2: whether this node has a live leader: one that it knows to have been working so
  /// recently that no follower's election timer could have expired since.
  private boolean hearsLeader(long now) {
    throw new UnsupportedOperationException("exercise 7.2: does this node have a live leader?");
  }

  /// Whether this node stands by its leader, and doesn't even listen to a candidate.
  private boolean isLoyal(long now, VoteRequest request) {
    return !request.isTrial() && !request.isSent() && hearsLeader(now);
  }

  /// Exercise 7.2: CheckQuorum. Whether this leader must step down, because it can no longer prove
  /// that a majority regards it as live.
  private boolean isForsaken(long now) {
    throw new UnsupportedOperationException(
        "exercise 7.2: has this leader lost contact with its quorum?");
  }

  /// Follows a leader, or whoever may come. Only who leads renews the patience of others: a node that can't win must
  /// not keep them from trying.
  private void follow(long now, int whom) {
    if (whom != NOBODY || role == Role.LEADER) {
      waitAnew(now);
    }
    if (whom != NOBODY) {
      heardAt = now;
    }
    role = Role.FOLLOWER;
    leader = whom;
  }

  /// Leads no more.
  void resign(long now) {
    follow(now, NOBODY);
  }

  /// Dice, so that two nodes hardly ever lose patience at the same moment.
  private void waitAnew(long now) {
    nextAt = now + settings.patience() + random.nextLong(settings.patience());
  }

  /// The heartbeats of this leader.
  Rounds rounds() {
    return rounds;
  }
}
