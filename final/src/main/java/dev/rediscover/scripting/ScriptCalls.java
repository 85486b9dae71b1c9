package dev.rediscover.scripting;

import dev.rediscover.collection.ShortestDouble;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.Gate;
import dev.rediscover.command.Outcome;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.resp.DoubleText;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.lua.LuaQuota;
import dev.rediscover.scripting.lua.ScriptMemory;
import dev.rediscover.sharding.Slots;
import java.util.List;

/// Runs the commands of a script, each past a gate of its own: `redis.call`.
///
/// What a client's command is asked is asked here, too, but in other words, and not once the script has begun to
/// write: it isn't undone, so it's better to let it end.
///
/// Thread: engine.
public final class ScriptCalls {
  private final Engine engine;
  private final ScriptRules rules;
  private final List<Gate> gates = List.of(this::pass);
  private final CallReply reply;
  private ScriptRun run;

  /// DEBUG SET-DISABLE-DENY-SCRIPTS.
  private boolean allowsAll;

  private boolean usesShortestDoubles;

  public ScriptCalls(Engine engine, ScriptRules rules) {
    this.engine = engine;
    this.rules = rules;
    RequestAdmission admission = new RequestAdmission(engine.budget());
    reply = new CallReply(bytes -> rules.isObeyed(run.caller()) || admission.canAllocate(bytes));
  }

  /// Lets scripts run commands, too, that aren't for them: some tests want that.
  public void allowAll(boolean yes) {
    allowsAll = yes;
  }

  /// Sets whether a Lua number becomes an argument in its shortest form, or with 17 digits.
  public void setUsesShortestDoubles(boolean yes) {
    usesShortestDoubles = yes;
  }

  /// A Lua number as the argument of a command. Lua itself would keep only 14 digits.
  String argumentOf(double number) {
    return usesShortestDoubles ? ShortestDouble.of(number + 0.0) : DoubleText.of(number, 17);
  }

  /// Runs a command.
  ///
  /// @return a buffer that starts with its reply, valid until the next call
  byte[] call(ScriptRun whose, Words typed) {
    run = whose;
    try {
      return execute(engine.renames().fromClient(typed));
    } finally {
      run = null;
    }
  }

  private byte[] execute(Words words) {
    ScriptSession session = run.session();
    session.replyTo(reply);
    RespWriter writer = reply.begin(session.protocol());
    long changes = engine.changes();
    Outcome outcome = engine.executeInside(words, session, writer, gates);
    if (engine.changes() != changes) {
      run.changed(reply.isLost());
    }
    if (outcome == Outcome.REJECTED) {
      String reason = reasonOf(words);
      if (reason != null) {
        writer.clear();
        writer.error(reason);
      }
    }
    if (reply.isLost() && rules.isObeyed(run.caller())) {
      // The script must take the same path as on the node that ran it first.
      OutOfMemoryError full = new OutOfMemoryError(RequestAdmission.REPLY_LOST);
      engine.failStop().stop(full);
      throw full;
    }
    return reply.end();
  }

  /// The memory limit for a caller's script. What the AOF or the primary sends has none.
  long memoryLimit(Call call, ScriptMemory memory) {
    return rules.isObeyed(call.session()) ? LuaQuota.UNLIMITED : memory.limit();
  }

  /// Whether the user whose script it is may run a command.
  ///
  /// @throws RespError if there is no such command
  boolean mayCall(ScriptRun whose, Words typed) {
    Words words = engine.renames().fromClient(typed);
    return rules.mayRun(engine.table().resolve(words).command(), words, whose.caller());
  }

  /// Why a command can't run that no gate was asked about, or null.
  private String reasonOf(Words words) {
    try {
      boolean fits = engine.table().resolve(words).command().accepts(words.count());
      return fits ? null : "ERR Wrong number of args calling Redis command from script";
    } catch (RespError unknown) {
      return "ERR Unknown Redis command called from script";
    }
  }

  private boolean pass(Call call, RespWriter into) {
    if (call.command().is(CommandFlag.NOSCRIPT) && !allowsAll) {
      throw new RespError("ERR This Redis command is not allowed from script");
    }
    boolean isObeyed = rules.isObeyed(run.caller());
    if (!isObeyed) {
      rules.checkData(call);
    }
    rules.checkRights(call, run.caller());
    boolean writes = call.command().isWrite();
    if (run.isReadOnly() && (writes || call.command().is(CommandFlag.MAY_REPLICATE))) {
      throw new RespError("ERR Write commands are not allowed from read-only scripts.");
    }
    if (!isObeyed && !run.hasWritten()) {
      if (writes) {
        rules.checkWrite(call);
      }
      if (run.needsMemory() && call.command().is(CommandFlag.DENYOOM) && engine.lacksMemory()) {
        throw new RespError(MemoryLimit.OUT_OF_MEMORY);
      }
    }
    if (writes) {
      run.writes();
    }
    if (!isObeyed) {
      checkSlot(call);
    }
    return true;
  }

  private void checkSlot(Call call) {
    int slot = rules.slot(call, run.caller());
    if (slot == ScriptRun.NO_SLOT || run.mayCrossSlots()) {
      return;
    }
    if (run.slot() == ScriptRun.NO_SLOT) {
      run.slot(run.hasKeys() ? Slots.of(run.firstKey()) : slot);
    }
    if (run.slot() != slot) {
      throw new RespError("ERR Script attempted to access keys that do not hash to the same slot");
    }
  }
}
