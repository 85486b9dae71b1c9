package dev.rediscover.raft;

import dev.rediscover.raft.Entry.Kind;
import dev.rediscover.raft.Followers.Follower;
import dev.rediscover.raft.RaftMessage.Append;
import dev.rediscover.raft.RaftMessage.AppendReply;
import dev.rediscover.raft.RaftMessage.HeartbeatReply;
import dev.rediscover.raft.RaftMessage.Install;
import dev.rediscover.raft.RaftMessage.TakeOver;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/// A node of a group that agrees on one log. It knows no clock, no socket and no thread:
///
/// ```
///   event ──▶ step(now, event) ──▶ to the disk, then: send, apply, readable, wake
/// ```
///
/// Thread: one.
public final class RaftNode {
  private final int self;
  private final RaftSettings settings;
  private final RaftStorage storage;
  private final RaftEffects effects;
  private final Outbox outbox = new Outbox();
  private final RaftLog log;
  private final Election election;
  private final Followers followers = new Followers();
  private final Reads reads = new Reads();

  private long savedTerm;
  private int savedVote = Election.NOBODY;

  /// The term that this node leads, if it has begun to, or 0.
  private long leads;

  /// Whether it may answer reads by the clock: not after it has asked somebody to take over.
  private boolean hasLease;

  /// Its first entry as the leader of that term.
  private long beginning;

  private long commit;
  private long applied;

  /// @param members who votes, on the very first start
  /// @param storage where it keeps what it must not forget
  public RaftNode(
      int self,
      Members members,
      RaftSettings settings,
      RaftStorage storage,
      RaftEffects effects,
      RandomGenerator random) {
    this.self = self;
    this.settings = settings;
    this.storage = storage;
    this.effects = effects;
    log = new RaftLog(members);
    election =
        new Election(self, log::members, this::mayLead, log::end, settings, outbox::add, random);
  }

  public Election election() {
    return election;
  }

  public RaftLog log() {
    return log;
  }

  /// The last entry that is known to be committed.
  public long commit() {
    return commit;
  }

  /// Takes an event. What follows from it is on the disk before anybody hears of it.
  ///
  /// @param now milliseconds of a clock that never goes back
  /// @throws IOException if the disk fails. The node must not be used any more: it may have forgotten a promise.
  public void step(long now, RaftEvent event) throws IOException {
    boolean leadsNow = isLeader();
    switch (event) {
      case RaftEvent.Started() -> start(now);
      case RaftEvent.Tick() -> election.tick(now);
      case RaftEvent.Received(int from, RaftMessage message) -> received(now, from, message);
      case RaftEvent.Compact(String state) -> log.compact(applied, state);
      case RaftEvent.Propose(String command) when leadsNow -> propose(Kind.COMMAND, command);
      case RaftEvent.Read(long id) when leadsNow -> read(now, id);
      case RaftEvent.Change(Members members) when leadsNow -> change(members);
      case RaftEvent.HandOver(int to) when leadsNow -> handOver(to);
      default -> {}
    }
    if (isLeader() && leads != election.term()) {
      lead();
    }
    end(now);
  }

  /// Whether it leads, as far as it knows.
  public boolean isLeader() {
    return election.role() == Role.LEADER;
  }

  /// A member may lead. So may a node that was taken out, until that is committed: it may be the only one that knows of
  /// it, and then nobody else can win.
  private boolean mayLead() {
    return log.members().has(self) || log.lastChange() > commit;
  }

  private void start(long now) throws IOException {
    RaftStorage.Saved saved = storage.load();
    if (saved == null) {
      election.start(now, 0, Election.NOBODY);
    } else {
      remember(now, saved);
    }
  }

  /// Exercise 7.5: recovers the log, term and vote after a restart. Only the snapshot, if there is
  /// one, is known to be committed, and the state machine starts from it.
  private void remember(long now, RaftStorage.Saved saved) {
    throw new UnsupportedOperationException(
        "exercise 7.5: recover the node from its persistent state");
  }

  private void received(long now, int from, RaftMessage message) {
    if (!election.received(now, from, message)) {
      return;
    }
    switch (message) {
      case Append append -> append(from, append);
      case Install install -> install(from, install.snapshot());
      case AppendReply reply when isLeader() -> {
        boolean isNews = followers.answered(from, reply.isMatched(), reply.index());
        if (isNews && followers.get(from).match < log.last()) {
          sendLog(from);
        }
      }
      case HeartbeatReply _ when isLeader() && leads == election.term() -> {
        // Something may have got lost, or it doesn't know yet what is committed.
        Follower follower = followers.get(from);
        if (follower.match < log.last() || follower.toldCommit < commit) {
          sendLog(from);
        }
      }
      default -> {}
    }
  }

