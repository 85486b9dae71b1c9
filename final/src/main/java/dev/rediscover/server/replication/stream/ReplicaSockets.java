package dev.rediscover.server.replication.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Outbox;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.replication.Primary;
import dev.rediscover.replication.PrimaryEffects;
import dev.rediscover.replication.Replica;
import dev.rediscover.server.transport.IoThreads;
import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The connections of this node's replicas: what a [Primary] wants to be sent or ended.
///
/// Of the stream each gets as much as its socket takes: what it does not take stays in the backlog, which all
/// share, and not in a buffer of its own.
///
/// Thread: engine.
public final class ReplicaSockets implements PrimaryEffects {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaSockets.class);

  /// What may lie unread before more of the stream is given.
  private static final long UNREAD_BYTES_MAX = 256 << 10;

  /// The same before a reply, for a socket on an I/O thread. The engine learns only later how much
  /// that socket has taken, so it passes on as much as a send buffer can hold.
  private static final long RELAYED_BYTES_MAX = 4 << 20;

  private final Outbox outbox;
  private final NetworkStats traffic;
  private final Runnable snapshotBegins;
  private final Map<Client, Integer> numbers = new IdentityHashMap<>();
  private final Map<Integer, Client> clients = new HashMap<>();
  private final Map<Integer, ReplicaAddress> addresses = new HashMap<>();
  private final Slice piece = new Slice();
  private int last;

  /// @param snapshotBegins what [PrimaryEffects#beginSnapshot()] means
  public ReplicaSockets(Outbox outbox, NetworkStats traffic, Runnable snapshotBegins) {
    this.outbox = outbox;
    this.traffic = traffic;
    this.snapshotBegins = snapshotBegins;
  }

  /// The number of a client that is a replica, or wants to be one.
  public int number(Client client) {
    return numbers.computeIfAbsent(
        client,
        _ -> {
          clients.put(++last, client);
          return last;
        });
  }

  /// The number of a client, or 0 if it is no replica.
  public int numberOrNone(Client client) {
    return numbers.getOrDefault(client, 0);
  }

  /// A replica has said where it can be reached.
  public void address(Client client, ReplicaAddress address) {
    addresses.put(number(client), address);
  }

  /// Where a replica can be reached.
  public ReplicaAddress address(int number) {
    return addresses.getOrDefault(number, ReplicaAddress.UNKNOWN);
  }

  /// Whether a replica's connection is encrypted: no file can go there as it is.
  public boolean isEncrypted(int number) {
    return clients.get(number).isEncrypted();
  }

  /// The host that a replica's connection comes from.
  public String host(int number) {
    String told = address(number).host();
    if (!told.isEmpty()) {
      return told;
    }
    Client client = clients.get(number);
    String address = client == null ? ":0" : client.address();
    return address.substring(0, address.lastIndexOf(':'));
  }

  /// Forgets a client.
  ///
  /// @return its number, or 0 if it was no replica
  public int forget(Client client) {
    Integer number = numbers.remove(client);
    if (number == null) {
      return 0;
    }
    clients.remove(number);
    addresses.remove(number);
    return number;
  }

  @Override
  public void send(int replica, Slice bytes) {
    Client client = clients.get(replica);
    if (client != null) {
      traffic.countToReplica(bytes.length());
      outbox.sendTo(client, bytes);
    }
  }

  /// Sends a line.
  public void send(int replica, String line) {
    send(replica, Slice.of(line + "\r\n"));
  }

  @Override
  public void close(int replica, String reason) {
    Client client = clients.get(replica);
    if (client != null) {
      LOG.info("Disconnecting replica {}: {}", client.address(), reason);
      forget(client);
      client.close();
    }
  }

  @Override
  public void beginSnapshot() {
    snapshotBegins.run();
  }

  /// Gives each replica as much of the stream as its socket takes.
  ///
  /// @param offset where the stream is
  /// @return whether a replica got a full batch. Its socket may take all of it at once, and then no
  ///     event wakes the loop for the next batch.
  public boolean feed(Primary primary, long offset) {
    boolean more = false;
    for (Replica replica : primary.replicas()) {
      if (clients.containsKey(replica.number())) {
        more |= feed(primary, replica, offset, UNREAD_BYTES_MAX) && replica.sent() < offset;
      }
    }
    return more;
  }

  /// @return whether the replica was given anything
  private boolean feed(Primary primary, Replica replica, long offset, long unreadBytesMax) {
    Client client = clients.get(replica.number());
    client.usage().setSharedOutputBytes(0);
    boolean hasSent = false;
    while (client.unreadBytes() < unreadBytesMax) {
      primary.next(replica.number(), piece);
      if (piece.isEmpty()) {
        break;
      }
      traffic.countToReplica(piece.length());
      outbox.sendTo(client, piece);
      primary.sent(replica.number(), piece.length());
      hasSent = true;
    }
    client.usage().setSharedOutputBytes(replica.reads() ? offset - replica.sent() : 0);
    return hasSent;
  }

  /// Writes the stream to each online replica's socket now, until the socket is full.
  ///
  /// @param offset where the stream is
  public void flush(Primary primary, long offset) {
    for (Replica replica : primary.replicas()) {
      Client client = clients.get(replica.number());
      if (client == null || client.state().isEnding() || replica.state() != Replica.State.ONLINE) {
        continue;
      }
      long unreadBytesMax = client.output().isThreaded() ? RELAYED_BYTES_MAX : UNREAD_BYTES_MAX;
      try {
        do {
          client.output().flush();
        } while (feed(primary, replica, offset, unreadBytesMax));
        IoThreads.writeFirst(client.channel());
      } catch (IOException | OutOfMemoryError lost) {
        // Closing it here would change the list of replicas.
        client.state().cutOff();
        outbox.flushSoon(client);
      }
    }
  }

  /// The most that lies unread at a replica that is in this state.
  public long unreadBytes(Primary primary, Replica.State state) {
    long most = 0;
    for (Replica replica : primary.replicas()) {
      Client client = clients.get(replica.number());
      if (replica.state() == state && client != null) {
        most = Math.max(most, client.output().bytesWithNetty());
      }
    }
    return most;
  }

  /// Tells when each replica was heard of last. While it loads a snapshot it says nothing but empty lines,
  /// which are no commands.
  public void tellHeard(Primary primary, long nowMillis) {
    for (Replica replica : primary.replicas()) {
      Client client = clients.get(replica.number());
      if (client != null) {
        primary.heard(nowMillis - client.activity().idleMillis(nowMillis), replica.number());
      }
    }
  }

  /// Ends the connections of replicas that take nothing of a snapshot: it would wait for them for ever.
  public void closeStuck(Primary primary, long nowMillis, long timeoutMillis) {
    for (Replica replica : List.copyOf(primary.replicas())) {
      Client client = clients.get(replica.number());
      if (replica.state() == Replica.State.SNAPSHOT
          && client != null
          && client.output().bytesWithNetty() > 0
          && client.activity().idleMillis(nowMillis) > timeoutMillis) {
        LOG.warn("Replica {} timed out during the snapshot transfer", client.address());
        client.close();
      }
    }
  }
}
