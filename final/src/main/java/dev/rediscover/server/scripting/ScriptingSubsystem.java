package dev.rediscover.server.scripting;

import dev.rediscover.command.CommandTable;
import dev.rediscover.connection.gate.ScriptLimits;
import dev.rediscover.scripting.FunctionCommands;
import dev.rediscover.scripting.Functions;
import dev.rediscover.scripting.ScriptCalls;
import dev.rediscover.scripting.ScriptCommands;
import dev.rediscover.scripting.ScriptRunner;
import dev.rediscover.scripting.Scripts;
import dev.rediscover.server.core.CommandGates;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Version;
import org.jspecify.annotations.NullMarked;

/// Lua scripts and functions: EVAL, SCRIPT, FCALL and FUNCTION.
///
/// Thread: engine.
@NullMarked
public final class ScriptingSubsystem implements Subsystem {
  private final NodeContext context;
  private final ScriptLimits limits;
  private final ScriptRunner runner;
  private final ScriptCalls calls;
  private final Scripts scripts;
  private final Functions functions;

  /// Creates the script cache and the function registry. Lua itself is loaded on first use.
  public ScriptingSubsystem(ServerCore core) {
    CommandGates gates = core.gates();
    this.context = core.context();
    limits =
        new ScriptLimits(
            gates.cluster(), gates.storage(), gates.feature(), gates.role(), gates.permissions());
    runner = core.scriptRunner();
    runner.whenPassingOn(core.stats().calls()::passesOn);
    runner.whenBeginning(core.stats().calls()::beginsScript);
    context.config().memory.luaMemoryLimit.whenSet(runner.memory()::setLimit);
    runner.memory().onChange(context.engine().memory()::scriptBytes);
    calls = new ScriptCalls(context.engine(), limits);
    scripts =
        new Scripts(
            runner, calls, Version.REDIS, () -> context.engine().budget().ceiling().bytes());
    functions = new Functions(runner, calls, context.engine().databases(), Version.REDIS);
    context.config().general.strictCompatibility.whenSet(calls::setUsesShortestDoubles);
    context.config().general.strictCompatibility.whenSet(scripts::setKeepsOnlyRecent);
    gates.scripts().plugIn(scripts, functions, runner);
    context.engine().housekeeping().beforeEviction(this::shrink);
  }

  private void shrink() {
    scripts.shrink(context.engine().housekeeping().memoryLimit().maxBytes());
    functions.shrink();
  }

  @Override
  public void addCommands(CommandTable table) {
    boolean isCluster = context.config().cluster.clusterEnabled.get();
    new ScriptCommands(scripts, runner, limits, isCluster).addTo(table);
    new FunctionCommands(functions, runner, limits).addTo(table, isCluster);
  }

  @Override
  public void close() {
    scripts.close();
    functions.close();
  }

  @Override
  public void resetStatistics() {
    scripts.resetStatistics();
  }

  public ScriptCalls calls() {
    return calls;
  }

  public Scripts scripts() {
    return scripts;
  }

  public Functions functions() {
    return functions;
  }
}
