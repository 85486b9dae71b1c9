package dev.rediscover.server.raft.rpc;

import dev.rediscover.server.raft.log.AgreedLogs;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.AwaitToRun;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prevents the deadlock that [AgreedLogs#close()] avoids when Ratis stops a member by itself, as
/// after RAFT REMOVE. Ratis closes the state machine before the log, so that is the moment to
/// stop the thread that evicts cached segments.
///
/// Thread: any.
@NullMarked
public final class EvictionStop implements AgreedLogs.Customizer {
  private volatile @Nullable RaftLog log;

  /// Sets the log of the member's group.
  public void protect(RaftLog opened) {
    log = opened;
  }

  @Override
  public StateMachine stateMachine(StateMachine original) {
    return (StateMachine)
        Proxy.newProxyInstance(
            StateMachine.class.getClassLoader(),
            new Class<?>[] {StateMachine.class},
            (_, method, arguments) -> {
              RaftLog opened = log;
              if (opened != null && method.getName().equals("close")) {
                ((AwaitToRun) PrivateFields.get(SegmentedRaftLog.class, "cacheEviction", opened))
                    .close();
              }
              try {
                return method.invoke(original, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getTargetException();
              }
            });
  }
}
