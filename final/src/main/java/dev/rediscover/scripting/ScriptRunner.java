package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Handler;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.scripting.lua.LuaMachine;
import dev.rediscover.scripting.lua.LuaStack;
import dev.rediscover.scripting.lua.ScriptMemory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one script or function after the other, and turns what it returns, or what went wrong, into a reply.
///
/// Thread: engine.
/// Invariant: there is a run only while Lua's interpreter is at work.
public final class ScriptRunner {
  /// What a script hears that somebody has ended.
  private static final String STOPPED = "ERR Script killed by user with SCRIPT KILL...";

  private static final String STOPPED_AFTER_WRITE =
      "ERR Script stopped after a write, which is not undone: ";

  private static final String NO_MEMORY_FOR_REPLY = "OOM not enough memory for a reply";

  private static final Logger LOG = LoggerFactory.getLogger(ScriptRunner.class);

  /// How long others aren't heard while a script takes too long.
  private static final long LOOK_NANOS = 1_000_000;

  private static final int CALLS_PER_CLOCK_READ = 8;

  private final LongSupplier patienceMillis;
  private final Propagation propagation;
  private final ScriptMemory memory = new ScriptMemory();
  private int propagates = Propagation.ALL;
  private Runnable whileBusy = () -> {};
  private Runnable passesOn = () -> {};
  private Consumer<Call> begins = call -> {};
  private BooleanSupplier mustAbort = () -> false;
  private ScriptRun running;
  private boolean isBusy;
  private int calls;

  /// When others were heard last.
  private long lookedNanos;

  /// @param patienceMillis how long a script may run before others are told that the server is busy; 0: for ever
  /// @param propagation hears who is to be told of what scripts change
  public ScriptRunner(LongSupplier patienceMillis, Propagation propagation) {
    this.patienceMillis = patienceMillis;
    this.propagation = propagation;
  }

  /// Says what is done again and again while a script takes too long.
  public void whileBusy(Runnable work) {
    whileBusy = work;
  }

  /// Sets a condition that ends the running script even if it has written, because the server stops.
  public void abortWhen(BooleanSupplier condition) {
    mustAbort = condition;
  }

  /// Says who hears of an error that was counted before: the script has it from a command.
  public void whenPassingOn(Runnable listener) {
    passesOn = listener;
  }

  /// Says who hears of every command that runs a script, before the script's own commands run.
  public void whenBeginning(Consumer<Call> listener) {
    begins = listener;
  }

  /// A command that runs a script, and is told of first: see [#whenBeginning(Consumer)].
  Handler told(Handler command) {
    return (call, reply) -> {
      begins.accept(call);
      command.run(call, reply);
    };
  }

  /// Says who is to be told of what the script changes from here on.
  void propagate(int who) {
    if (who != propagates) {
      propagates = who;
      propagation.choose(who);
    }
  }

  /// The memory limit and usage of scripts.
  public ScriptMemory memory() {
    return memory;
  }

  /// The script that runs, or null.
  public ScriptRun running() {
    return running;
  }

  /// Whether a script has run for too long: others may only wait, or end it.
  public boolean isBusy() {
    return isBusy;
  }

  /// Asked by the interpreter again and again: why the script is to end, or null.
  String interruption() {
    if (running == null) {
      return null;
    }
    long patience = patienceMillis.getAsLong();
    if (!isBusy && patience > 0 && running.millis() >= patience) {
      isBusy = true;
      LOG.warn(
          "Slow script detected: still in execution after {} milliseconds. You can try killing the"
              + " script using the {} command. Script name is: {}.",
          running.millis(),
          killer(),
          running.name());
    }
    if (isBusy && System.nanoTime() - lookedNanos >= LOOK_NANOS) {
      whileBusy.run();
      lookedNanos = System.nanoTime();
    }
    return reasonToStop();
  }

