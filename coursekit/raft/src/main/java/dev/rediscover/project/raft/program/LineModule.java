package dev.rediscover.project.raft.program;

import dev.rediscover.project.raft.ConsensusModule;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.RaftInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A Raft node in any language. It forwards its inputs to a program and performs the actions in
/// each answer, so neither the simulator nor the host can tell it from a Java class.
@NullMarked
public final class LineModule implements ConsensusModule {
  private final RaftEnvironment env;
  private final LineProgram program;
  private final UnaryOperator<String> toProgram;
  private final UnaryOperator<String> fromProgram;
  private Set<Integer> reportedMembers;
  private long wakeTime;

  /// Starts a node, which replaces the program's previous one with its ID.
  public LineModule(RaftEnvironment env, LineProgram program) {
    this(env, program, UnaryOperator.identity(), UnaryOperator.identity());
  }

  /// The operators translate the data of each snapshot on its way to the program and back.
  private LineModule(
      RaftEnvironment env,
      LineProgram program,
      UnaryOperator<String> toProgram,
      UnaryOperator<String> fromProgram) {
    this.env = env;
    this.program = program;
    this.toProgram = toProgram;
    this.fromProgram = fromProgram;
    reportedMembers = IntStream.range(0, env.clusterSize()).boxed().collect(Collectors.toSet());
    handle(0, RaftLines.start(env, draw(env), toProgram));
  }

  /// Starts a node whose program gets [SnapshotHandles] in place of the data.
  static LineModule withSnapshotHandles(RaftEnvironment env, LineProgram program) {
    var handles = new SnapshotHandles(() -> env.storage().snapshot().data());
    return new LineModule(env, program, handles::handleOf, handles::dataOf);
  }

  /// The RANDOM field of an input line.
  public static int draw(RaftEnvironment env) {
    return env.random().nextInt(Integer.MAX_VALUE);
  }

  @Override
  public void step(long now, RaftInput input) {
    // A skipped tick draws a number too, so that skipping does not change the run.
    int random = draw(env);
    if (now >= wakeTime || !(input instanceof RaftInput.Tick)) {
      handle(now, RaftLines.input(env.id(), now, random, input, toProgram));
    }
  }

  /// Reads the entire answer first, because an action can crash the node, break a rule or call the
  /// same program's state machine.
  private void handle(long now, String input) {
    var actions = new ArrayList<Runnable>();
    program.exchange(input, text -> read(new OutputLine(text, fromProgram), actions));
    actions.forEach(Runnable::run);
    if (!env.members().equals(reportedMembers)) {
      reportedMembers = Set.copyOf(env.members());
      handle(now, RaftLines.members(env, now, draw(env)));
    }
  }

  private boolean read(OutputLine line, List<Runnable> actions) {
    if (line.isDone()) {
      wakeTime = line.wakeTime();
    } else {
      actions.add(line.action(env));
    }
    return line.isDone();
  }
}
