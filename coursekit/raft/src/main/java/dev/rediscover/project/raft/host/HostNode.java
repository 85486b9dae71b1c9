package dev.rediscover.project.raft.host;

import module java.base;

import dev.rediscover.project.raft.*;
import dev.rediscover.project.raft.host.ClientRequest.Kind;
import dev.rediscover.project.raft.host.PeerMessage.*;
import dev.rediscover.project.raft.host.PeerMessage.Extension;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// The environment of the module. It turns ticks, messages and client requests into the module's
/// inputs, and connects its outputs to the transport, the storage and the state machine.
///
/// A module does not report its role. This node knows that it leads when the module accepts a
/// proposal, and that another node leads when that node sends entries in the current term.
@NullMarked
final class HostNode implements RaftEnvironment {
  private static final long TICK_MILLIS = 10;
  private static final long LEADER_SILENCE_MILLIS = 300;
  private static final int MAX_ENTRIES = 64;
  private static final long NO_TERM = -1;

  private final int id;
  private final long snapshotEvery;
  private final TcpTransport transport;
  private final HostedStateMachine stateMachine;
  private final ConfigurationLog configurations;
  private final FileStorage storage;
  private final RandomGenerator random = new Random();
  private final PendingRequests pending = new PendingRequests();
  private final Map<Integer, String> senderAddresses = new HashMap<>();
  private final ConsensusModule module;
  private long now;
  private long appliedIndex;

  // The most recent leader that this node knows of.
  private int leader;
  private long leaderTerm = NO_TERM;
  private long leaderHeardAt;

  // The state of a leader.
  private final Queue<ClientRequest> membershipChanges = new ArrayDeque<>();
  private long acceptedIndex;
  private long configurationIndex;
  private long resignedTerm = NO_TERM;

  HostNode(
      HostOptions options,
      TcpTransport transport,
      HostedStateMachine stateMachine,
      Function<RaftEnvironment, ConsensusModule> raft)
      throws IOException {
    this.id = Members.parseId(options.id());
    this.snapshotEvery = options.snapshotEvery();
    this.transport = transport;
    this.stateMachine = stateMachine;
    configurations = new ConfigurationLog(Members.parse(options.peers()));
    storage = new FileStorage(options.directory(), configurations);
    module = raft.apply(this);
  }

  long term() {
    return storage.currentTerm();
  }

  boolean isLeader() {
    return knowsLeader() && leader == id && !hasResigned();
  }

  private boolean knowsLeader() {
    return leaderTerm == storage.currentTerm();
  }

  private boolean hasResigned() {
    return resignedTerm == storage.currentTerm();
  }

  // Events.

  void tick() {
    now += TICK_MILLIS;
    if (!hasResigned()) {
      module.step(now, new RaftInput.Tick());
    }
  }

  void submit(ClientRequest request, CompletableFuture<String> result) {
    pending.add(request, result);
  }

  void receive(Envelope envelope) {
    if (envelope.from() == id) {
      return;
    }
    if (!envelope.address().isEmpty()) {
      senderAddresses.put(envelope.from(), envelope.address());
    }
    switch (envelope.message()) {
      case Consensus(Rpc rpc) -> onRpc(envelope.from(), rpc);
      case Extension(String text) -> onExtension(envelope.from(), text);
      case Forward(long term, ClientRequest request) -> onRequest(term, request);
      case Result(long requestId, String value) -> pending.complete(requestId, value);
    }
  }

  void connect(BiConsumer<Integer, String> sender) {
    if (module instanceof ExtendedModule extended) {
      extended.connect(sender);
    }
  }

  void sendExtension(int to, String text) {
    if (to == id) {
      onExtension(id, text);
    } else {
      transmit(to, new Extension(text));
    }
  }

  private void onExtension(int from, String text) {
    if (module instanceof ExtendedModule extended) {
      extended.receive(now, from, text);
    }
  }

  private void onRpc(int from, Rpc rpc) {
    // A removed node gets no heartbeats, and its elections would depose one leader after another.
    boolean hasLiveLeader = isLeader() || now - leaderHeardAt < LEADER_SILENCE_MILLIS;
    if (rpc instanceof Rpc.RequestVote && hasLiveLeader && !members().contains(from)) {
      return;
    }
    module.step(now, new RaftInput.Receive(from, rpc));
    boolean isFromLeader = rpc instanceof Rpc.AppendEntries || rpc instanceof Rpc.InstallSnapshot;
    if (isFromLeader && rpc.term() == storage.currentTerm()) {
      setLeader(from);
      leaderHeardAt = now;
    }
  }

