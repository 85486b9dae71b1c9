package dev.rediscover.server.plugin;

import dev.rediscover.command.Call;
import dev.rediscover.command.ModuleHandler;
import dev.rediscover.plugin.CommandOption;
import dev.rediscover.plugin.PluginReply;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.NodeContext;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The command table's handler for a plugin's command.
///
/// Thread: engine.
@NullMarked
record PluginCommand(
    LoadedPlugin plugin, PluginParts.Registered command, NodeContext node, PluginWrites writes)
    implements ModuleHandler {
  @Override
  public String module() {
    return plugin.name();
  }

  @Override
  public List<String> customCategories() {
    return command.spec().customCategories();
  }

  /// The reply is written before the commit, so an invalid reply fails the command like any other
  /// exception. The dispatcher replaces whatever was written with the error.
  @Override
  public void run(Call call, RespWriter reply) {
    var context = new PluginCall(call, node, plugin.parts().types());
    try {
      plugin.guard().call(call.command().name(), () -> execute(context, reply));
      writes.commit(call, context.close(), !command.spec().has(CommandOption.NONDETERMINISTIC));
    } catch (RespError failure) {
      writes.salvage(call, context.close());
      throw failure;
    }
  }

  private PluginReply execute(PluginCall context, RespWriter reply) throws Exception {
    PluginReply result =
        Objects.requireNonNull(command.handler().execute(context), "it returned no reply");
    ReplyEncoder.write(result, reply);
    return result;
  }
}
