package dev.rediscover.raftkv;

import dev.rediscover.project.raft.host.HostedStateMachine;
import dev.rediscover.raftnode.SessionStateMachine;
import org.jspecify.annotations.NullMarked;

/// Passes the commands that name a session through `SessionStateMachine` (7.7), and the others
/// directly to the data. Until the first such command, a snapshot holds only the data, so it does
/// not depend on the learner's format.
@NullMarked
final class OptionalSessions implements HostedStateMachine {
  private static final String WITH_SESSIONS = "sessions:";

  private final KeyValueMachine data;
  private final SessionStateMachine sessions;
  private boolean hasSessions;

  OptionalSessions(KeyValueMachine data) {
    this.data = data;
    sessions = new SessionStateMachine(data);
  }

  @Override
  public String apply(String command) {
    if (!command.startsWith("client ")) {
      return data.apply(command);
    }
    hasSessions = true;
    String reply = sessions.apply(command);
    return reply.equals(SessionStateMachine.STALE) ? "-" + reply + "\r\n" : reply;
  }

  @Override
  public String snapshot() {
    return hasSessions ? WITH_SESSIONS + sessions.snapshot() : data.snapshot();
  }

  @Override
  public void restore(String snapshot) {
    hasSessions = snapshot.startsWith(WITH_SESSIONS);
    if (hasSessions) {
      sessions.restore(snapshot.substring(WITH_SESSIONS.length()));
    } else {
      data.restore(snapshot);
    }
  }
}
