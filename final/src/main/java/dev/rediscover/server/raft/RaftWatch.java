package dev.rediscover.server.raft;

import dev.rediscover.consensus.LeaderSpread;
import dev.rediscover.consensus.Member;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.raft.log.LogState;
import dev.rediscover.server.raft.shards.RaftShard;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.raft.shards.ShardSettings;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the Raft log, and publishes the group's state to the other groups of this process.
///
/// Thread: engine.
final class RaftWatch {
  private static final Logger LOG = LoggerFactory.getLogger(RaftWatch.class);
  private static final long PAUSE_MILLIS = 100;

  /// A follower that the leader hasn't heard for so long is told of as one that has failed.
  private static final long SILENCE_MILLIS = 2_000;

  /// Between two tries to let another server lead.
  private static final long HAND_OVER_MILLIS = 10_000;

  private final NodeContext context;
  private final Supplier<RaftDriver> driver;
  private final Runnable poll;
  private final Consumer<Member> transfer;
  private final RaftShards shards;
  private final int shard;
  private boolean isClosed;
  private long handedOverAt;

  /// @param shard the number of this server's group among all
  /// @param poll checks the disk and the role of the Raft node
  /// @param transfer transfers the leadership to a member that leads fewer groups
  RaftWatch(
      NodeContext context,
      Supplier<RaftDriver> driver,
      Runnable poll,
      Consumer<Member> transfer,
      RaftShards shards,
      int shard) {
    this.context = context;
    this.driver = driver;
    this.poll = poll;
    this.transfer = transfer;
    this.shards = shards;
    this.shard = shard;
  }

  void start() {
    goOn();
  }

  private void goOn() {
    if (!isClosed) {
      context.loop().schedule(this::goOn, PAUSE_MILLIS);
      if (driver.get().log() != null) {
        poll.run();
        spread();
        look();
      }
    }
  }

  void look() {
    if (driver.get().log() == null) {
      return;
    }
    try {
      LogState state = driver.get().log().state();
      Member leader = driver.get().session().leader();
      RaftShard before = shards.get(shard);
      shards.set(
          shard,
          new RaftShard(
              before.slots(),
              state.term(),
              state.committed(),
              leader == null ? before.leader() : leader,
              leader != null,
              driver.get().log().members(),
              state.followers().stream()
                  .filter(follower -> follower.silentMillis() > SILENCE_MILLIS)
                  .map(LogState.Follower::member)
                  .collect(Collectors.toUnmodifiableSet())));
    } catch (IOException closed) {
      LOG.debug("the Raft log is closed", closed);
    } catch (RuntimeException | AssertionError bug) {
      context.faults().noteOnce("polling the Raft status failed", bug);
    }
  }

  /// Where there are several groups, no process is to lead many more of them than another one.
  private void spread() {
    long now = context.nowMillis();
    if (shards.count() == 1
        || !driver.get().session().leads()
        || now - handedOverAt < HAND_OVER_MILLIS) {
      return;
    }
    LeaderSpread.Move move = shards.nextMove();
    if (move != null && move.group() == shard) {
      handedOverAt = now;
      transfer.accept(ShardSettings.members(List.of(move.to()), shard).getFirst());
    }
  }

  void close() {
    isClosed = true;
  }
}
