package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.ReservedPorts;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.LifeCycle;

/// Runs the store's servers in this process, on reserved loopback ports.
///
/// Ratis only logs an exception from a state machine, and a client would then retry for a long
/// time. Every wait here ends at the first such exception instead.
final class LocalGroup implements AutoCloseable {
  final RaftGroup group;

  private final Path folder;
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, RaftServer.Division> running = new TreeMap<>();
  private final Set<String> reinitialized = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  LocalGroup(Path folder, String... names) {
    Quiet.please();
    this.folder = folder;
    for (String name : names) {
      addresses.put(name, "127.0.0.1:" + ReservedPorts.next());
    }
    group = StoreServer.group(StoreFixture.GROUP.getUuid(), addresses);
  }

  /// Enough attempts for a client to outlast every wait of this class.
  static int attempts() {
    return 1_000_000;
  }

  /// Starts a member with a new state machine, on the directory that it had before.
  void start(String name) throws IOException {
    StateMachine machine = watched(name, new StoreStateMachine());
    var check =
        rule("build returns an unstarted server with the ID, group, settings and state machine")
            .did("build the member " + name);
    RaftServer server =
        StoreServer.build(group, RaftPeerId.valueOf(name), folder.resolve(name), machine);
    try {
      check.expect(LifeCycle.State.NEW).got(server.getLifeCycleState());
      check.expect(name, "the server's ID").got(server.getId().toString());
      check
          .expect(addresses.get(name), "the address in its settings")
          .got(
              GrpcConfigKeys.Server.host(server.getProperties())
                  + ":"
                  + GrpcConfigKeys.Server.port(server.getProperties()));
      var groups = new ArrayList<Object>();
      server.getGroupIds().forEach(groups::add);
      check.expect(List.of(group.getGroupId()), "its groups").got(groups);
      rule("a server starts in a new directory, and recovers its data from an existing one")
          .did("start the member " + name)
          .holds(server::start);
      RaftServer.Division division = server.getDivision(group.getGroupId());
      @SuppressWarnings("ReferenceEquality") // The proxy passes equals on to the real machine.
      boolean runsIt = division.getStateMachine() == machine;
      check.expect(true, "it runs the given machine").got(runsIt);
      running.put(name, division);
    } finally {
      if (!running.containsKey(name)) {
        server.close();
      }
    }
  }

  private StateMachine watched(String name, StateMachine machine) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(machine, arguments);
            if (method.getName().equals("reinitialize")) {
              reinitialized.add(name);
            }
            return result;
          } catch (InvocationTargetException thrown) {
            failure.compareAndSet(null, thrown.getCause());
            throw thrown.getCause();
          }
        };
    return (StateMachine)
        Proxy.newProxyInstance(
            StateMachine.class.getClassLoader(), new Class<?>[] {StateMachine.class}, handler);
  }

  void stop(String name) throws IOException {
    RaftServer.Division division = running.remove(name);
    // Ratis 3.3.0 can deadlock with this thread while it closes the log.
    StarterField.of(division.getRaftLog(), "cacheEviction")
        .ifPresent(thread -> ((AwaitToRun) thread.get()).close());
    division.getRaftServer().close();
  }

  /// Waits for a leader and returns its name.
  String leader() {
    var leaders = new ArrayList<String>();
    await(
        "a leader is elected",
        () ->
            leaders.addAll(
                running.keySet().stream()
                    .filter(name -> running.get(name).getInfo().isLeaderReady())
                    .toList()));
    return leaders.getFirst();
  }

  /// The index of the last entry in a member's log.
  long lastIndex(String name) {
    return running.get(name).getRaftLog().getNextIndex() - 1;
  }

  /// Whether every running member has purged an entry.
  boolean hasPurged(long index) {
    return running.values().stream().allMatch(it -> it.getRaftLog().getStartIndex() > index);
  }

  /// Waits until a member has loaded a snapshot from the leader, and applied an entry.
  void awaitInstallation(String name, long index) {
    await(
        name + " installs the leader's snapshot and catches up",
        () ->
            reinitialized.contains(name)
                && running.get(name).getInfo().getLastAppliedIndex() >= index);
  }

  /// Asks a member's state machine directly.
  String query(String name, String query) {
    StateMachine machine = running.get(name).getStateMachine();
    return machine.query(Message.valueOf(query)).join().getContent().toStringUtf8();
  }

  /// Runs a client's blocking call, and returns its result.
  String call(String command, Callable<String> call) {
    var task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().name("store-client").start(task);
    try {
      await("the client gets a reply to " + command, task::isDone);
      return task.get();
    } catch (ExecutionException | InterruptedException failed) {
      throw Unchecked.rethrown(failed.getCause() == null ? failed : failed.getCause());
    } finally {
      task.cancel(true);
    }
  }

  private void await(String event, BooleanSupplier hasHappened) {
    var check = rule("the group keeps running; check the earlier steps first");
    check.did("wait until " + event);
    boolean isInTime =
        Poll.within(
            Poll.limit(1),
            () -> {
              if (hasHappened.getAsBoolean()) {
                return true;
              } else if (failure.get() != null) {
                throw Unchecked.rethrown(failure.get());
              }
              check.expect(List.of(), "servers that Ratis stopped").got(stopped());
              return false;
            });
    check.expect("in time").got(isInTime ? "in time" : "still waiting");
  }

  private List<String> stopped() {
    return running.keySet().stream()
        .filter(name -> !running.get(name).getInfo().isAlive())
        .toList();
  }

  @Override
  public void close() throws IOException {
    for (String name : List.copyOf(running.keySet())) {
      stop(name);
    }
  }
}
