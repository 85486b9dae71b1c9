package dev.rediscover.server.keyspace;

import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.FaultLog;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.transport.EngineEventLoop;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts a server under its memory ceiling, and logs what the operator should know about it.
///
/// Thread: engine.
@NullMarked
final class MemoryWiring {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryWiring.class);
  private static final long WARNING_INTERVAL_MILLIS = 60_000;

  private final NodeContext context;
  private final Clients clients;
  private final Engine engine;
  private long nextWarningMillis = Long.MIN_VALUE;

  private MemoryWiring(NodeContext context, Clients clients) {
    this.context = context;
    this.clients = clients;
    this.engine = context.engine();
  }

  /// @param loop the server's part of the ceiling is returned when this has terminated
  static void connect(
      NodeContext context, Clients clients, EngineEventLoop loop, MemoryCeiling ceiling) {
    MemoryWiring wiring = new MemoryWiring(context, clients);
    Engine engine = context.engine();

    engine
        .failStop()
        .connect(
            // A server that is built on a learner's weeks names the exercise and keeps running.
            fault -> FaultLog.openExercise(fault).isPresent(),
            fault -> LOG.error("A write failed", fault),
            context.fatal());
    engine.admission().setLogCopies(context.writeLogs()::copies);
    engine.admission().onRefusal(wiring::warnOfRefusal);
    engine.budget().setCeiling(ceiling);
    engine.budget().setBuffers(wiring::bufferBytes, wiring::dropLaggingReplicas);
    engine
        .budget()
        .setUnsent(() -> context.writeLogs().unsentBytes() + engine.memory().migrationBytes());
    loop.whenStopped(engine.budget()::close);
    context.config().memory.maxmemory.whenSet(_ -> wiring.checkMaxmemory());
    checkHeapSize();
  }

  private long bufferBytes() {
    return context.writeLogs().bufferedBytes() + engine.memory().migrationBytes();
  }

  /// A replica that does not read must not make its primary refuse writes. It can resynchronize.
  private void dropLaggingReplicas() {
    long limit = engine.budget().ceiling().bytes() / 8;
    for (Client client : List.copyOf(clients.all())) {
      if (client.peer() == Client.Peer.REPLICA && client.unreadBytes() > limit) {
        LOG.warn(
            "Disconnecting replica {}: it is {} bytes behind and memory is at the ceiling",
            client.address(),
            client.unreadBytes());
        client.close();
      }
    }
  }

  private void warnOfRefusal(long bytes) {
    if (engine.nowMillis() >= nextWarningMillis) {
      nextWarningMillis = engine.nowMillis() + WARNING_INTERVAL_MILLIS;
      MemoryCeiling ceiling = engine.budget().ceiling();
      if (engine.budget().lacksCells(bytes)) {
        LOG.warn(
            "Refused a write: the server holds {} keys and collection elements, which is close to"
                + " the limit of one node. Delete keys, set an eviction policy or add shards",
            engine.memory().arena().cells());
        return;
      }
      LOG.warn(
          "Refused a write that needs about {} bytes: {} bytes are in use and the memory ceiling"
              + " is {}. Delete keys, set an eviction policy or restart with a larger -Xmx",
          bytes,
          ceiling.usedBytes(),
          ceiling.bytes());
    }
  }

  private void checkMaxmemory() {
    long ceiling = engine.budget().ceiling().bytes();
    if (context.config().memory.maxBytes() > ceiling) {
      LOG.warn(
          "maxmemory is {} bytes, but the heap and the container limit leave room for {}."
              + " The lower limit applies; -Xmx sets the size of the heap",
          context.config().memory.maxBytes(),
          ceiling);
    }
  }

  private static void checkHeapSize() {
    long system = JvmMemoryLimits.ofThisJvm().systemBytes();
    if (Runtime.getRuntime().maxMemory() > system) {
      LOG.warn(
          "The heap may grow beyond the {} bytes that this machine or container has, and the"
              + " kernel may then kill the process. Lower -Xmx",
          system);
    }
  }
}
