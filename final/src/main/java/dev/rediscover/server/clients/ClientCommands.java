package dev.rediscover.server.clients;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.ClientLine;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.Monitors;
import dev.rediscover.connection.Outbox;
import dev.rediscover.connection.ReplyMode;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.tracking.Tracking;
import dev.rediscover.types.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/// CLIENT: this connection and the others.
///
/// Thread: engine.
///
/// @param clock the time by which connections age, in milliseconds since 1970
record ClientCommands(
    Clients clients,
    Monitors monitors,
    Outbox outbox,
    Tracking tracking,
    Users users,
    LongSupplier clock) {
  /// @return the rows of CLIENT, for those that stand elsewhere
  CommandRows addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.CONNECTION)
            .container(
                "CLIENT", "2.4.0", "Manages client connections.", Trait.KEEPS_CLIENT_CACHING);
    // formatter:off
    rows.add("GETNAME", 2, NONE, this::getName, NOSCRIPT, LOADING, STALE)
        .doc("2.6.9", "O(1)", "Returns the connection's name.");
    rows.add("ID", 2, NONE, this::id, NOSCRIPT, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Returns the connection's client ID.")
        .traits(Trait.NAMES_CONNECTIONS);
    rows.add("INFO", 2, NONE, this::info, NOSCRIPT, LOADING, STALE)
        .doc("6.2.0", "O(1)", "Returns details of this connection.")
        .tips("nondeterministic_output");
    rows.add("KILL", -3, NONE, this::kill, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.4.0", "O(N) for N connections", "Closes the connections that match a filter.")
        .syntax("filter=(old-format~ip:port=string !2.8.12"
            + " | new-format=([client-id=ID integer @2.8.12]"
            + " | [client-type=TYPE (NORMAL | MASTER @3.2.0 | SLAVE | REPLICA @5.0.0"
            + " | PUBSUB) @2.8.12] | [username=USER string] | [addr~ip:port=ADDR string]"
            + " | [laddr~ip:port=LADDR string @6.2.0] | [SKIPME (YES | NO)]"
            + " | [MAXAGE integer @7.4.0])...)")
        .changed("2.8.12", "Accepts filters.").changed("2.8.12", "Accepts the filter `ID`.")
        .changed("3.2.0", "`TYPE` accepts `master`.")
        .changed("5.0.0", "`TYPE` accepts `replica` as the new name of `slave`.")
        .changed("6.2.0", "Accepts the filter `LADDR`.").changed("7.4.0", "Accepts `MAXAGE`.");
    rows.add("LIST", -2, NONE, this::list, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.4.0", "O(N) for N connections", "Returns details of all connections.")
        .tips("nondeterministic_output")
        .syntax("[client-type=TYPE (NORMAL | MASTER | REPLICA | PUBSUB) @5.0.0]"
            + " [client-id=ID integer ... @6.2.0]")
        .changed("2.8.12", "Reports the unique client ID in the field `id`.")
        .changed("5.0.0", "Accepts the filter `TYPE`.")
        .changed("6.0.0", "Reports the field `user`.")
        .changed("6.2.0", "Reports the fields `argv-mem`, `tot-mem`, `laddr` and `redir`, and"
            + " accepts the filter `ID`.")
        .changed("7.0.0", "Reports the fields `resp`, `multi-mem`, `rbs` and `rbp`.")
        .changed("7.0.3", "Reports the field `ssub`.")
        .traits(Trait.SURVIVES_OUT_OF_MEMORY);
    rows.add("NO-EVICT", 3, NONE, this::noEvict, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(1)", "Exempts the connection from client eviction.")
        .syntax("enabled=(ON | OFF)");
    rows.add("NO-TOUCH", 3, NONE, ClientCommands::noTouch, NOSCRIPT, LOADING, STALE)
        .doc("7.2.0", "O(1)", "Keeps the connection's commands out of the LRU and LFU statistics.")
        .syntax("enabled=(ON | OFF)");
    rows.add("REPLY", 3, NONE, this::reply, NOSCRIPT, LOADING, STALE)
        .doc("3.2.0", "O(1)", "Turns replies on or off, or skips the next one.")
        .syntax("action=(ON | OFF | SKIP)");
    rows.add("SETINFO", 4, NONE, this::setInfo, NOSCRIPT, LOADING, STALE)
        .doc("7.2.0", "O(1)", "Records the client library's name or version.")
        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
        .syntax("attr=(libname=LIB-NAME string | libver=LIB-VER string)");
    rows.add("SETNAME", 3, NONE, this::setName, NOSCRIPT, LOADING, STALE)
        .doc("2.6.9", "O(1)", "Sets the connection's name.")
        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
        .syntax("connection-name");
    rows.add("HELP", 2, NONE, ClientCommands::help, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Describes the subcommands.");
    // formatter:on
    new TrackingCommands(tracking, clients).addTo(rows);
    return rows;
  }

  private void getName(Call call, RespWriter reply) {
    String name = call.session().name();
    if (name.isEmpty()) {
      reply.nil();
    } else {
      reply.bulk(name);
    }
  }

  private void setName(Call call, RespWriter reply) {
    ClientNames.check(call.word(2));
    call.session().rename(call.word(2).toString());
    reply.ok();
  }

  private void setInfo(Call call, RespWriter reply) {
    Slice text = call.word(3);
    Client client = Client.of(call.session());
    if (call.is(2, "LIB-NAME")) {
      ClientNames.check(text, "lib-name");
      client.options().setLibraryName(text.toString());
    } else if (call.is(2, "LIB-VER")) {
      ClientNames.check(text, "lib-ver");
      client.options().setLibraryVersion(text.toString());
    } else {
      throw new RespError("ERR Unrecognized option '" + call.word(2) + "'");
    }
    reply.ok();
  }

  private void id(Call call, RespWriter reply) {
    reply.integer(call.session().id());
  }

  private void info(Call call, RespWriter reply) {
    Client.of(call.session()).activity().runs(call.command().name());
    String line = line(Client.of(call.session()), call);
    reply.verbatim("txt", Slice.of(line + "\n"));
  }

  private String line(Client client, Call call) {
    long runningBytes = client == call.session() ? call.words().wordBytes() : 0;
    return ClientLine.of(
        client, tracking.of(client), monitors.contains(client), runningBytes, clock.getAsLong());
  }

  private void list(Call call, RespWriter reply) {
    List<Client> shown = new ArrayList<>(clients.all());
    if (call.count() == 4 && call.is(2, "TYPE")) {
      String type = ClientFilter.type(call.word(3));
      shown.removeIf(client -> !type.equals(ClientLine.type(client)));
    } else if (call.count() > 3 && call.is(2, "ID")) {
      shown.clear();
      for (int i = 3; i < call.count(); i++) {
        Client client = clients.find(call.integer(i, "ERR Invalid client ID"));
        if (client != null) {
          shown.add(client);
        }
      }
    } else if (call.count() != 2) {
      throw RespError.syntax();
    }
    Client.of(call.session()).activity().runs(call.command().name());
    StringBuilder lines = new StringBuilder();
    for (Client client : shown) {
      lines.append(line(client, call)).append('\n');
    }
    reply.verbatim("txt", Slice.of(lines.toString()));
  }

  private void kill(Call call, RespWriter reply) {
    ClientFilter filter = ClientFilter.of(call, users, clock.getAsLong());
    long killed = 0;
    for (Client client : List.copyOf(clients.all())) {
      if (filter.matches(client, call.session())) {
        killed++;
        if (client == call.session()) {
          client.closeAfterReply();
        } else {
          client.close();
        }
      }
    }
    if (!filter.isOldForm()) {
      reply.integer(killed);
    } else if (killed == 0) {
      throw new RespError("ERR No such client");
    } else {
      reply.ok();
    }
  }

  private void noEvict(Call call, RespWriter reply) {
    Client.of(call.session()).options().setNoEvict(Arguments.either(call, 2, "ON", "OFF"));
    reply.ok();
  }

  private static void noTouch(Call call, RespWriter reply) {
    Client.of(call.session()).setNoTouch(Arguments.either(call, 2, "ON", "OFF"));
    reply.ok();
  }

  private void reply(Call call, RespWriter reply) {
    ReplyMode mode = Client.of(call.session()).replyMode();
    switch (call.word(2).toString().toLowerCase(Locale.ROOT)) {
      case "on" -> {
        changeReplyMode(mode::on);
        reply.ok();
      }
      case "off" -> changeReplyMode(mode::off);
      case "skip" -> changeReplyMode(mode::skipNext);
      default -> throw RespError.syntax();
    }
  }

  private void changeReplyMode(Runnable change) {
    change.run();
    outbox.replyModeChanged();
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "CLIENT",
        "CACHING (YES|NO)",
        "Set whether the next command's keys are tracked, in OPTIN or OPTOUT mode.",
        "GETNAME",
        "Return the connection's name.",
        "GETREDIR",
        "Return the ID of the client that receives this connection's invalidations.",
        "ID",
        "Return the connection's client ID.",
        "INFO",
        "Return details of this connection.",
        "KILL <ip:port> | <option> <value> [...]",
        "Close the connections that match all filters: ID <id>, ADDR <ip:port>, LADDR <ip:port>, TYPE <type>, USER <name>, MAXAGE <seconds>, SKIPME (YES|NO).",
        "LIST [TYPE <type> | ID <id> ...]",
        "List client connections, one per line.",
        "NO-EVICT (ON|OFF)",
        "Exempt this connection from client eviction.",
        "NO-TOUCH (ON|OFF)",
        "Do not count this connection's commands as accesses for LRU and LFU.",
        "PAUSE <milliseconds> [WRITE|ALL]",
        "Suspend all commands, or only writes, for the given time.",
        "REPLY (ON|OFF|SKIP)",
        "Turn replies on or off, or skip the next reply.",
        "SETINFO (LIB-NAME|LIB-VER) <text>",
        "Record the name or version of the client library.",
        "SETNAME <name>",
        "Set the connection's name.",
        "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]] [OPTIN] [OPTOUT] [NOLOOP]",
        "Turn invalidation messages for client-side caching on or off.",
        "TRACKINGINFO",
        "Return the connection's tracking options.",
        "UNBLOCK <id> [TIMEOUT|ERROR]",
        "Unblock a client that is in a blocking command.",
        "UNPAUSE",
        "Resume the clients suspended by CLIENT PAUSE.");
  }
}