  /// A request for any other term is dropped. [PendingRequests] explains when it is sent again.
  private void onRequest(long term, ClientRequest request) {
    if (isLeader() && term == leaderTerm) {
      if (request.kind() == Kind.COMMAND) {
        propose(request);
      } else {
        membershipChanges.add(request);
      }
    }
  }

  /// Does the work that must wait for the end of a step, because steps cannot be nested.
  void afterEvent() {
    if (!knowsLeader() && storage.votedFor() == id) {
      // Only the winner accepts this entry, which also commits the entries of earlier terms.
      membershipChanges.clear();
      proposeConfiguration(id, 0, configurations.latest());
    }
    pending.removeTimedOut();
    if (knowsLeader()) {
      pending.takeUnsent(leaderTerm).forEach(this::sendToLeader);
    }
    // One change at a time, and none before this leader has committed an entry of its own term.
    if (isLeader() && appliedIndex >= configurationIndex && !membershipChanges.isEmpty()) {
      changeMembers(membershipChanges.remove());
    }
    if (appliedIndex - storage.snapshot().lastIncludedIndex() >= snapshotEvery) {
      String data = configurations.snapshotData(appliedIndex, stateMachine.snapshot());
      module.step(now, new RaftInput.Compact(appliedIndex, data));
    }
  }

  private void sendToLeader(ClientRequest request) {
    if (leader == id) {
      onRequest(leaderTerm, request);
    } else {
      transmit(leader, new Forward(leaderTerm, request));
    }
  }

  private void changeMembers(ClientRequest change) {
    Members next =
        change.kind() == Kind.ADD
            ? configurations.latest().with(Members.parse(change.payload()))
            : configurations.latest().without(change.payload());
    if (next.ids().contains(id)) {
      proposeConfiguration(change.origin(), change.id(), next);
    } else {
      // A leader never removes itself. Without ticks it sends no heartbeats, so another member is
      // elected and receives the request.
      resignedTerm = storage.currentTerm();
    }
  }

  private void proposeConfiguration(int origin, long requestId, Members members) {
    propose(new ClientRequest(Kind.CONFIGURATION, origin, requestId, members.toString()));
    configurationIndex = acceptedIndex;
  }

  private void propose(ClientRequest request) {
    module.step(now, new RaftInput.Propose(request.toString()));
  }

  private void setLeader(int node) {
    if (!knowsLeader()) {
      System.out.println(Members.nameOf(node) + " leads term " + storage.currentTerm());
    }
    leader = node;
    leaderTerm = storage.currentTerm();
  }

  private void transmit(int to, PeerMessage message) {
    Map<Integer, String> addresses = configurations.latest().addresses();
    String address = addresses.containsKey(to) ? addresses.get(to) : senderAddresses.get(to);
    if (address != null) {
      transport.send(address, new Envelope(id, addresses.getOrDefault(id, ""), message));
    }
  }

  // Calls from the module.

  @Override
  public int id() {
    return id;
  }

  @Override
  public int clusterSize() {
    return members().size();
  }

  @Override
  public Set<Integer> members() {
    return configurations.latest().ids();
  }

  @Override
  public int maxEntries() {
    return MAX_ENTRIES;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public StableStorage storage() {
    return storage;
  }

  @Override
  public void send(int to, Rpc message) {
    transmit(to, new Consensus(message));
  }

  @Override
  public void accept(long index) {
    acceptedIndex = index;
    setLeader(id);
  }

  @Override
  public void reject() {
    leaderTerm = NO_TERM;
  }

  @Override
  public void apply(long index, LogEntry entry) {
    appliedIndex = index;
    if (!entry.command().isEmpty()) {
      ClientRequest request = ClientRequest.parse(entry.command());
      String result =
          request.kind() == Kind.COMMAND
              ? stateMachine.apply(request.payload())
              : request.payload();
      if (request.origin() == id) {
        pending.complete(request.id(), result);
      } else if (isLeader()) {
        // The origin would otherwise have to wait for the next heartbeat.
        transmit(request.origin(), new Result(request.id(), result));
      }
    }
    pending.onApplied(entry.term());
  }

  @Override
  public void restore(LogSnapshot snapshot) {
    // A module may restore the empty snapshot when it starts.
    if (snapshot.lastIncludedIndex() > 0) {
      stateMachine.restore(ConfigurationLog.stateOf(snapshot));
      appliedIndex = snapshot.lastIncludedIndex();
      pending.onRestored(snapshot);
    }
  }
}
