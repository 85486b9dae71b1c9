package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.replication.ReplicaLink.State;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.UnaryOperator;

/// Replaces the handlers of exercises 4.8 and 4.9, so that the earlier tests and the trace labs run
/// without them. A stand-in does only what those need, and would be wrong in a server.
///
/// It uses reflection, because it must also compile with a [Primary] or [ReplicaLink] from release
/// 1.3.0 or earlier. Those classes contain the handlers, and are left as they are.
public final class StandIns {
  private StandIns() {}

  /// Replaces the handlers of both exercises.
  public static ReplicaLink forPsyncAndTimers(ReplicaLink link) {
    return replace(link, ReplicaProtocol.class, ReplicaWithoutPsync::new);
  }

  /// Replaces the handlers of both exercises.
  public static Primary forPsyncAndTimers(Primary primary) {
    return replace(primary, PrimaryProtocol.class, PrimaryWithoutPsync::new);
  }

  /// Replaces the handlers of exercise 4.9.
  public static ReplicaLink forTimers(ReplicaLink link) {
    return replace(link, ReplicaProtocol.class, ReplicaWithoutTimers::new);
  }

  /// Replaces the handlers of exercise 4.9.
  public static Primary forTimers(Primary primary) {
    return replace(primary, PrimaryProtocol.class, PrimaryWithoutTimers::new);
  }

  /// Fails a test of 4.8 or 4.9 if its subject is too old to call those exercises.
  static <T> T requireProtocol(T subject) {
    if (StarterField.of(subject, "protocol").isEmpty()) {
      throw new AssertionError(
          subject.getClass().getSimpleName() + " has no field `protocol`. Run ./course update.");
    }
    return subject;
  }

  /// Replaces the handlers of a [Primary] or [ReplicaLink], if it has any.
  static <T, P> T replace(T subject, Class<P> type, UnaryOperator<P> standIn) {
    StarterField.of(subject, "protocol")
        .ifPresent(field -> field.set(standIn.apply(type.cast(field.get()))));
    return subject;
  }

  private static Object call(Object subject, String name, Object... arguments) {
    Method method =
        Arrays.stream(subject.getClass().getDeclaredMethods())
            .filter(it -> it.getName().equals(name) && it.getParameterCount() == arguments.length)
            .findFirst()
            .orElseThrow();
    method.setAccessible(true);
    try {
      return method.invoke(subject, arguments);
    } catch (InvocationTargetException e) {
      throw Unchecked.rethrown(e.getCause());
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  private static class ReplicaWithoutTimers extends ReplicaProtocol {
    private long downSinceMillis;

    ReplicaWithoutTimers(ReplicaProtocol own) {
      super(own.link, own.stream, own.effects);
    }

    Object get(String field) {
      return StarterField.of(link, field).orElseThrow().get();
    }

    void set(String field, Object value) {
      StarterField.of(link, field).orElseThrow().set(value);
    }

    @Override
    void onDisconnect(long nowMillis, boolean wasOnline) {
      downSinceMillis = nowMillis;
    }

    @Override
    void tick(long nowMillis) {
      if (link.isOnline()) {
        call(link, "ack");
      } else if (link.state() == State.DOWN && nowMillis >= downSinceMillis + 1000) {
        set("state", State.CONNECTING);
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
      set("state", State.PSYNC);
      effects.send(
          link.hasHistory()
              ? (Slice) call(link, "missing")
              : WriteStream.command("PSYNC", "?", "-1"));
    }

    @Override
    void onPsyncReply(long nowMillis, String reply) {
      if (reply.startsWith("+CONTINUE ")) {
        call(link, "takeOver", reply.split(" ", -1)[1]);
      } else if (reply.matches("\\+FULLRESYNC \\w+ \\d+")) {
        String[] words = reply.split(" ", -1);
        set("snapshotId", words[1]);
        set("snapshotOffset", Long.parseLong(words[2]));
        set("state", State.FRAME);
      } else {
        throw new IllegalArgumentException(reply);
      }
    }

    @Override
    void onSnapshotLoaded(long nowMillis, boolean succeeded) {
      stream.restart((String) get("snapshotId"), (long) get("snapshotOffset"));
      set("hasHistory", true);
      set("reader", new StreamReader());
      set("state", State.ONLINE);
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
      if (id.equals("?") || !(boolean) call(primary, "goesOn", nowMillis, replica, id, firstByte)) {
        replica.state = Replica.State.WAITS;
        replica.waitsSinceMillis = nowMillis;
        primary.tick(nowMillis);
      }
    }
  }
}
