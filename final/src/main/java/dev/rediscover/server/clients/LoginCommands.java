package dev.rediscover.server.clients;

import static dev.rediscover.command.CommandFlag.ALLOW_BUSY;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_AUTH;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.acl.User;
import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Logins;
import dev.rediscover.connection.gate.PermissionGate;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.info.Version;
import dev.rediscover.transaction.Transaction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// AUTH, HELLO, RESET: who a connection is and how it is spoken to.
///
/// Thread: engine.
///
/// @param permissions hears who could not log in
/// @param reset ends what a client has begun besides its session: RESET
/// @param follows whether this node is a replica at the moment
record LoginCommands(
    CommandTable table,
    Users users,
    Logins logins,
    PermissionGate permissions,
    Consumer<Client> reset,
    boolean isInCluster,
    BooleanSupplier follows) {
  private static final String WRONG_PASSWORD =
      "WRONGPASS invalid username-password pair or user is disabled.";

  void addRows() {
    CommandRows rows = new CommandRows(table, CommandGroup.CONNECTION);
    rows.add("AUTH", -2, NONE, this::auth, NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
        .doc("1.0.0", "O(N) for N passwords of the user", "Authenticates the connection.")
        .syntax("[username @6.0.0] password")
        .changed("6.0.0", "Accepts a user name before the password.");
    rows.add("HELLO", -1, NONE, this::hello, NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
        .doc("6.0.0", "O(1)", "Selects the RESP version and optionally authenticates.")
        .syntax(
            "[arguments={protover=integer [AUTH {username password}]"
                + " [clientname=SETNAME string]}]")
        .changed("6.2.0", "The protocol version is optional.");
    rows.add("RESET", 1, NONE, this::reset, NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
        .doc("6.2.0", "O(1)", "Restores the connection's initial state.")
        .traits(Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.ENDS_TRANSACTION, Trait.NEVER_QUEUED);
  }

  private void auth(Call call, RespWriter reply) {
    if (call.count() > 3) {
      throw RespError.syntax();
    }
    if (call.count() == 2 && users.standard().takesAnyPassword()) {
      throw new RespError(
          "ERR AUTH <password> called without any password configured for the default user. Are"
              + " you sure your configuration is correct?");
    }
    Slice user = call.count() == 3 ? call.word(1) : Slice.of(User.DEFAULT);
    authenticate(call, user, call.word(call.count() - 1));
    reply.ok();
  }

  private void authenticate(Call call, Slice user, Slice password) {
    Client client = Client.of(call.session());
    if (!logins.logIn(client, user, password)) {
      permissions.noteFailedLogin(call, client, user.toString());
      throw new RespError(WRONG_PASSWORD);
    }
    client.featureStates().forEach(state -> state.onLogin(user, password));
  }

  /// `HELLO [version [AUTH user password] [SETNAME name]]`: all of it or, on an error, nothing.
  private void hello(Call call, RespWriter reply) {
    Client client = Client.of(call.session());
    int version = client.protocol();
    int next = 1;
    if (call.count() > 1) {
      long asked = call.integer(1, "ERR Protocol version is not an integer or out of range");
      if (asked < 2 || asked > 3) {
        throw new RespError("NOPROTO unsupported protocol version");
      }
      version = (int) asked;
      next = 2;
    }
    Slice user = null;
    Slice password = null;
    Slice name = null;
    boolean isRemote = false;
    boolean isWatchLost = false;
    while (next < call.count()) {
      int more = call.count() - next - 1;
      if (call.is(next, "AUTH") && more >= 2) {
        user = call.word(next + 1);
        password = call.word(next + 2);
        next += 3;
      } else if (call.is(next, "SETNAME") && more >= 1) {
        name = call.word(next + 1);
        ClientNames.check(name);
        next += 2;
      } else if (isForwarded(call, next, "REMOTE")) {
        isRemote = true;
        next += 2;
      } else if (isForwarded(call, next, "WATCH-LOST")) {
        isWatchLost = true;
        next += 2;
      } else {
        throw new RespError("ERR Syntax error in HELLO option '" + call.word(next) + "'");
      }
    }
    if (user != null) {
      authenticate(call, user, password);
    }
    if (!client.isAuthenticated()) {
      throw new RespError(
          "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
              + " <proto> AUTH <user> <pass> option can be used to authenticate the client and"
              + " select the RESP protocol version at the same time");
    }
    if (name != null) {
      client.rename(name.toString());
    }
    if (isRemote) {
      client.options().markRemote();
    }
    if (isWatchLost && client.transaction() == null) {
      client.transaction(Transaction.withLostWatch());
    }
    client.useProtocol(version);
    reply.protocol(version);
    greet(call, client, reply);
  }

  /// `FORWARDED fact`: a Raft follower describes the connection that it forwards. These options only
  /// take something away from the connection, so any client may send them.
  private static boolean isForwarded(Call call, int at, String fact) {
    return at + 1 < call.count() && call.is(at, "FORWARDED") && call.is(at + 1, fact);
  }

  private void greet(Call call, Client client, RespWriter reply) {
    reply.map(7);
    field(reply, "server", "redis");
    field(reply, "version", Version.REDIS);
    field(reply, "proto", client.protocol());
    field(reply, "id", client.id());
    field(reply, "mode", isInCluster ? "cluster" : "standalone");
    field(reply, "role", follows.getAsBoolean() ? "replica" : "master");
    reply.bulk("modules");
    CommandTable.Row modules = table.find("module|list");
    if (modules == null) {
      reply.array(0);
    } else {
      modules.handler().run(call, reply);
    }
  }

  private void reset(Call call, RespWriter reply) {
    Client client = Client.of(call.session());
    client.reset();
    reset.accept(client);
    logins.greet(client);
    reply.protocol(client.protocol());
    reply.simple("RESET");
  }
}
