package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.Member;
import dev.rediscover.server.raft.RaftSession.State;
import dev.rediscover.server.raft.RaftSession.Status;
import dev.rediscover.storage.Spool;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;

/// One member's [RaftSession]s in a simulated world. A seed decides the order of elections,
/// commits, client commands, snapshots, transfers and crashes, and how long each callback is
/// delayed. Callbacks of closed sessions keep arriving.
final class SimulatedRaftMember {
  private static final Member SELF = new Member("self", 1);
  private static final Member OTHER = new Member("other", 2);

  /// A reply that is held.
  ///
  /// @param seen the data that the command saw or produced
  /// @param committedBefore how many writes were committed when the command arrived
  private record Reply(long round, List<String> seen, int committedBefore) {}

  @SuppressWarnings("ArrayRecordComponent")
  private record Proposal(byte[] chunk, boolean isInItsTerm, Consumer<Boolean> done) {}

  private record Snapshot(int index, List<String> data) {}

  private final SplittableRandom random;
  private final Map<String, Integer> coverage;
  private final SimulatedRaftLog log = new SimulatedRaftLog();

  /// The engine thread's queue, and work that other threads finish in any order.
  private final Deque<Runnable> tasks = new ArrayDeque<>();

  private final List<Runnable> delayed = new ArrayList<>();
  private final Deque<Proposal> uncommitted = new ArrayDeque<>();
  private final Deque<Reply> held = new ArrayDeque<>();
  private final List<CompletableFuture<Member>> transfers = new ArrayList<>();

  private List<String> engine = new ArrayList<>();
  private Snapshot onDisk = new Snapshot(-1, List.of());
  private Node node;
  private long term = 1;
  private boolean isElected;
  private long nanos;
  private int writeIds;

  /// An assertion that failed inside a future's callback.
  private Throwable violation;

  /// @param coverage counts the situations that occur
  SimulatedRaftMember(long seed, Map<String, Integer> coverage) {
    this.random = new SplittableRandom(seed);
    this.coverage = coverage;
    open();
  }

  /// One opening of the log.
  private final class Node implements RaftSession.Effects {
    final Spool spool = new Spool(() -> Path.of("unused"), () -> Long.MAX_VALUE);
    final RaftSession session = new RaftSession(SELF, this, () -> nanos += 1_000, spool);
    int applied = onDisk.index() + 1;
    int electedAt;
    long sessionTerm;

    boolean isLeader() {
      return isElected && this == node;
    }

    void sample(Consumer<Status> receiver) {
      boolean isReady = isLeader() && applied >= electedAt;
      Status status = new Status(term, isReady, isLeader() ? SELF : OTHER);
      tasks.add(() -> {
        Object before = session.leadership();
        receiver.accept(status);
        if (!Objects.equals(session.leadership(), before)) {
          sessionTerm = status.term();
        }
      });
    }

    void applyUpTo(int size) {
      while (applied < size) {
        SimulatedRaftLog.Entry entry = log.get(applied++);
        tasks.add(() -> session.onCommitted(entry.at(), entry.chunk()));
      }
    }

    void install(Snapshot snapshot) {
      applied = snapshot.index() + 1;
      tasks.add(() -> {
        if (session.onLoad()) {
          engine = new ArrayList<>(snapshot.data());
        }
      });
    }

    /// Reports a result later. A success follows the application of the first `size` entries.
    void report(Consumer<Boolean> done, boolean succeeded, int size) {
      delayed.add(() -> {
        applyUpTo(succeeded ? size : 0);
        tasks.add(() -> done.accept(succeeded));
      });
    }

    @Override
    public boolean append(List<byte[]> chunks, Consumer<Boolean> done) {
      if (!isLeader() || random.nextInt(40) == 0) {
        count("rejected append");
        return false;
      }
      uncommitted.add(new Proposal(chunks.getFirst(), sessionTerm == term, done));
      return true;
    }

    /// As in Ratis, ReadIndex also succeeds on a member that has become a follower.
    @Override
    public void confirm(Consumer<Boolean> done) {
      report(done, random.nextInt(20) > 0, log.size());
    }

    @Override
    public void transfer(Member target, Consumer<Status> done) {
      assertThat(log.startsWith(engine)).as("a transfer starts with all writes committed").isTrue();
      count("transfer");
      delayed.add(() -> {
        if (isLeader() && random.nextBoolean()) {
          depose();
        }
        sample(done);
      });
    }

    @Override
    public void apply(List<byte[]> chunks, TermIndex at) {
      assertThat(session.state()).isIn(State.RECOVERING, State.FOLLOWER, State.TRANSFERRING);
      engine.addAll(SimulatedRaftLog.writesOf(chunks.getFirst()));
    }

    @Override
    public void wakeIn(long delay) {}

    @Override
    public void abortHeldReplies() {
      held.clear();
    }

    @Override
    public void onStepDown(long term, String reason) {}

    @Override
    public void onLeadershipEnded(Member successor) {}

    @Override
    public void onRoleChanged() {}

    @Override
    public void restart(String reason) {
      count("restart");
      reopenLater();
    }
  }

  private void count(String situation) {
    coverage.merge(situation, 1, Integer::sum);
  }

  private void open() {
    node = new Node();
    node.install(onDisk);
  }

  private void reopenLater() {
    delayed.add(() -> {
      depose();
      open();
    });
  }

  /// Ends this member's term. Any prefix of its uncommitted entries may still be committed.
  private void depose() {
    while (!uncommitted.isEmpty() && random.nextBoolean()) {
      Proposal survivor = uncommitted.remove();
      log.commit(term, survivor.chunk(), survivor.isInItsTerm());
      node.report(survivor.done(), false, 0);
    }
    uncommitted.forEach(lost -> node.report(lost.done(), false, 0));
    uncommitted.clear();
    isElected = false;
    term++;
  }

