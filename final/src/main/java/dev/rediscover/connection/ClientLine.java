package dev.rediscover.connection;

import dev.rediscover.pubsub.Kind;
import dev.rediscover.tracking.Tracker;
import io.netty.channel.Channel;
import io.netty.channel.unix.UnixChannel;
import java.util.stream.Collectors;

/// A client in one line, as CLIENT LIST shows it: `id=3 addr=127.0.0.1:52555 … cmd=get …`.
///
/// A client has no reply buffer of its own (`rbs` and `rbp` are 0): its replies lie on the page that all
/// share (`obl`), and what the socket does not take in buffers of Netty (`oll` of them, `omem` bytes).
public final class ClientLine {
  private ClientLine() {}

  /// @param tracker what it wants to be told of, or null
  /// @param runningBytes of the words of the command that it runs, or 0
  public static String of(
      Client client, Tracker tracker, boolean isMonitor, long runningBytes, long nowMillis) {
    return "id="
        + client.id()
        + " addr="
        + client.address()
        + " laddr="
        + Addresses.ofThisEnd(client.channel())
        + " fd="
        + fileDescriptor(Addresses.socketOf(client.channel()))
        + " name="
        + client.name()
        + " age="
        + client.activity().ageMillis(nowMillis) / 1000
        + " idle="
        + client.activity().idleMillis(nowMillis) / 1000
        + " flags="
        + flags(client, tracker, isMonitor)
        + " db="
        + client.database()
        + " sub="
        + client.subscriptions().count(Kind.CHANNEL)
        + " psub="
        + client.subscriptions().count(Kind.PATTERN)
        + " ssub="
        + client.subscriptions().count(Kind.SHARD)
        + " multi="
        + (client.isInTransaction() ? client.transaction().size() : -1)
        + " watch="
        + (client.transaction() == null ? 0 : client.transaction().watchCount())
        + " qbuf="
        + client.activity().queryBytes()
        + " qbuf-free="
        + client.input().freeBytes()
        + " argv-mem="
        + (runningBytes + client.usage().blockedCommandBytes + client.input().argumentBytes())
        + " multi-mem="
        + (client.transaction() == null ? 0 : client.transaction().argumentBytes())
        + " rbs=0 rbp=0 obl="
        + client.output().bytesOnPage()
        + " oll="
        + client.output().buffersWithNetty()
        + " omem="
        + client.output().bytesWithNetty()
        + " tot-mem="
        + (runningBytes + client.heldBytes())
        + " events="
        + (client.channel().config().isAutoRead() ? "r" : "")
        + (client.output().bytesWithNetty() > 0 ? "w" : "")
        + " cmd="
        + client.activity().lastCommand()
        + " user="
        + (client.user() == null ? "(superuser)" : client.user().name())
        + " redir="
        + (tracker == null ? -1 : tracker.options().redirect())
        + " resp="
        + client.protocol()
        + " lib-name="
        + client.options().libraryName()
        + " lib-ver="
        + client.options().libraryVersion();
  }

  /// The client's type in CLIENT LIST and CLIENT KILL.
  public static String type(Client client) {
    return switch (client.peer()) {
      case REPLICA -> "replica";
      case PRIMARY -> "master";
      case USER, SOURCE -> client.subscriptions().areAny() ? "pubsub" : "normal";
    };
  }

  /// `O`: a monitor; `S`: a replica; `M`: this node's primary; `P`: a subscriber; `x`: in a transaction; `b`: waits; `d`: a key that it watches has
  /// changed; `c`: gets its last replies; `t`: keeps what it reads; `R`: the client is
  /// gone that gets its messages; `B`: is told of prefixes;
  /// `U`: on a Unix socket; `e`: kept from eviction; `T`: NO-TOUCH; `N`: none of these.
  private static String flags(Client client, Tracker tracker, boolean isMonitor) {
    boolean isStale = client.transaction() != null && client.transaction().isStale();
    String flags =
        (isMonitor ? "O" : "")
            + (client.peer() == Client.Peer.REPLICA ? "S" : "")
            + (client.peer() == Client.Peer.PRIMARY ? "M" : "")
            + (client.subscriptions().areAny() ? "P" : "")
            + (client.isInTransaction() ? "x" : "")
            + (client.state().isBlocked() ? "b" : "")
            + (isStale ? "d" : "")
            + (client.state().isEnding() ? "c" : "")
            + (tracker == null ? "" : "t")
            + (tracker != null && tracker.hasLostRedirect() ? "R" : "")
            + (tracker != null && tracker.options().broadcasts() ? "B" : "")
            + (Addresses.isUnixSocket(client.channel()) ? "U" : "")
            + client.featureStates().map(ClientSlot.State::flags).collect(Collectors.joining())
            + (client.options().isNoEvict() ? "e" : "")
            + (client.isNoTouch() ? "T" : "");
    return flags.isEmpty() ? "N" : flags;
  }

  /// The number by which the system knows a socket; -1 if Java does not tell it.
  private static int fileDescriptor(Channel channel) {
    return channel instanceof UnixChannel unix ? unix.fd().intValue() : -1;
  }
}
