package dev.rediscover.server.migration.keys;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Session;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.blocked.RerunWaiters;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.connection.handler.BusyScriptHandler;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.resp.RespValue;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.tls.Encryption;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Keys on their way to other servers: a [KeyTransfer] for each MIGRATE, with the socket and the time that it asks
/// for. The engine serves everybody else meanwhile.
///
/// Thread: engine.
public final class Migrations {
  private static final String ROLE_CHANGED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

  /// How long to wait for the end of a pause before looking again.
  private static final long PAUSE_MILLIS = 5;

  private final NodeContext context;
  private final Pause pause;
  private final KeyLocks locks;
  private final RerunWaiters rerunWaiters;
  private final CollectionFormats formats;
  private final BusyScriptHandler busyScripts;
  private final Encryption encryption;
  private final List<Trip> trips = new ArrayList<>();
  private final Map<Session, TransferResult> results = new IdentityHashMap<>();
  private EventLoop loop;
  private TargetSockets sockets;

  public Migrations(
      NodeContext context,
      Pause pause,
      KeyLocks locks,
      RerunWaiters rerunWaiters,
      CollectionFormats formats,
      BusyScriptHandler busyScripts,
      Encryption encryption) {
    this.context = context;
    this.pause = pause;
    this.locks = locks;
    this.rerunWaiters = rerunWaiters;
    this.formats = formats;
    this.busyScripts = busyScripts;
    this.encryption = encryption;
  }

  /// The server runs.
  public void start(EventLoop eventLoop) {
    loop = eventLoop;
    sockets = new TargetSockets(eventLoop, busyScripts, encryption);
  }

  /// How many connections are kept for the next time.
  public int keptConnections() {
    return sockets == null ? 0 : sockets.keptCount();
  }

  /// Begins. Nobody changes the keys until the command has run again, with what [#result(Session)] says.
  ///
  /// @param options with keys that are there
  void begin(Call call, MigrateOptions options) {
    Client client = Client.of(call.session());
    Words command = call.words().copy();
    locks.lock(options.keys());
    rerunWaiters.await(client, command);
    Trip trip = new Trip(client, command, options);
    trips.add(trip);
    trip.begin();
  }

  /// What became of this client's keys, or null if it has sent none: then its command is a new one.
  TransferResult result(Session session) {
    return results.remove(session);
  }

  /// This node is another's replica from now on, which alone says what is deleted here: all keys stay.
  public void giveUp() {
    List.copyOf(trips).forEach(trip -> trip.giveUp(ROLE_CHANGED));
  }

  /// One MIGRATE under way.
  private final class Trip implements TransferLink, TargetSocket.Listener {
    private final Client client;
    private final Words command;
    private final MigrateOptions options;
    private final KeyTransfer transfer;
    private TargetSocket socket;
    private long lastNanos = System.nanoTime();
    private boolean goesOn;
    private String refusal;

    Trip(Client client, Words command, MigrateOptions options) {
      this.client = client;
      this.command = command;
      this.options = options;
      RestoreCommands restores =
          new RestoreCommands(
              context.engine().databases(),
              client.database(),
              options,
              context.config().cluster.clusterEnabled.get(),
              formats,
              context.config().snapshots.rdbCompression.get(),
              context.engine()::currentMillis,
              this::send);
      transfer = new KeyTransfer(options, restores, this);
    }

    void begin() {
      watch(options.timeoutMillis());
      transfer.begin();
    }

    private void watch(long millis) {
      loop.schedule(this::look, millis, TimeUnit.MILLISECONDS);
    }

    private void look() {
      if (!trips.contains(this)) {
        return;
      }
      long idleMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastNanos);
      if (idleMillis >= options.timeoutMillis()) {
        transfer.timedOut();
      } else {
        watch(options.timeoutMillis() - idleMillis);
      }
    }

    void giveUp(String why) {
      refusal = why;
      transfer.giveUp(why);
    }

    // What the transfer wants.

    @Override
    public void connect(boolean isNew) {
      lastNanos = System.nanoTime();
      socket = isNew ? null : sockets.kept(options.target());
      if (socket == null) {
        socket = sockets.connect(options.target(), this);
      } else {
        socket.listener(this);
        TargetSocket used = socket;
        loop.execute(() -> {
          if (used == socket && used.isOpen()) {
            connected();
          }
        });
      }
    }

    @Override
    public void send(Slice bytes) {
      socket.send(bytes);
    }

    @Override
    public boolean isFull() {
      return socket.isFull();
    }

    @Override
    public void goOnSoon() {
      context.loop().nextTurn(transfer::goOn);
    }

    @Override
    public void introduced(long database) {
      socket.introduced(database);
    }

    @Override
    public void over(boolean isSound) {
      if (isSound) {
        sockets.keep(options.target(), socket);
      } else if (socket != null) {
        socket.close();
      }
      // Not from here: the command that set out may still be running.
      loop.execute(this::end);
    }

    /// While writes have to wait, so has the deletion: a replica that takes over counts on it.
    private void end() {
      if (pause.isOn() && refusal == null) {
        loop.schedule(this::end, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        return;
      }
      trips.remove(this);
      results.put(
          client, refusal == null ? transfer.result() : new TransferResult(List.of(), refusal));
      rerunWaiters.runAgain(client, command);
      results.remove(client);
      locks.unlock(options.keys());
    }

    // What the socket tells.

    @Override
    public void connected() {
      lastNanos = System.nanoTime();
      transfer.connected(socket.database());
    }

    @Override
    public void answered(RespValue reply) {
      lastNanos = System.nanoTime();
      transfer.answered(reply);
    }

    @Override
    public void taken() {
      lastNanos = System.nanoTime();
      if (!goesOn) {
        // Not from here: the transfer may be about to send more.
        goesOn = true;
        loop.execute(this::goOn);
      }
    }

    private void goOn() {
      goesOn = false;
      transfer.goOn();
    }

    @Override
    public void ended(boolean isUnknown) {
      transfer.lost(isUnknown);
    }
  }
}
