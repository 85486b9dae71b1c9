package dev.rediscover.project.raft.host;

import module java.base;

import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.host.ClientRequest.Kind;
import org.jspecify.annotations.NullMarked;

/// Runs a [ConsensusModule] from week 7 with a real network, disk and timer.
///
/// Any thread may call these methods, and none of them blocks. A future completes on another
/// thread. If it fails with a [TimeoutException], the request may or may not take effect.
@NullMarked
public final class RaftHost {
  private static final long REQUEST_TIMEOUT_SECONDS = 5;

  /// A tick advances the module's clock by 10 ms. Only a leader gets two in each interval, so
  /// election timeouts that suit the simulator are doubled and leave room for an `fsync`.
  private static final long TICK_INTERVAL_MILLIS = 20;

  /// The only thread that touches the node.
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  /// Starts at a random value, so that a request cannot match an entry from before a restart.
  private final AtomicLong requestIds = new AtomicLong(new Random().nextLong());

  /// Garbage collection would release the lock without this reference.
  @SuppressWarnings("UnusedVariable")
  private final FileLock directoryLock;

  private final HostNode node;
  private volatile boolean isLeader;
  private volatile long term;

  /// Recovers the saved state and joins the group.
  ///
  /// @param raft creates the module, as in `Raft::new`
  public RaftHost(
      HostOptions options,
      HostedStateMachine stateMachine,
      Function<RaftEnvironment, ConsensusModule> raft)
      throws IOException {
    directoryLock = lock(options.directory());
    var transport = new TcpTransport(options.address(), options.route());
    node = new HostNode(options, transport, stateMachine, raft);
    node.connect((to, text) -> thread.execute(() -> handle(() -> node.sendExtension(to, text))));
    // Waiting for each message makes TCP slow down a sender that is faster than this node.
    transport.start(envelope -> run(() -> node.receive(envelope)).join());
    thread.scheduleWithFixedDelay(
        () -> handle(this::tick), 0, TICK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /// Two nodes that share a directory would overwrite each other's votes and entries.
  private static FileLock lock(Path directory) throws IOException {
    Path file = Files.createDirectories(directory).resolve("in_use.lock");
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = channel.tryLock();
    if (lock == null) {
      channel.close();
      throw new IOException("another node is using " + directory.toAbsolutePath());
    }
    return lock;
  }

  public boolean isLeader() {
    return isLeader;
  }

  /// The current term of this node.
  public long term() {
    return term;
  }

  /// Appends a command to the leader's log, and returns the state machine's result once it is
  /// committed. It works on any member, and the command is applied at most once.
  public CompletableFuture<String> submit(String command) {
    return request(Kind.COMMAND, command);
  }

  /// Adds a member, and returns the committed configuration in the form of `--raft-peers` (p8.4).
  ///
  /// @throws IllegalArgumentException if the ID or the `host:port` is malformed
  public CompletableFuture<String> addMember(String id, String address) {
    String member = Members.nameOf(Members.parseId(id)) + "=" + Members.checkAddress(address);
    return request(Kind.ADD, member);
  }

  /// Removes a member, and returns the committed configuration (p8.4). The future fails with an
  /// [IllegalArgumentException] for the last member.
  public CompletableFuture<String> removeMember(String id) {
    return request(Kind.REMOVE, id)
        .thenApply(members -> {
          if (Members.parse(members).ids().stream().map(Members::nameOf).anyMatch(id::equals)) {
            throw new IllegalArgumentException("the group needs at least one member");
          }
          return members;
        });
  }

  private CompletableFuture<String> request(Kind kind, String payload) {
    var request = new ClientRequest(kind, node.id(), requestIds.incrementAndGet(), payload);
    var result = new CompletableFuture<String>();
    run(() -> node.submit(request, result));
    return result.orTimeout(REQUEST_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private void tick() {
    node.tick();
    if (node.isLeader()) {
      node.tick();
    }
  }

  private CompletableFuture<Void> run(Runnable event) {
    return CompletableFuture.runAsync(() -> handle(event), thread);
  }

  private void handle(Runnable event) {
    try {
      event.run();
      node.afterEvent();
      isLeader = node.isLeader();
      term = node.term();
    } catch (RuntimeException | Error e) {
      // Raft tolerates a crash, but not a node that continues after a failed write or half a step.
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
