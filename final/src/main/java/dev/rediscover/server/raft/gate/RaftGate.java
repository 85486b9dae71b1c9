package dev.rediscover.server.raft.gate;

import static java.util.Objects.requireNonNull;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.RaftClientConfig;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.gate.FeatureGate;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.cluster.ClusterClientState;
import dev.rediscover.server.cluster.NamedKeys;
import dev.rediscover.server.persistence.StorageGate;
import dev.rediscover.server.raft.gate.ReadIndexBarrier.Status;
import dev.rediscover.server.replication.RoleGate;
import dev.rediscover.server.replication.stream.ReplicationClientState;
import dev.rediscover.sharding.Slots;
import dev.rediscover.tracking.Tracking;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides where a command runs in Raft mode: here at once, here after ReadIndex, or on the
/// leader, by redirect or by forwarding. It also refuses commands that would bypass the log.
///
/// The leader runs everything, and `Commits` holds its replies until a majority confirms them.
///
/// Thread: engine.
@NullMarked
public final class RaftGate implements FeatureGate.Checks {
  private static final String NO_LEADER = "CLUSTERDOWN The group has no leader";

  private final RaftClientConfig config;
  private final ReadIndexBarrier barrier;
  private final Forwarder forwarder;
  private final Tracking tracking;
  private final BooleanSupplier isLoading;
  private final BooleanSupplier isWithinBound;
  private final Runnable onElected;
  private final NamedKeys named = new NamedKeys();

  /// The leader's `host:port`; "" if there is none, and null if this member leads.
  private @Nullable String leader = "";

  /// The reply to every command that needs the group, while this member cannot take part in it.
  private @Nullable String outage;

  /// @param isWithinBound whether this member's data are no older than `raft-stale-reads`
  public RaftGate(
      RaftClientConfig config,
      ReadIndexBarrier barrier,
      Forwarder forwarder,
      Tracking tracking,
      BooleanSupplier isLoading,
      BooleanSupplier isWithinBound,
      Runnable onElected) {
    this.config = config;
    this.barrier = barrier;
    this.forwarder = forwarder;
    this.tracking = tracking;
    this.isLoading = isLoading;
    this.isWithinBound = isWithinBound;
    this.onElected = onElected;
  }

  /// @param address the leader's `host:port`; "" if there is none, and null if this member leads
  public void setLeader(@Nullable String address) {
    if (Objects.equals(leader, address)) {
      return;
    }
    leader = address;
    barrier.onLeaderChange(leader);
    forwarder.onLeaderChange();
    if ("".equals(leader) && tracking.isOn()) {
      // No invalidation can reach this member now, so clients must drop their caches.
      tracking.cleared();
    } else if (address == null) {
      onElected.run();
    }
  }

  /// @param error why this member cannot take part in the group, or null if it can
  public void setOutage(@Nullable String error) {
    outage = error;
  }

