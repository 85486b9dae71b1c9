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

  final StoreStateMachine store = new StoreStateMachine();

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

  WatchedMachine(Set<Feature> features, Consumer<Throwable> onFailure) {
    this.features = features;
    this.onFailure = onFailure;
    var barrier = (Supplier<?>) StarterField.read(store, "readBarrier");
    StoreFixture.setReadBarrier(
        store,
        () ->
            features.contains(Feature.READ_BARRIER) && !INSPECTING.isBound()
                ? barrier.get()
                : CompletableFuture.completedFuture(null));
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
      return result;
    } catch (InvocationTargetException thrown) {
      onFailure.accept(thrown.getCause());
      if (isSnapshot) {
        // A closing server would try again forever.
        return RaftLog.INVALID_LOG_INDEX;
      }
      throw thrown.getCause();
    }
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
    return ScopedValue.where(INSPECTING, true)
        .call(() -> store.query(Message.valueOf(query)).join().getContent().toStringUtf8());
  }
}
