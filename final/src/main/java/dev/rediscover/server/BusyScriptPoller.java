package dev.rediscover.server;

import dev.rediscover.scripting.ScriptRunner;
import dev.rediscover.server.clients.ClientSubsystem;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.management.Shutdown;
import dev.rediscover.server.transport.EngineEventLoop;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// Serves the sockets from inside a script that has exceeded `busy-reply-threshold`, like Redis'
/// `processEventsWhileBlocked`.
///
/// Thread: engine.
@NullMarked
record BusyScriptPoller(
    EngineEventLoop loop, ClientIo io, ClientSubsystem clients, Shutdown shutdown) {
  void attachTo(ScriptRunner runner) {
    runner.whileBusy(this::poll);
  }

  private void poll() {
    // The timer that admits clients during loading cannot run inside a script from the AOF.
    clients.serve();
    loop.pollSockets();
    if (shutdown.isStuck()) {
      // After SHUTDOWN NOSAVE, a client that loses its connection must find the port closed.
      clients.stopListening();
      // The script must not finish, because that would commit its writes to the AOF.
      while (shutdown.isStuck()) {
        LockSupport.park();
      }
    }
    io.commits().flushWithinTurn(io.outbox()::flush);
    loop.sendFlushed();
  }
}
