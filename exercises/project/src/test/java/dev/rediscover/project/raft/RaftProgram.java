package dev.rediscover.project.raft;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.raft.program.LineModule;
import dev.rediscover.project.raft.program.ProgramFault;
import dev.rediscover.simulator.raft.HostedNode;
import java.time.Duration;
import java.util.function.Predicate;

/// A Raft in any language, which a child process runs as `week7/protocol.md` describes.
///
/// One process hosts all nodes of all runs, and is replaced only after a fault.
final class RaftProgram implements AutoCloseable {
  private final ServerCommand command;
  private final Duration limit;
  private final Duration startLimit;
  private ProgramSession session;

  /// Does not start a process yet.
  ///
  /// @param limit how long to wait for an answer
  /// @param startLimit how long to wait for the greeting
  RaftProgram(ServerCommand command, Duration limit, Duration startLimit) {
    this.command = command;
    this.limit = limit;
    this.startLimit = startLimit;
  }

  /// Starts a process unless one is running.
  void start() {
    if (session == null || session.isClosed()) {
      session = new ProgramSession(command, limit, startLimit);
      try {
        session.awaitGreeting();
      } catch (ProgramFault fault) {
        close();
        throw fault;
      }
    }
  }

  /// Starts a node, which replaces the previous one with its ID.
  ConsensusModule newNode(RaftEnvironment env) {
    start();
    return new LineModule(env, this::exchange);
  }

  /// Ends the process, and adds what it said to the failure of a check.
  Throwable explain(Throwable failure) {
    close();
    return ProgramFailure.of(failure, session, command);
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }

  private void exchange(String input, Predicate<String> reader) {
    try {
      session.write(input);
      readAnswer(reader);
    } catch (ProgramFault fault) {
      close();
      throw fault;
    }
  }

  private void readAnswer(Predicate<String> reader) {
    // One accept or reject does not count toward the limit.
    for (int actions = 0; actions <= HostedNode.CALLS_PER_STEP_MAX + 1; ) {
      String text = session.read();
      if (!text.isEmpty()) {
        if (reader.test(text)) {
          session.endWait();
          return;
        }
        actions++;
      }
    }
    // The answer may be endless. Performing this much of it breaks a rule.
    close();
  }
}
