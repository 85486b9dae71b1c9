package dev.rediscover.consensus;

import dev.rediscover.consensus.LocalGroup.Feature;
import dev.rediscover.lessons.StarterField;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/// Stands between a Ratis server and a [StoreStateMachine]. It reports the exceptions that Ratis
/// would only log, and keeps the server away from the methods of later exercises.
final class WatchedMachine implements InvocationHandler {
  private static final Set<String> SNAPSHOT_METHODS =
      Set.of("initialize", "getStateMachineStorage", "getLatestSnapshot", "takeSnapshot");

  /// Bound while the test reads the replica directly.
  private static final ScopedValue<Boolean> INSPECTING = ScopedValue.newInstance();

  private final StoreStateMachine store = new StoreStateMachine();

  /// The state machine to give to Ratis.
  final StateMachine proxy =
      (StateMachine)
          Proxy.newProxyInstance(
              StateMachine.class.getClassLoader(), new Class<?>[] {StateMachine.class}, this);

  private final StateMachine withoutSnapshots = new BaseStateMachine();
  private final Set<Feature> features;
  private final Consumer<Throwable> onFailure;
  private volatile boolean isKilled;
  private volatile boolean hasInstalledSnapshot;

  /// A read barrier that has succeeded completes only after this.
  private volatile CompletableFuture<Void> release = CompletableFuture.completedFuture(null);

  private volatile boolean holdsBarrier;

  WatchedMachine(Set<Feature> features, Consumer<Throwable> onFailure) {
    this.features = features;
    this.onFailure = onFailure;
    var barrier = (Supplier<?>) StarterField.read(store, "readBarrier");
    StoreFixture.setReadBarrier(
        store,
        () ->
            features.contains(Feature.READ_BARRIER) && !INSPECTING.isBound()
                ? ((CompletableFuture<?>) barrier.get()).thenCompose(_ -> hold())
                : CompletableFuture.completedFuture(null));
  }

  /// Replaces the store's clock. An inspection sees the time 0, at which no key has expired.
  void setClock(LongSupplier clock) {
    StoreFixture.setClock(store, () -> INSPECTING.isBound() ? 0 : clock.getAsLong());
  }

  /// Delays each successful read barrier from now on, as slow replies of the majority would.
  void holdBarriers() {
    holdsBarrier = false;
    release = new CompletableFuture<>();
  }

  /// Whether a barrier has succeeded since [#holdBarriers].
  boolean holdsBarrier() {
    return holdsBarrier;
  }

  void releaseBarriers() {
    release.complete(null);
  }

  private CompletableFuture<Void> hold() {
    CompletableFuture<Void> current = release;
    if (!current.isDone()) {
      holdsBarrier = true;
    }
    return current;
  }

  @Override
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    boolean isSnapshot = name.equals("takeSnapshot");
    boolean isSkipped = SNAPSHOT_METHODS.contains(name) && !features.contains(Feature.SNAPSHOTS);
    if (isSkipped || (isSnapshot && isKilled)) {
      return method.invoke(withoutSnapshots, arguments);
    }
    try {
      Object result = method.invoke(store, arguments);
      if (name.equals("reinitialize")) {
        hasInstalledSnapshot = true;
      }
      if (result instanceof CompletableFuture<?> reply) {
        var _ = reply.whenComplete((_, failure) -> reportPlaceholder(failure));
      }
      return result;
    } catch (InvocationTargetException thrown) {
      if (name.equals("getLatestSnapshot") && isLookupRace(thrown.getCause())) {
        return store.getLatestSnapshot();
      }
      onFailure.accept(thrown.getCause());
      if (isSnapshot) {
        // A closing server would try again forever.
        return RaftLog.INVALID_LOG_INDEX;
      }
      throw thrown.getCause();
    }
  }

  /// A reply may fail for other reasons, such as a lost leadership, and the client then retries.
  private void reportPlaceholder(Throwable failure) {
    if (failure != null && failure.getCause() instanceof UnsupportedOperationException unsolved) {
      onFailure.accept(unsolved);
    }
  }

  /// The storage of Ratis 3.3.0 throws if the first snapshot is recorded while another thread's
  /// search finds none. That is not the store's fault, and the snapshot is cached from then on.
  private boolean isLookupRace(Throwable thrown) {
    return thrown instanceof NullPointerException && store.getStateMachineStorage() != null;
  }

  /// Drops the snapshot that Ratis takes when its server closes, as a crash would.
  void kill() {
    isKilled = true;
  }

  boolean hasInstalledSnapshot() {
    return hasInstalledSnapshot;
  }

  /// Answers a query from this replica's data, whether or not it is current.
  String inspect(String query) {
    return ScopedValue.where(INSPECTING, true).call(() -> query(query).join());
  }

  /// Calls the store's `query` without Ratis' own checks. The result is its reply.
  CompletableFuture<String> query(String query) {
    return store.query(Message.valueOf(query)).thenApply(it -> it.getContent().toStringUtf8());
  }
}
