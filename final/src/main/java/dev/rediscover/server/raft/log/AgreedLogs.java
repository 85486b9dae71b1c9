package dev.rediscover.server.raft.log;

import dev.rediscover.consensus.CommitGuard;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.RedisEngine;
import dev.rediscover.consensus.RedisStateMachine;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// The agreed logs that a server has a part in. Each belongs to a group of servers with a leader of its own, and all
/// of them share this server's port and its folder.
///
/// ```
///   server 1   │ group 0: leads   │ group 1: follows │ group 2: follows │
///   server 2   │ group 0: follows │ group 1: leads   │ group 2: follows │   one port each
///   server 3   │ group 0: follows │ group 1: follows │ group 2: leads   │
/// ```
///
/// Each group costs some six threads and its own syncs of the disk, so sixteen of them are about the most for a process.
///
/// Thread: any.
public final class AgreedLogs implements AutoCloseable {
  /// Adjusts the Ratis server before it starts.
  public interface Customizer {
    /// Changes Ratis' configuration, which already holds the values from [LogSettings].
    default void configure(RaftProperties properties, Parameters parameters) {}

    /// Wraps or replaces the state machine of a group.
    default StateMachine stateMachine(StateMachine original) {
      return original;
    }

    /// Runs before each [AgreedLog#confirm()], which waits for the result and fails with it.
    default CompletableFuture<Void> beforeRead(RaftServer.Division division) {
      return CompletableFuture.completedFuture(null);
    }

    /// Runs after [AgreedLogs#close()].
    default void closed() {}
  }

  private final RaftServer server;
  private final ClientId client = ClientId.randomId();
  private final LogSettings settings;
  private final List<Customizer> customizers;
  private final CompletableFuture<String> conflict;

  private AgreedLogs(
      RaftServer server, LogSettings settings, List<Customizer> customizers, CommitGuard guard) {
    this.conflict = guard.watch(server);
    this.customizers = customizers;
    this.server = server;
    this.settings = settings;
  }