  /// As [#interruption()] before a `redis.call`, but reads the clock only for some of the calls.
  String interruptionOfCall() {
    return isBusy || ++calls % CALLS_PER_CLOCK_READ == 0 ? interruption() : reasonToStop();
  }

  private String reasonToStop() {
    return running.isStopped() || mustAbort.getAsBoolean() ? STOPPED : null;
  }

  private String killer() {
    return running.isFunction() ? "FUNCTION KILL" : "SCRIPT KILL";
  }

  /// Ends the script that runs, which has asked for it: SCRIPT KILL and FUNCTION KILL.
  ///
  /// @param isObeyed whether it was sent by somebody who has to be obeyed
  void stop(boolean wantsFunction, boolean isObeyed) {
    if (running == null) {
      throw new RespError("NOTBUSY No scripts in execution right now.");
    }
    if (isObeyed) {
      throw new RespError(
          "UNKILLABLE The busy script was sent by a master instance in the context of replication and"
              + " cannot be killed.");
    }
    if (running.hasWritten()) {
      throw new RespError(
          "UNKILLABLE Sorry the script already executed write commands against the dataset. You can"
              + " either wait the script termination or kill the server in a hard way using the"
              + " SHUTDOWN NOSAVE command.");
    }
    if (wantsFunction != running.isFunction()) {
      throw new RespError(busy());
    }
    running.stop();
  }

  /// What others hear while a script is busy.
  public String busy() {
    return "BUSY Redis is busy running a script. You can only call "
        + killer()
        + " or SHUTDOWN NOSAVE.";
  }

  /// Refuses to start a script inside another one.
  void checkIdle() {
    if (running != null) {
      throw new RespError("ERR a script can't run another script");
    }
  }

  /// Calls what lies on the interpreter's stack below its arguments, and answers what it returns.
  void run(LuaMachine machine, ScriptRun run, int arguments, RespWriter reply) {
    running = run;
    LuaStack lua = machine.stack();
    try {
      boolean isDone = machine.call(arguments);
      if (run.hasLostReply()) {
        throw stoppedBy(NO_MEMORY_FOR_REPLY, run);
      }
      String error = isDone ? ScriptReply.error(lua) : failure(lua, run);
      if (error == null) {
        new ScriptReply(lua, reply, run.session().protocol() > 2).write();
        return;
      }
      if (lua.type(-1) == LuaStack.TABLE && lua.get(-1, ScriptReply.COUNTED) == LuaStack.BOOLEAN) {
        passesOn.run();
      }
      throw isDone ? new RespError(error) : stoppedBy(error, run);
    } catch (OutOfMemoryError full) {
      // The script's writes are complete, so this is no failure in the middle of one.
      throw stoppedBy(
          run.hasChangedData() ? NO_MEMORY_FOR_REPLY : RequestAdmission.REPLY_LOST, run);
    } finally {
      propagate(Propagation.ALL);
      running = null;
      isBusy = false;
    }
  }

  /// Clients take the code `OOM` for a refusal that has changed nothing.
  private static RespError stoppedBy(String error, ScriptRun run) {
    boolean misleads = run.hasChangedData() && error.startsWith("OOM ");
    return new RespError(misleads ? STOPPED_AFTER_WRITE + error : error);
  }

  /// What the script failed with, and where.
  private static String failure(LuaStack lua, ScriptRun run) {
    String error = ScriptReply.error(lua);
    if (error == null) {
      boolean isText = lua.type(-1) == LuaStack.STRING;
      String reason = isText ? Slice.of(lua.bytes(-1)).toString() : "execution failure";
      return "ERR Error running script " + run.name() + ", " + reason;
    }
    lua.get(-1, "line");
    boolean knowsPlace = lua.get(-2, "source") == LuaStack.STRING;
    String place = Slice.of(lua.bytes(-1)) + ":" + Slice.of(lua.bytes(-2));
    lua.pop(2);
    return knowsPlace ? error + " script: " + run.name() + ", on " + place + "." : error;
  }
}