  /// Makes the first entry of a new leader. Once that's committed, so is all that it has from before.
  private void lead() {
    leads = election.term();
    followers.begin(log.last());
    reads.clear();
    hasLease = settings.lease();
    propose(Kind.BEGIN, "");
    beginning = log.last();
  }

  private void propose(Kind kind, String text) {
    log.append(new Entry(election.term(), kind, text));
    for (int id : log.members().ids()) {
      if (id != self && !followers.get(id).isWaiting) {
        sendLog(id);
      }
    }
  }

  /// Sends a follower what it lacks, as far as this leader knows.
  private void sendLog(int to) {
    Follower follower = followers.get(to);
    follower.isWaiting = true;
    if (follower.next < log.first()) {
      outbox.add(to, new Install(election.term(), log.snapshot()));
      return;
    }
    follower.toldCommit = commit;
    List<Entry> entries = log.from(follower.next, settings.batch());
    outbox.add(to, new Append(election.term(), log.at(follower.next - 1), entries, commit));
  }

  /// A follower takes entries.
  private void append(int leader, Append append) {
    if (!log.matches(append.previous())) {
      outbox.add(leader, new AppendReply(election.term(), false, log.retry(append.previous())));
      return;
    }
    log.merge(append.previous().index(), append.entries());
    long same = append.previous().index() + append.entries().size();
    learnCommit(append.commit(), same);
    outbox.add(leader, new AppendReply(election.term(), true, same));
  }

  /// Exercise 7.4: the follower's commit rule. Afterward commitIndex covers every entry of this log
  /// that is known to be committed, and none that a leader could still overwrite.
  ///
  /// @param leaders leaderCommit, the leader's commitIndex
  /// @param same the last index at which this log is known to match the leader's
  private void learnCommit(long leaders, long same) {
    throw new UnsupportedOperationException("exercise 7.4: advance the follower's commitIndex");
  }

  /// Exercise 7.6: handles InstallSnapshot. A snapshot that ends after commitIndex replaces the log
  /// prefix and the state machine, and any other is ignored.
  private void install(int leader, Snapshot snapshot) {
    long index = snapshot.end().index();
    outbox.add(leader, new AppendReply(election.term(), true, index));
    throw new UnsupportedOperationException(
        "exercise 7.6: install the leader's snapshot unless it is stale");
  }

  /// Exercise 7.8: queues a linearizable read. It waits until commitIndex and this leader's no-op
  /// entry are applied and, without a valid lease, until a majority acknowledges a new heartbeat
  /// round.
  private void read(long now, long id) {
    throw new UnsupportedOperationException(
        "exercise 7.8: queue a linearizable read, by lease or by ReadIndex");
  }

  /// Exercise 7.8: when the lease expires: the minimum election timeout, less `drift` percent,
  /// after the newest heartbeat round that a majority acknowledged was sent.
  private long leaseEnd() {
    throw new UnsupportedOperationException(
        "exercise 7.8: compute when the leader's lease expires");
  }

  /// Exercise 7.9: proposes a configuration that adds or removes exactly one node and is not empty.
  /// Does nothing unless the previous change and this leader's no-op entry are committed.
  private void change(Members members) {
    throw new UnsupportedOperationException(
        "exercise 7.9: propose a single-server membership change if it is safe");
  }

  /// Asks another node to take over, if it has everything. It may do so much later, when nobody defends this leader.
  private void handOver(int to) {
    if (log.members().has(to) && followers.get(to).match == log.last()) {
      hasLease = false;
      outbox.add(to, new TakeOver(election.term()));
    }
  }

  /// What has changed goes to the disk. Then the messages may leave, and only then the leader counts itself.
  private void end(long now) throws IOException {
    if (storage != RaftStorage.NONE) {
      save();
    }
    log.saved();
    outbox.sendTo(effects);
    if (isLeader()) {
      commit = followers.committable(self, log.members(), log, election.term(), commit);
    }
    while (applied < commit) {
      applied++;
      effects.apply(applied, log.entry(applied));
    }
    if (isLeader() && !log.members().has(self) && log.lastChange() <= commit) {
      // It was taken out, and the others have agreed.
      election.resign(now);
    }
    if (isLeader()) {
      reads.release(election.rounds().confirmed(), applied, effects::readable);
    } else {
      reads.clear();
    }
    effects.wake(election.nextAt());
  }

  /// Exercise 7.5: persists the term, the vote, changed entries and a new snapshot in one storage
  /// call. Makes no call if nothing changed, because each one costs an fsync.
  private void save() throws IOException {
    throw new UnsupportedOperationException(
        "exercise 7.5: persist the state that changed in this step");
  }
}
