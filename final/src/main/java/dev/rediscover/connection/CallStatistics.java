package dev.rediscover.connection;

import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.Outcome;
import dev.rediscover.command.Session;
import dev.rediscover.engine.CallObserver;
import dev.rediscover.ops.CommandStats;
import dev.rediscover.ops.LatencyEvents;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.ops.SlowLog;
import dev.rediscover.resp.Words;
import java.util.function.LongSupplier;

/// Hears of every command that ended, for INFO, SLOWLOG, LATENCY, CLIENT LIST and MONITOR.
///
/// Thread: engine.
public final class CallStatistics implements CallObserver {
  private final CommandStats commandStats;
  private final SlowLog slowLog;
  private final LatencyEvents latencyEvents;
  private final NetworkStats traffic;
  private final Monitors monitors;
  private final LongSupplier clock;
  private boolean passesOn;

  /// @param clock the time in milliseconds since 1970
  public CallStatistics(
      CommandStats commandStats,
      SlowLog slowLog,
      LatencyEvents latencyEvents,
      NetworkStats traffic,
      Monitors monitors,
      LongSupplier clock) {
    this.commandStats = commandStats;
    this.slowLog = slowLog;
    this.latencyEvents = latencyEvents;
    this.traffic = traffic;
    this.monitors = monitors;
    this.clock = clock;
  }

  /// The error that the running command will end with was counted when a command of its script failed.
  public void passesOn() {
    passesOn = true;
  }

  /// A command is about to run a script. Monitors see it before what the script does.
  public void beginsScript(Call call) {
    if (call.session() instanceof Client client) {
      client.activity().runs(call.command().name());
    }
    if (!monitors.isEmpty()) {
      show(call);
    }
  }

  private void show(Call call) {
    Session session = call.session();
    if (session.isScript()) {
      monitors.show(call.words(), Secrets.in(call.words()), Monitors.SCRIPT, session.database());
    } else if (session instanceof Client client && !client.state().isEnding()) {
      monitors.show(call.words(), Secrets.in(call.words()), client.address(), session.database());
    }
  }

  @Override
  public void ended(Call call, Outcome outcome, long nanos) {
    try {
      count(call, outcome, nanos);
    } catch (OutOfMemoryError _) {
      // The command has run, so it keeps its reply and is only missing from the statistics.
    }
  }

  private void count(Call call, Outcome outcome, long nanos) {
    if (outcome == Outcome.ANSWERED) {
      // A gate keeps it for later: then it counts.
      if (call.session() instanceof Client client) {
        client.activity().runs(call.command().name());
      }
      return;
    }
    traffic.countCommand();
    if (!call.isNested()) {
      traffic.countCommandTime(nanos);
    }
    if (call.error() != null && !passesOn) {
      commandStats.error(call.error());
    }
    passesOn = false;
    Command command = call.command();
    if (command == null) {
      return;
    }
    Session session = call.session();
    if (session instanceof Client client) {
      client.activity().runs(command.name());
      if (!call.isNested()) {
        client.activity().thawTime();
      }
    }
    if (outcome == Outcome.REJECTED) {
      commandStats.rejected(command);
      return;
    }
    if (isBlocked(call)) {
      Client.of(session).activity().blockedCall(new BlockedCall(command, nanos, outcome));
    } else {
      commandStats.ran(command, nanos, outcome == Outcome.FAILED);
      logIfSlow(call, nanos);
    }
    if (!monitors.isEmpty() && isShown(command)) {
      show(call);
    }
    noteIfSpike(command, nanos);
  }

  private static boolean isBlocked(Call call) {
    return call.session() instanceof Client client
        && client.state().isWaiting()
        && call.command().is(CommandFlag.BLOCKING);
  }

  /// A blocked command has its reply, and only now counts as a call and enters the slow log.
  public void unblocked(Client client, Words words) {
    BlockedCall call = client.activity().blockedCall();
    if (call == null) {
      return;
    }
    client.activity().blockedCall(null);
    if (call.outcome() == Outcome.REJECTED) {
      commandStats.rejected(call.command());
    } else {
      commandStats.ran(call.command(), call.nanos(), call.outcome() == Outcome.FAILED);
      logIfSlow(client, words, call.nanos());
    }
  }

  /// A command that had waited has run again.
  void ranAgain(Call call, Outcome outcome, long nanos) {
    if (call.error() != null) {
      commandStats.error(call.error());
    }
    noteIfSpike(call.command(), nanos);
    if (call.command().is(CommandFlag.BLOCKING) && call.session() instanceof Client client) {
      addAttempt(client, nanos, outcome);
    } else {
      commandStats.ranAgain(call.command(), nanos, outcome == Outcome.FAILED);
      logIfSlow(call, nanos);
    }
  }

  /// A blocked command has ended with an error that it did not make itself.
  public void failedWaiting(Client client, Words words, String error) {
    commandStats.error(error);
    addAttempt(client, 0, Outcome.FAILED);
    unblocked(client, words);
  }

  private static void addAttempt(Client client, long nanos, Outcome outcome) {
    BlockedCall call = client.activity().blockedCall();
    if (call != null) {
      client.activity().blockedCall(call.then(nanos, outcome));
    }
  }

  /// A command has failed because of a bug of ours.
  void failedByBug(String error) {
    commandStats.error(error);
  }

  private void noteIfSpike(Command command, long nanos) {
    if (latencyEvents.isSpike(nanos)) {
      boolean fast = command.is(CommandFlag.FAST);
      latencyEvents.note(
          fast ? LatencyEvents.FAST_COMMAND : LatencyEvents.COMMAND, nanos, clock.getAsLong());
    }
  }

  private void logIfSlow(Call call, long nanos) {
    if (slowLog.isSlow(nanos / 1000)
        && call.session() instanceof Client client
        && !call.command().is(CommandFlag.SKIP_SLOWLOG)) {
      logIfSlow(client, call.words(), nanos);
    }
  }

  private void logIfSlow(Client client, Words words, long nanos) {
    long micros = nanos / 1000;
    if (slowLog.isSlow(micros)) {
      slowLog.add(
          words, Secrets.in(words), clock.getAsLong(), micros, client.address(), client.name());
    }
  }

  /// Whether monitors are shown the command when it has ended. They never see admin commands, and one that runs a
  /// script they have seen already, before the script ran.
  private static boolean isShown(Command command) {
    return !command.is(CommandFlag.ADMIN) && !command.is(CommandFlag.SKIP_MONITOR);
  }
}
