package dev.rediscover.workshop.book;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.raftnode.BasicRaft;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.Shown;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import dev.rediscover.simulator.raft.ConsensusScenario;
import dev.rediscover.simulator.raft.HostedNode;
import dev.rediscover.simulator.raft.Inspectable;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.SafetyMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// The scenario of the book's Raft traces, in which a client's write is acknowledged once its node
/// has applied it.
final class RaftDemo extends ConsensusScenario {
  static final String DURABLE = "an acknowledged write is never lost";

  record Write(String command) implements Shown {
    @Override
    public String shown() {
      return "write " + command;
    }
  }

  private record Accepted(long request, HostedNode node, long index, String command) {
    /// A later leader may have put another entry at the index.
    boolean isApplied() {
      List<LogEntry> log = ((Node) node.module()).inspect().entries();
      return index <= node.appliedIndex() && log.get((int) index - 1).command().equals(command);
    }
  }

  private final List<Accepted> pending = new ArrayList<>();
  private final List<Accepted> acknowledged = new ArrayList<>();
  private SafetyMonitor monitor;
  private long lostIndex;

  RaftDemo(boolean commitsAlone) {
    super(env -> new Node(env, commitsAlone), RaftStage.PERSISTENCE);
  }

  /// The usual monitor would stop the run at the first unsafe commit, before anything is lost.
  @Override
  protected SafetyMonitor newMonitor(int size) {
    monitor =
        new SafetyMonitor(RaftStage.PERSISTENCE, size) {
          @Override
          public void applied(int node, long index, LogEntry entry) {}
        };
    return monitor;
  }

  @Override
  protected void deliver(
      HostedNode node, long millis, Event event, Effects effects, Runnable standard) {
    if (event instanceof Event.Request(long id, Write(String command))) {
      long index = node.propose(millis, command);
      if (index > 0) {
        pending.add(new Accepted(id, node, index, command));
      }
    } else {
      standard.run();
    }
    for (Accepted write : List.copyOf(pending)) {
      if (write.node().equals(node) && write.isApplied()) {
        pending.remove(write);
        acknowledged.add(write);
        effects.reply(write.request(), "OK");
      }
    }
  }

  List<String> acknowledged() {
    return acknowledged.stream().map(Accepted::command).toList();
  }

  @Override
  public List<Invariant> invariants() {
    var all = new ArrayList<>(super.invariants());
    all.add(Invariant.always(DURABLE, this::lostWrite));
    return all;
  }

  private Violation lostWrite(World world) {
    for (Accepted write : acknowledged) {
      if (IntStream.range(0, world.nodes())
          .mapToObj(monitor::storage)
          .flatMap(storage -> storage.entries().stream())
          .noneMatch(entry -> entry.command().equals(write.command()))) {
        lostIndex = write.index();
        return new Violation(
            write.command() + " stays at index " + write.index(),
            write.command() + " was overwritten, and no node has it");
      }
    }
    return null;
  }

  @Override
  public Display display() {
    Display logs = super.display();
    return new Display() {
      @Override
      public NodeView view(World world, int node) {
        return logs.view(world, node);
      }

      @Override
      public String legend() {
        return logs.legend();
      }

      @Override
      public boolean isLog() {
        return true;
      }

      @Override
      public long violatedIndex() {
        return lostIndex;
      }
    };
  }

  /// The reference solution, or a variant whose leader commits without waiting for a majority.
  private static final class Node extends BasicRaft implements Inspectable {
    private final boolean commitsAlone;

    Node(RaftEnvironment env, boolean commitsAlone) {
      super(env);
      this.commitsAlone = commitsAlone;
    }

    @Override
    protected void advanceCommitIndex() {
      if (commitsAlone && role == Role.LEADER) {
        commitIndex = log.lastIndex();
      } else {
        super.advanceCommitIndex();
      }
    }

    @Override
    public State inspect() {
      String name = role.name().toLowerCase(Locale.ROOT);
      return new State(name, currentTerm, votedFor, log.snapshot(), log.entriesFrom(1));
    }

    @Override
    public void sent(Rpc message) {}
  }
}
