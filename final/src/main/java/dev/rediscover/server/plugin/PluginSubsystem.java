package dev.rediscover.server.plugin;

import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.config.ModuleDirective;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Plugins: the `loadmodule` directives, MODULE and the Modules section of INFO. It must be the
/// first subsystem, because `rename-command`, ACL rules and the data may refer to a plugin.
///
/// Thread: engine.
@NullMarked
public final class PluginSubsystem implements Subsystem {
  private final Config config;
  private final PluginRegistry registry;

  /// @param commandsChanged runs after MODULE LOAD or MODULE UNLOAD has changed the command table
  public PluginSubsystem(ServerCore core, DumpPayload payloads, Runnable commandsChanged) {
    NodeContext context = core.context();
    config = context.config();
    var writes = new PluginWrites(payloads, context.engine().budget());
    registry =
        new PluginRegistry(
            context, core.access().users(), core.stats().commands(), writes, commandsChanged);
  }

  @Override
  public void addCommands(CommandTable table) {
    new ModuleCommands(registry, config.security.enableModuleCommand::get).addTo(table);
  }

  @Override
  public void addInfo(Info info) {
    info.add(
        "Modules",
        lines -> {
          for (LoadedPlugin.Listing plugin : registry.list()) {
            lines.line(
                "module",
                String.format(
                    Locale.ROOT,
                    "name=%s,ver=%s,api=1,filters=0,usedby=[],using=[],options=[]",
                    plugin.name(),
                    plugin.version()));
          }
        });
  }

  @Override
  public void open() throws IOException {
    List<ModuleDirective> directives = ModuleDirective.resolve(config.modules(), config::locate);
    try {
      for (ModuleDirective directive : directives) {
        registry.load(directive);
      }
    } finally {
      // After a failure, another start with this configuration must not lack the later plugins.
      config.modules().clear();
      config.modules().addAll(directives);
    }
  }

  @Override
  public void close() {
    registry.close();
  }
}
