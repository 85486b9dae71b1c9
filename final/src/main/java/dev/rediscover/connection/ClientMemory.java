package dev.rediscover.connection;

import dev.rediscover.config.Config;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.RequestAdmission;

/// The memory of the connections, see [Client#heldBytes()]. It counts as used memory, and when it reaches
/// `maxmemory-clients`, those connections are cut that take most.
///
/// A client is counted when something has come from it, before that is run: what is then too much never
/// runs. It is counted again when its turn is over.
///
/// Thread: engine.
/// Invariant: `bytes` is the sum of what the clients were counted for.
public final class ClientMemory {
  private static final int LARGE_REQUEST_BYTES = RequestAdmission.UNCHECKED_BYTES;

  private final Config config;
  private final Clients clients;
  private final Engine engine;
  private final RequestAdmission admission;
  private long bytes;
  private long bytesMax;
  private long evicted;

  public ClientMemory(Config config, Clients clients, Engine engine) {
    this.config = config;
    this.clients = clients;
    this.engine = engine;
    admission = new RequestAdmission(engine.budget());
    engine.tracking().limitMemory(admission::canAllocate);
    config.clients.maxmemoryClients.whenSet(changed -> updateMax());
    config.memory.maxmemory.whenSet(changed -> updateMax());
  }

  /// A part of `maxmemory`, if it is no number of bytes; 0 is no limit.
  private void updateMax() {
    long limit = config.clients.maxmemoryClients.get();
    long max = limit < 0 ? percent(config.memory.maxBytes(), -limit) : limit;
    bytesMax = max == 0 ? Long.MAX_VALUE : max;
  }

  private static long percent(long all, long part) {
    return all / 100 * part + all % 100 * part / 100;
  }

  public long bytes() {
    return bytes;
  }

  /// Connections that were cut because all together took too much.
  public long evicted() {
    return evicted;
  }

  public void resetStatistics() {
    evicted = 0;
  }

  /// Counts what a client takes now. It may be cut for it.
  public void count(Client client) {
    if (client.state().isGone()) {
      return;
    }
    // Evicting keys for a replica's buffer would only add DELs to it. ReplicaSockets bounds its
    // size.
    add(client, client.peer() == Client.Peer.REPLICA ? 0 : client.heldBytes());
    if (bytes >= bytesMax) {
      evict();
    }
  }

  /// As [#count(Client)], if there is a limit: else the end of the client's turn is early enough.
  public void countIfLimited(Client client) {
    if (bytesMax != Long.MAX_VALUE) {
      count(client);
    }
  }

  /// Returns whether a request that is arriving may allocate this much. Keys may be evicted for
  /// a small one.
  public boolean makeRoomForRequest(long requestBytes) {
    return admission.makeRoom(requestBytes);
  }

  /// Admits memory that a client is about to keep: see [RequestAdmission#reserve(long)].
  public void reserve(Client client, long moreBytes) {
    long held = client.heldBytes();
    if (held - client.output().heldBytes() + moreBytes > RequestAdmission.UNCHECKED_BYTES) {
      add(client, held);
      admission.reserve(moreBytes);
    }
  }

  /// The client is gone.
  public void forget(Client client) {
    add(client, 0);
  }

  private void add(Client client, long now) {
    long more = now - client.usage().countedBytes;
    client.usage().countedBytes = now;
    if (more != 0) {
      bytes += more;
      engine.memory().clientBytes(bytes);
    }
    long input = now > LARGE_REQUEST_BYTES ? client.input().heldBytes() : 0;
    long request = input > LARGE_REQUEST_BYTES ? input : 0;
    if (request != client.usage().countedRequestBytes) {
      long others = engine.memory().requestBytes() - client.usage().countedRequestBytes;
      client.usage().countedRequestBytes = request;
      engine.memory().requestBytes(others + request);
    }
  }

  private void evict() {
    Client largest = largest();
    while (bytes >= bytesMax && largest != null) {
      largest.close();
      evicted++;
      largest = largest();
    }
  }

  private Client largest() {
    Client largest = null;
    for (Client client : clients.all()) {
      boolean larger =
          client.usage().countedBytes > (largest == null ? 0 : largest.usage().countedBytes);
      boolean mayGo = client.peer() == Client.Peer.USER && !client.options().isNoEvict();
      if (larger && mayGo) {
        largest = client;
      }
    }
    return largest;
  }
}