  /// Goes on in all groups that this server belongs to. Returns when their copies have what was in their last
  /// snapshots.
  ///
  /// @param folder where the logs are kept
  /// @param cuts members that this server doesn't hear
  /// @param engines is asked once for each group, at the latest when this server joins it
  /// @param customizers applied in order, so the last one wraps the state machine outermost
  public static AgreedLogs open(
      Member self,
      Path folder,
      LogSettings settings,
      Cuts cuts,
      IntFunction<RedisEngine> engines,
      List<Customizer> customizers)
      throws IOException {
    var guard = new CommitGuard();
    Parameters parameters = guard.parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, (builder, types) -> cuts.customize(guard.customize(builder, types), types));
    RaftProperties properties = properties(self, folder, settings);
    customizers.forEach(customizer -> customizer.configure(properties, parameters));
    Files.createDirectories(folder);
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(self.id()))
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachineRegistry(id -> {
              StateMachine machine = new RedisStateMachine(engines.apply(GroupIds.number(id)));
              for (Customizer customizer : customizers) {
                machine = customizer.stateMachine(machine);
              }
              return machine;
            })
            .build();
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    try {
      server.start();
    } catch (IOException | RuntimeException failed) {
      // Release the folder's lock and the threads, so that the caller can try again.
      server.close();
      stopOrphanedEviction(self, earlier);
      throw failed;
    }
    return new AgreedLogs(server, settings, List.copyOf(customizers), guard);
  }

  /// Ratis 3.3.0 does not close a log that failed to open. Its eviction thread would then keep the
  /// log's cache and write buffer in memory.
  private static void stopOrphanedEviction(Member self, Set<Thread> earlier) {
    Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlier.contains(thread))
        .filter(thread -> thread.getName().startsWith(self.id() + "@"))
        .filter(thread -> thread.getName().contains("-cacheEviction"))
        .forEach(Thread::interrupt);
  }

  private static RaftProperties properties(Member self, Path folder, LogSettings settings) {
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
    GrpcConfigKeys.Server.setHost(properties, self.host());
    String address = self.logAddress();
    GrpcConfigKeys.Server.setPort(
        properties, Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(settings.patienceMillis()));
    // A follower may look only after the second time of waiting, so the longest one is short.
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(3L * settings.patienceMillis() / 2));
    // A leader that a busy machine has deposed may be the only one with all entries. Ratis would
    // keep it out for 10 s.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, millis(settings.patienceMillis()));
    // At the start all code is slow: shorter ones end many votes before the answers are there.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(1_000));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(2_000));
    // A process that was frozen for a minute is to go on; Ratis would end its part in the group.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(10_000, TimeUnit.DAYS));
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, settings.hasLease());
    // With composition, a follower may acknowledge entries that it has not stored.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // A large value is many entries at once.
    RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("1GB"));
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, settings.entriesKept());
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 1);
    // A closing log can't commit anything, so a snapshot begun then may hold uncommitted writes.
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(properties, false);
    return properties;
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  /// Joins a group, or goes on in it if this server belongs to it already.
  ///
  /// @param group its number, from 0
  /// @param members all of them, on the very first start. None if this server is to be added to a group that is
  ///     there: see [AgreedLog#change(List)]
  public AgreedLog join(int group, List<Member> members) throws IOException {
    RaftGroupId id = GroupIds.of(group);
    if (groups().contains(group)) {
      // It was killed before it had heard of the other members.
      boolean isAlone = server.getDivision(id).getGroup().getPeers().isEmpty();
      if (!isAlone || members.isEmpty()) {
        return log(id);
      }
      leave(group);
    }
    var all = RaftGroup.valueOf(id, members.stream().map(AgreedLog::peer).toList());
    manage(GroupManagementRequest.newAdd(client, server.getId(), CallIds.next(), all, false));
    return log(id);
  }

  private AgreedLog log(RaftGroupId id) {
    return new AgreedLog(server, id, settings, this::beforeRead);
  }

  private CompletableFuture<Void> beforeRead(RaftServer.Division division) {
    return CompletableFuture.allOf(
        customizers.stream()
            .map(customizer -> customizer.beforeRead(division))
            .toArray(CompletableFuture[]::new));
  }

  /// Completes with instructions if this server cannot follow a leader: see [CommitGuard#watch].
  public CompletableFuture<String> conflict() {
    return conflict;
  }

  /// The groups that this server belongs to, by number.
  public List<Integer> groups() {
    var numbers = new ArrayList<Integer>();
    server.getGroupIds().forEach(id -> numbers.add(GroupIds.number(id)));
    numbers.sort(null);
    return numbers;
  }

  /// Forgets a group and deletes its log. The others must have taken this server out before.
  public void leave(int group) throws IOException {
    manage(
        GroupManagementRequest.newRemove(
            client, server.getId(), CallIds.next(), GroupIds.of(group), true, false));
  }

  private void manage(GroupManagementRequest request) throws IOException {
    try {
      AgreedLog.check(server.groupManagementAsync(request).join());
    } catch (CompletionException failed) {
      throw new IOException(failed.getCause());
    }
  }

  /// Ends this server's part in all groups.
  @Override
  public void close() throws IOException {
    try (server) {
      for (RaftGroupId group : server.getGroupIds()) {
        stopCacheEviction(group);
      }
    } finally {
      customizers.forEach(Customizer::closed);
    }
  }

  /// Ratis 3.3.0 holds the log's lock while it waits for the thread that evicts cached segments, and
  /// deadlocks if that thread is waiting for the lock. So the thread is stopped beforehand.
  private void stopCacheEviction(RaftGroupId group) throws IOException {
    try {
      Field field = SegmentedRaftLog.class.getDeclaredField("cacheEviction");
      field.setAccessible(true);
      ((AwaitToRun) field.get(server.getDivision(group).getRaftLog())).close();
    } catch (ReflectiveOperationException changed) {
      throw new IOException("unsupported version of Ratis", changed);
    }
  }
}
