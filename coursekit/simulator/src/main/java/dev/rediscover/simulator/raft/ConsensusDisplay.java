package dev.rediscover.simulator.raft;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.NodeView.Cell;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Shows each node's log as in Figure 8 of the Raft paper. Unless a node is [Inspectable], the log
/// is the saved one, or before the persistence stage the one that its messages reveal.
@NullMarked
public final class ConsensusDisplay implements Display {
  private final boolean isSaved;
  private final Supplier<SafetyMonitor> monitors;
  private final IntFunction<HostedNode> nodes;

  public ConsensusDisplay(
      RaftStage stage, Supplier<SafetyMonitor> monitors, IntFunction<HostedNode> nodes) {
    isSaved = stage.includes(RaftStage.PERSISTENCE);
    this.monitors = monitors;
    this.nodes = nodes;
  }

  /// The view of a node that has applied its log up to `applied`.
  static NodeView view(Inspectable.State state, long applied) {
    var cells = new ArrayList<Cell>();
    long index = state.snapshot().lastIncludedIndex();
    if (index > 0) {
      cells.add(new Cell(1, index, "" + state.snapshot().lastIncludedTerm(), "snapshot", -1, true));
    }
    for (LogEntry entry : state.entries()) {
      index++;
      String command = entry.command().isEmpty() ? "no-op" : entry.command();
      cells.add(new Cell(index, index, "" + entry.term(), command, entry.term(), index <= applied));
    }
    String vote = state.votedFor() < 0 ? "none" : "" + state.votedFor();
    String detail =
        "term " + state.currentTerm() + ", votedFor " + vote + ", lastApplied " + applied;
    return new NodeView(state.role(), detail, cells);
  }

  @Override
  public NodeView view(World world, int node) {
    return view(stateOf(node), nodes.apply(node).appliedIndex());
  }

  private Inspectable.State stateOf(int node) {
    if (nodes.apply(node).module() instanceof Inspectable module) {
      return module.inspect();
    }
    SafetyMonitor monitor = monitors.get();
    SavedState storage = monitor.storage(node);
    long term = isSaved ? storage.currentTerm() : monitor.lastTerm(node);
    return new Inspectable.State(
        monitor.role(node, term),
        term,
        isSaved ? storage.votedFor() : monitor.vote(node, term),
        isSaved ? storage.snapshot() : LogSnapshot.EMPTY,
        isSaved ? storage.entries() : monitor.revealedLog(node));
  }

  @Override
  public String legend() {
    return "Each box is a log entry with its term above its command, colored by term. Applied"
        + " entries have a solid border. "
        + source();
  }

  private String source() {
    if (nodes.apply(0).module() instanceof Inspectable) {
      return "Roles, terms, votes and logs are those in the node's memory.";
    }
    return isSaved
        ? "Terms, votes and logs are those on stable storage. A role is the last one that the"
            + " node's messages showed in its term."
        : "The state is inferred from messages: a log is what the node has last sent as a"
            + " leader or acknowledged as a follower.";
  }

  @Override
  public boolean isLog() {
    return true;
  }

  @Override
  public boolean isLogInferred() {
    return !isSaved && !(nodes.apply(0).module() instanceof Inspectable);
  }
}