  @Override
  public boolean pass(Call call, RespWriter reply) {
    String leader = this.leader;
    Client client = Client.of(call.session());
    // Created on the leader too, because a login must be remembered for the time after its term.
    RaftClientState state = RaftClientState.of(client);
    String forwardingError = state.takeForwardingError();
    refuseBypass(call);
    if (client.options().isRemote() && administersServer(call)) {
      throw new RespError(
          "ERR This connection is forwarded to the Raft leader. Send '"
              + call.command().name()
              + "' on a direct connection to the member: a new one that has accessed no data");
    }
    if (CommandTraits.has(call, Trait.SENDS_SNAPSHOT)
        && (leader == null || !ReplicationClientState.of(client).wantsSnapshotOnly())) {
      throw new RespError(
          "ERR SYNC is not allowed in Raft mode, except for redis-cli --rdb on a follower");
    }
    if (leader == null) {
      if (isLoading.getAsBoolean()
          && CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)
          && RaftAccess.of(call, client) != RaftAccess.LOCAL) {
        // Its commands passed the storage gate when they were queued.
        throw new RespError(StorageGate.LOADING);
      }
      return true;
    }
    if (forwardingError != null && !state.isProbing()) {
      throw new RespError(forwardingError);
    }
    RaftAccess access = RaftAccess.of(call, client);
    boolean isForwarded = isForwarded(call, client, access);
    state.setProbing(!isForwarded && forwardsProbe(call, client, leader));
    if (outage != null && (isForwarded || access != RaftAccess.LOCAL)) {
      throw new RespError(outage);
    }
    if ((isForwarded || needsLeader(access, client)) && awaitsElection(call, client, leader)) {
      return false;
    }
    if (isForwarded || state.isProbing()) {
      forward(call, client, leader);
      return false;
    }
    if (access == RaftAccess.LOCAL || (isDoomed(client) && forwards(client))) {
      return true;
    }
    if (access == RaftAccess.KEYLESS_WRITE) {
      throw new RespError(RoleGate.READ_ONLY);
    }
    if (needsLeader(access, client)) {
      throw redirect(call, leader);
    }
    return isQueued(call, client) || read(call, client, access, leader);
  }

  /// Keyspace notifications are exempt, because the leader sends those of a forwarded connection.
  private static boolean administersServer(Call call) {
    return CommandTraits.has(call, Trait.ADMINISTERS_SERVER)
        || (CommandTraits.has(call, Trait.CHANGES_SETTINGS)
            && !(call.count() == 4 && call.word(2).equalsIgnoreCase("NOTIFY-KEYSPACE-EVENTS")));
  }

  private static boolean needsLeader(RaftAccess access, Client client) {
    return switch (access) {
      case LOCAL, KEYLESS_READ -> false;
      case READ -> !ClusterClientState.isReadOnly(client);
      case KEYLESS_WRITE, WRITE -> true;
    };
  }

  /// A queued read is confirmed by its EXEC.
  private static boolean isQueued(Call call, Client client) {
    return client.isInTransaction() && !CommandTraits.has(call, Trait.EXECUTES_TRANSACTION);
  }

  private boolean read(Call call, Client client, RaftAccess access, String leader) {
    if (isLoading.getAsBoolean()) {
      // EXEC passes the storage gate, whatever it has queued.
      throw new RespError(StorageGate.LOADING);
    }
    // Without a leader nothing would invalidate what a tracking client caches.
    boolean mayBeStale =
        ClusterClientState.isReadOnly(client) && !(leader.isEmpty() && tracking.of(client) != null);
    if (mayBeStale && config.prefersStaleReads() && isWithinBound.getAsBoolean()) {
      return true;
    }
    Status status = barrier.status(client);
    if (status == Status.UNCONFIRMED) {
      barrier.hold(client, call.words());
      return false;
    }
    if (status == Status.CONFIRMED) {
      return true;
    }
    if (access == RaftAccess.KEYLESS_READ && !leader.isEmpty()) {
      throw new RespError("TRYAGAIN The leader did not confirm the read in time");
    }
    throw redirect(call, leader);
  }

  private RespError redirect(Call call, String leader) {
    if (leader.isEmpty()) {
      return new RespError(NO_LEADER);
    }
    List<Slice> keys = named.all(call);
    Slice key = keys.isEmpty() ? call.word(Math.min(1, call.count() - 1)) : keys.getFirst();
    return new RespError("MOVED " + Slots.of(key) + " " + leader);
  }

  private boolean isForwarded(Call call, Client client, RaftAccess access) {

    if (client.peer() != Client.Peer.USER
        || CommandTraits.has(call, Trait.SENDS_SNAPSHOT)
        || isDoomed(client)) {
      return false;
    }
    if (RaftClientState.of(client).wantsForwarding()) {
      // After a failed attempt AUTH, HELLO, RESET and QUIT run here, so the client can recover.
      return !RaftClientState.of(client).hasFailedForwarding()
          || !call.command().is(CommandFlag.NO_AUTH);
    }
    if (!config.raftForward.get()) {
      return false;
    }
    if (ClusterClientState.isReadOnly(client) || client.subscriptions().areAny()) {
      return needsLeader(access, client) || CommandTraits.has(call, Trait.USES_PRIMARY_STATE);
    }
    // Keyless reads go too: a SCAN cursor is only valid on the member that returned it.
    return access != RaftAccess.LOCAL
        || CommandTraits.has(call, Trait.USES_PRIMARY_STATE)
        || CommandTraits.has(call, Trait.NAMES_CONNECTIONS);
  }

  /// Whether this is the connection's first [PrimaryProbe], and a leader could answer it.
  private boolean forwardsProbe(Call call, Client client, String leader) {
    return config.raftForward.get()
        && PrimaryProbe.matches(call, client)
        && !leader.isEmpty()
        && outage == null
        && !ClusterClientState.isReadOnly(client)
        && !client.isInTransaction()
        && !RaftClientState.of(client).hasFailedForwarding();
  }

  /// A transaction that will end in EXECABORT runs nothing, so it can end on this member.
  private static boolean isDoomed(Client client) {
    return client.isInTransaction() && requireNonNull(client.transaction()).isRefused();
  }

  private boolean forwards(Client client) {
    return config.raftForward.get() || RaftClientState.of(client).wantsForwarding();
  }

  /// Holds a command while an election is in progress, so that a short one causes no error.
  private boolean awaitsElection(Call call, Client client, String leader) {
    boolean waits = leader.isEmpty() && barrier.status(client) == Status.UNCONFIRMED;
    if (waits) {
      barrier.hold(client, call.words());
    }
    return waits;
  }

  private void forward(Call call, Client client, String leader) {
    if (leader.isEmpty()) {
      throw new RespError(NO_LEADER);
    }
    client.holdWithoutReading(call.words());
    forwarder.forward(client);
  }

  @Override
  public void checkForScript(Call call) {
    refuseBypass(call);
    if (call.command().is(CommandFlag.MAY_REPLICATE)) {
      checkWriteOfScript();
    }
  }

  @Override
  public void checkWriteOfScript() {
    if (leader != null) {
      throw new RespError(RoleGate.READ_ONLY);
    }
  }

  /// Refuses a command that would bypass the log, whether a client or a script runs it.
  private static void refuseBypass(Call call) {
    if (RaftAccess.bypassesLog(call.command(), call.words())) {

      String full =
          call.command().name()
              + (CommandTraits.has(call, Trait.DEBUG_ACTIONS) ? " " + call.word(1) : "");
      throw new RespError("ERR " + full.toUpperCase(Locale.ROOT) + " is not allowed in Raft mode");
    }
  }
}
