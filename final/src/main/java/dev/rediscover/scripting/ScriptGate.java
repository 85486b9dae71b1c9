package dev.rediscover.scripting;

import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.Gate;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import java.util.function.Consumer;

/// Tells the gates behind it what the script of a command may do. While another one takes too long, it refuses nearly
/// everything.
///
/// Thread: engine.
public final class ScriptGate implements Gate {
  private Scripts scripts;
  private Functions functions;
  private ScriptRunner runner;
  private Consumer<Call> checkLoaded = _ -> {};

  /// The last result of [ScriptKind#as(Command)] and its inputs, which rarely change.
  private Command lastResult;

  private ScriptKind lastKind;
  private Command lastCommand;

  /// Says who knows the scripts and the functions, and who runs them.
  public void plugIn(Scripts newScripts, Functions newFunctions, ScriptRunner newRunner) {
    scripts = newScripts;
    functions = newFunctions;
    runner = newRunner;
  }

  /// Sets a check that throws `LOADING`, which takes precedence over `BUSY` as it does in Redis.
  public void beforeBusy(Consumer<Call> check) {
    checkLoaded = check;
  }

  @Override
  public boolean pass(Call call, RespWriter reply) {
    if (runner.isBusy() && !call.command().is(CommandFlag.ALLOW_BUSY)) {
      checkLoaded.accept(call);
      throw new RespError(runner.busy());
    }
    if (call.command().group() == CommandGroup.SCRIPTING) {
      Command command = call.command();
      ScriptKind kind = kindOf(call);
      if (kind != null) {
        if (kind != lastKind || command != lastCommand) {
          lastResult = kind.as(command);
          lastKind = kind;
          lastCommand = command;
        }
        call.passAs(lastResult);
      }
    }
    return true;
  }

  /// What is known of the script that the command runs, or null.
  private ScriptKind kindOf(Call call) {
    if (CommandTraits.has(call, Trait.RUNS_FUNCTION)) {
      return functions.kind(call.word(1));
    }
    boolean isCached = CommandTraits.has(call, Trait.RUNS_CACHED_SCRIPT);
    return isCached || CommandTraits.has(call, Trait.RUNS_SCRIPT)
        ? scripts.kind(call, isCached)
        : null;
  }
}
