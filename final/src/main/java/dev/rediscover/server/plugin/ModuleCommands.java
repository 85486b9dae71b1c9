package dev.rediscover.server.plugin;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_ASYNC_LOADING;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.AccessLevel;
import dev.rediscover.config.ModuleDirective;
import dev.rediscover.connection.Client;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Arguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// MODULE: lists, loads and unloads plugins.
///
/// Thread: engine.
///
/// @param access the value of `enable-module-command`
record ModuleCommands(PluginRegistry modules, Supplier<AccessLevel> access) {
  private static final Logger LOG = LoggerFactory.getLogger(ModuleCommands.class);

  void addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("MODULE", "4.0.0", "Manages plugins.");
    rows.add("LIST", 2, NONE, this::list, ADMIN, NOSCRIPT)
        .doc("4.0.0", "O(N) for N modules", "Lists the loaded plugins.")
        .tips("nondeterministic_output_order");
    rows.add("LOAD", -3, NONE, this::load, ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
        .doc("4.0.0", "O(1)", "Loads a plugin from a jar.")
        .traits(Trait.ADMINISTERS_SERVER)
        .syntax("path [arg ...]");
    rows.add("LOADEX", -3, NONE, this::loadEx, ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
        .doc("7.0.0", "O(1)", "Loads a plugin from a jar; CONFIG is not supported.")
        .traits(Trait.ADMINISTERS_SERVER)
        .syntax("path [configs=CONFIG {name value} +...] [ARGS string ...]");
    rows.add("UNLOAD", 3, NONE, this::unload, ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
        .doc("4.0.0", "O(1)", "Unloads a plugin that has no data types.")
        .traits(Trait.ADMINISTERS_SERVER)
        .syntax("name");
    rows.add("HELP", 2, NONE, ModuleCommands::help, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Describes the subcommands.");
  }

  private void list(Call call, RespWriter reply) {
    List<LoadedPlugin.Listing> all = modules.list();
    reply.array(all.size());
    for (LoadedPlugin.Listing plugin : all) {
      reply.map(4);
      field(reply, "name", plugin.name());
      field(reply, "ver", plugin.version());
      field(reply, "path", plugin.source().path());
      reply.bulk("args");
      reply.array(plugin.source().arguments().size());
      plugin.source().arguments().forEach(text -> reply.bulk(text));
    }
  }

  private void load(Call call, RespWriter reply) {
    requireAccess(call);
    load(call, 3);
    reply.ok();
  }

  private void loadEx(Call call, RespWriter reply) {
    requireAccess(call);
    if (call.count() > 3 && !call.is(3, "ARGS")) {
      throw loadFailed("MODULE LOADEX accepts only ARGS, because plugins have no CONFIG settings");
    }
    load(call, 4);
    reply.ok();
  }

  private void load(Call call, int firstArgument) {
    List<String> words = new ArrayList<>(List.of(call.word(2).toString()));
    Arguments.from(call, firstArgument).map(Object::toString).forEach(words::add);
    try {
      modules.load(ModuleDirective.parse(words));
    } catch (IOException | IllegalArgumentException failure) {
      throw loadFailed(failure.getMessage());
    }
  }

  private static RespError loadFailed(String reason) {
    LOG.warn("{}", reason);
    return new RespError("ERR Error loading the extension. Please check the server logs.");
  }

  private void unload(Call call, RespWriter reply) {
    requireAccess(call);
    try {
      modules.unload(call.word(2).toString());
    } catch (IOException refused) {
      throw new RespError("ERR Error unloading module: " + refused.getMessage());
    }
    reply.ok();
  }

  /// A primary or a log must never make this server run a jar.
  private void requireAccess(Call call) {
    if (!(call.session() instanceof Client client)
        || client.peer() != Client.Peer.USER
        || !client.passes(access.get())) {
      throw new RespError(
          "ERR MODULE command not allowed. If the enable-module-command option is set to \"local\","
              + " you can run it from a local connection, otherwise you need to set this option in"
              + " the configuration file, and then restart the server.");
    }
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "MODULE",
        "LIST",
        "List the loaded plugins.",
        "LOAD <path> [<arg> ...]",
        "Load a plugin from the jar at <path>, passing it the arguments.",
        "LOADEX <path> [ARGS <arg> ...]",
        "The same as LOAD.",
        "UNLOAD <name>",
        "Unload a plugin that has no data types.");
  }
}
