package dev.rediscover.simulator.raft;

import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.RaftEnvironment;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Creates scripted nodes and clusters of one implementation, under the rules of one stage.
@NullMarked
public class RaftFixture {
  private static final int MAX_ENTRIES = 8;

  private final Function<RaftEnvironment, ConsensusModule> factory;
  private final RaftStage stage;

  public RaftFixture(Function<RaftEnvironment, ConsensusModule> factory, RaftStage stage) {
    this.factory = factory;
    this.stage = stage;
  }

  public final ScriptedNode nodeInClusterOf(int size) {
    return new ScriptedNode(new HostedNode.Setup(factory, stage, size, MAX_ENTRIES));
  }

  public final ScriptedCluster clusterOf(int size) {
    return clusterOf(size, MAX_ENTRIES);
  }

  final ScriptedCluster clusterOf(int size, int maxEntries) {
    return new ScriptedCluster(new HostedNode.Setup(factory, stage, size, maxEntries));
  }
}