  private void elect() {
    if (!isElected) {
      term++;
      isElected = true;
      node.electedAt = log.size();
    }
  }

  private void commitNext() {
    if (!isElected) {
      log.commitForeign(term);
    } else if (!uncommitted.isEmpty()) {
      Proposal next = uncommitted.remove();
      count(next.isInItsTerm() ? "commit" : "fenced entry");
      log.commit(term, next.chunk(), next.isInItsTerm());
      node.report(next.done(), true, log.size());
    }
  }

  /// Runs a few client commands and ends the event-loop iteration.
  private void serveClients(int commands) {
    RaftSession session = node.session;
    List<List<String>> seen = new ArrayList<>();
    for (int i = 0; i < commands && session.state() == State.LEADER; i++) {
      if (random.nextBoolean()) {
        String write = "own" + writeIds++ + "@" + engine.size();
        engine.add(write);
        session.onWrite(0, Slice.of(write + "\n"));
      }
      seen.add(List.copyOf(engine));
      if (random.nextInt(30) == 0) {
        requestSnapshot(node);
      }
    }
    session.endIteration(!seen.isEmpty());
    if (session.leads()) {
      seen.forEach(data -> held.add(new Reply(session.appended(), data, log.data().size())));
    }
    while (!held.isEmpty() && held.element().round() <= session.acknowledged()) {
      Reply reply = held.remove();
      count("reply");
      assertThat(log.startsWith(reply.seen())).as("a reply shows committed writes only").isTrue();
      assertThat(reply.seen().size())
          .as("a reply reflects every write committed before its command")
          .isGreaterThanOrEqualTo(reply.committedBefore());
    }
  }

  private void requestSnapshot(Node requester) {
    List<String> contents = List.copyOf(engine);
    CompletableFuture<Void> written = new CompletableFuture<>();
    delayed.add(() -> tasks.add(() -> written.complete(null)));
    CompletableFuture<TermIndex> snapshot = requester.session.snapshot(() -> written);
    CompletableFuture<Void> published =
        snapshot.thenAccept(at -> {
          count("snapshot");
          assertThat(requester.session.state()).as("publishing state").isNotEqualTo(State.CLOSED);
          assertThat(contents)
              .as("a snapshot holds exactly the writes up to its index")
              .isEqualTo(log.dataAt(at.getIndex()));
          if (at.getIndex() > onDisk.index()) {
            onDisk = new Snapshot((int) at.getIndex(), contents);
          }
        });
    published.whenComplete((_, failure) -> {
      if (failure != null && !snapshot.isCompletedExceptionally()) {
        violation = failure.getCause();
      }
    });
  }

  private void installLeadersSnapshot() {
    if (!isElected && node.applied < log.size()) {
      count("installed snapshot");
      onDisk = new Snapshot(log.size() - 1, log.dataAt(log.size() - 1));
      node.install(onDisk);
    }
  }

  private void crash() {
    if (node.session.state() != State.CLOSED) {
      node.session.close();
      reopenLater();
    }
  }

  /// A change outside the log, such as a write that a faulty gate lets through on a follower.
  private void changeWithoutLog() {
    if (node.session.state() == State.FOLLOWER) {
      engine.add("unlogged");
      node.session.onWrite(0, Slice.of("unlogged\n"));
      serveClients(0);
    }
  }

  /// Lets one randomly chosen thing happen.
  void step() {
    Node current = node;
    switch (random.nextInt(32)) {
      case 0, 1, 2, 3, 4, 5, 6, 7 -> runTask();
      case 8, 9, 10, 11 -> runDelayed();
      case 12, 13, 14, 15, 16 -> serveClients(random.nextInt(3));
      case 17, 18, 19, 20 -> commitNext();
      case 21, 22, 23 -> node.applyUpTo(log.size());
      case 24, 25 -> node.sample(node.session::onStatus);
      case 26, 27 -> elect();
      case 28 -> delayed.add(() -> tasks.add(() -> requestSnapshot(current)));
      default -> disturb();
    }
    if (violation != null) {
      throw new AssertionError(violation.getMessage(), violation);
    }
    State state = node.session.state();
    if (state == State.FOLLOWER || state == State.TRANSFERRING) {
      assertThat(log.startsWith(engine)).as("a follower holds committed writes only").isTrue();
    }
  }

  private void disturb() {
    switch (random.nextInt(24)) {
      case 0, 1, 2, 3 -> depose();
      case 4, 5 -> transfers.add(node.session.transferTo(OTHER));
      case 6 -> node.session.cancelDrain();
      case 7, 8 -> installLeadersSnapshot();
      case 9 -> crash();
      case 10 -> changeWithoutLog();
      case 11, 12 -> {
        // The engine thread stalls while the leadership goes away and comes back.
        depose();
        commitNext();
        elect();
      }
      default -> runTask();
    }
  }

  private void runTask() {
    if (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private void runDelayed() {
    if (!delayed.isEmpty()) {
      delayed.remove(random.nextInt(delayed.size())).run();
    }
  }

  /// Stops the faults. The member must then catch up as a follower, with no request left open.
  void settle() {
    depose();
    for (int i = 0; i < 4; i++) {
      node.applyUpTo(log.size());
      node.sample(node.session::onStatus);
      while (!tasks.isEmpty() || !delayed.isEmpty()) {
        runTask();
        runDelayed();
        serveClients(0);
      }
    }
    assertThat(node.session.state()).isEqualTo(State.FOLLOWER);
    assertThat(engine).as("the member converges on the log").isEqualTo(log.data());
    assertThat(transfers).as("every transfer gets an answer").allMatch(CompletableFuture::isDone);
  }
}
