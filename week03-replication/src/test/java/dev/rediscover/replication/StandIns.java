package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.ReplicaLink.State;

/// Replaces the handlers of exercises 4.8 and 4.9, so that the earlier tests and the trace labs run
/// without them. A stand-in does only what those need, and would be wrong in a server.
public final class StandIns {
  private StandIns() {}

  /// Replaces the handlers of both exercises.
  public static ReplicaLink forPsyncAndTimers(ReplicaLink link) {
    link.protocol = new ReplicaWithoutPsync(link.protocol);
    return link;
  }

  /// Replaces the handlers of both exercises.
  public static Primary forPsyncAndTimers(Primary primary) {
    primary.protocol = new PrimaryWithoutPsync(primary.protocol);
    return primary;
  }

  /// Replaces the handlers of exercise 4.9.
  public static ReplicaLink forTimers(ReplicaLink link) {
    link.protocol = new ReplicaWithoutTimers(link.protocol);
    return link;
  }

  /// Replaces the handlers of exercise 4.9.
  public static Primary forTimers(Primary primary) {
    primary.protocol = new PrimaryWithoutTimers(primary.protocol);
    return primary;
  }

  private static class ReplicaWithoutTimers extends ReplicaProtocol {
    private long downSinceMillis;

    ReplicaWithoutTimers(ReplicaProtocol own) {
      super(own.link, own.stream, own.effects);
    }

    @Override
    void onDisconnect(long nowMillis, boolean wasOnline) {
      downSinceMillis = nowMillis;
    }

    @Override
    void tick(long nowMillis) {
      if (link.isOnline()) {
        link.ack();
      } else if (link.state() == State.DOWN && nowMillis >= downSinceMillis + 1000) {
        link.state = State.CONNECTING;
        effects.connect();
      }
    }
  }

  private static final class ReplicaWithoutPsync extends ReplicaWithoutTimers {
    ReplicaWithoutPsync(ReplicaProtocol own) {
      super(own);
    }

    @Override
    void sendPsync() {
      link.state = State.PSYNC;
      effects.send(
          link.hasHistory()
              ? link.partialResyncRequest()
              : WriteStream.command("PSYNC", "?", "-1"));
    }

    @Override
    void onPsyncReply(long nowMillis, String reply) {
      if (reply.startsWith("+CONTINUE ")) {
        link.adoptReplicationId(reply.split(" ", -1)[1]);
      } else if (reply.matches("\\+FULLRESYNC \\w+ \\d+")) {
        String[] words = reply.split(" ", -1);
        link.snapshotId = words[1];
        link.snapshotOffset = Long.parseLong(words[2]);
        link.state = State.FRAME;
      } else {
        throw new IllegalArgumentException(reply);
      }
    }

    @Override
    void onSnapshotLoaded(long nowMillis, boolean succeeded) {
      stream.restart(link.snapshotId, link.snapshotOffset);
      link.hasHistory = true;
      link.reader = new StreamReader();
      link.state = State.ONLINE;
      effects.online(false);
    }
  }

  private static class PrimaryWithoutTimers extends PrimaryProtocol {
    PrimaryWithoutTimers(PrimaryProtocol own) {
      super(own.primary, own.stream, own.effects);
    }

    @Override
    void sendHeartbeats(long nowMillis) {}

    @Override
    void onKeepalive(long receivedMillis, Replica replica) {}

    @Override
    void checkReplica(long nowMillis, Replica replica) {}
  }

  private static final class PrimaryWithoutPsync extends PrimaryWithoutTimers {
    PrimaryWithoutPsync(PrimaryProtocol own) {
      super(own);
    }

    @Override
    void onPsync(long nowMillis, Replica replica, String id, long firstByte) {
      if (id.equals("?") || !primary.tryPartialResync(nowMillis, replica, id, firstByte)) {
        replica.state = Replica.State.WAITS;
        replica.waitsSinceMillis = nowMillis;
        primary.tick(nowMillis);
      }
    }
  }
}
