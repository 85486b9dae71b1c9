package dev.rediscover.server.plugin;

import dev.rediscover.acl.User;
import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.config.ModuleDirective;
import dev.rediscover.engine.Engine;
import dev.rediscover.notification.KeyEventObserver;
import dev.rediscover.ops.CommandStats;
import dev.rediscover.resp.RespError;
import dev.rediscover.server.core.NodeContext;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The loaded plugins. Loading checks everything first and installs the plugin's parts afterwards,
/// so a failed load leaves nothing behind.
///
/// Thread: engine.
@NullMarked
final class PluginRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(PluginRegistry.class);

  private final NodeContext node;
  private final Engine engine;
  private final Users users;
  private final CommandStats statistics;
  private final PluginWrites writes;
  private final Runnable commandsChanged;
  private final Map<String, LoadedPlugin> plugins = new LinkedHashMap<>();

  /// @param commandsChanged runs after commands were added or removed
  PluginRegistry(
      NodeContext node,
      Users users,
      CommandStats statistics,
      PluginWrites writes,
      Runnable commandsChanged) {
    this.node = node;
    this.engine = node.engine();
    this.users = users;
    this.statistics = statistics;
    this.writes = writes;
    this.commandsChanged = commandsChanged;
  }

  /// Returns the loaded plugins in the order in which they were loaded.
  public List<LoadedPlugin.Listing> list() {
    return plugins.values().stream().map(LoadedPlugin::listing).toList();
  }

  /// Loads a plugin completely or not at all.
  ///
  /// @throws IOException with a message for the operator
  public void load(ModuleDirective directive) throws IOException {
    ModuleDirective source =
        ModuleDirective.resolve(List.of(directive), node.config()::locate).getFirst();
    LoadedPlugin plugin = null;
    try {
      plugin = LoadedPlugin.open(source);
      requireFree(plugins.containsKey(plugin.name()), "plugin", plugin.name());
      plugin.start();
      checkParts(plugin.parts());
    } catch (IOException | RespError failure) {
      if (plugin != null) {
        plugin.close();
      }
      String reason = String.valueOf(failure.getMessage()).replaceFirst("^ERR ", "");
      throw new IOException("Cannot load the plugin " + source.path() + ": " + reason, failure);
    }
    install(plugin);
    LOG.info("Module '{}' loaded from {}", plugin.name(), source.path());
  }

  private void checkParts(PluginParts parts) throws IOException {
    for (String name : parts.commands().keySet()) {
      boolean isAlias = engine.renames().original(Slice.of(name)) != null;
      requireFree(isAlias || engine.table().find(name) != null, "command", name);
    }
    for (String name : parts.types().keySet()) {
      requireFree(engine.moduleTypes().contains(name), "type", name);
    }
    if (!users.hasRoomForCommands(parts.commands().size())) {
      throw new IOException("it adds more commands than ACL rules can distinguish");
    }
  }

  private static void requireFree(boolean isTaken, String kind, String name) throws IOException {
    if (isTaken) {
      throw new IOException("the " + kind + " name '" + name + "' is already in use");
    }
  }

  private void install(LoadedPlugin plugin) {
    plugin.parts().types().values().forEach(engine.moduleTypes()::add);
    for (PluginParts.Registered command : plugin.parts().commands().values()) {
      command.spec().addTo(engine.table(), new PluginCommand(plugin, command, node, writes));
    }
    plugins.put(plugin.name(), plugin);
    changed();
  }

  /// Unloads a plugin.
  ///
  /// @throws IOException with the reason, in Redis' words where it has any
  public void unload(String name) throws IOException {
    LoadedPlugin plugin = plugins.get(name);
    if (plugin == null) {
      throw new IOException("no such module with that name");
    }
    if (!plugin.parts().types().isEmpty()) {
      throw new IOException("the module exports one or more module-side data types, can't unload");
    }
    Set<String> commands = plugin.parts().commands().keySet();
    User user = users.withRuleForAny(commands);
    if (user != null) {
      throw new IOException(
          "the ACL rules of user '" + user.name() + "' name its commands or categories");
    }
    for (String command : commands) {
      statistics.forget(engine.table().find(command).command());
      engine.table().remove(command);
    }
    plugins.remove(name);
    changed();
    plugin.close();
    LOG.info("Module {} unloaded", name);
  }

  private void changed() {
    users.commandsChanged();
    commandsChanged.run();
    List<LoadedPlugin> subscribed =
        plugins.values().stream().filter(each -> !each.parts().subscribers().isEmpty()).toList();
    engine
        .notifications()
        .setObservers(subscribed.stream().<KeyEventObserver>map(each -> each::publish).toList());
    node.config().modules().clear();
    list().forEach(listing -> node.config().modules().add(listing.source()));
  }

  /// Closes all plugins, because the server stops.
  void close() {
    engine.notifications().setObservers(List.of());
    List.copyOf(plugins.values()).reversed().forEach(LoadedPlugin::close);
    plugins.clear();
  }
}
