package dev.rediscover.server.clients;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.acl.Selector;
import dev.rediscover.acl.User;
import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Logins;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.AclFile;
import dev.rediscover.types.Arguments;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The subcommands of ACL that show, change, load and save users.
///
/// Thread: engine.
record UserCommands(Users users, Logins logins, AclFile file) {
  private static final Logger LOG = LoggerFactory.getLogger(UserCommands.class);

  void addTo(CommandRows acl) {
    // formatter:off
    acl.add("DELUSER", -3, NONE, this::delUser, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N connections", "Deletes users and closes their connections.")
        .traits(Trait.ADMINISTERS_SERVER)
        .tips("request_policy:all_nodes", "response_policy:all_succeeded").syntax("username ...");
    acl.add("GETUSER",  3, NONE, this::getUser, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N rules", "Returns a user's ACL rules.").syntax("username")
        .changed("6.2.0", "Supports channel patterns.")
        .changed("7.0.0",
                 "Reports selectors, and returns key and channel patterns as rule strings.");
    acl.add("LIST",     2, NONE, this::list,    ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N users", "Lists all users with their ACL rules.");
    acl.add("LOAD",     2, NONE, this::load,    ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N users", "Reloads users from the ACL file.")
        .traits(Trait.ADMINISTERS_SERVER);
    acl.add("SAVE",     2, NONE, this::save,    ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N users", "Writes all users to the ACL file.")
        .traits(Trait.ADMINISTERS_SERVER)
        .tips("request_policy:all_nodes", "response_policy:all_succeeded");
    acl.add("SETUSER", -3, NONE, this::setUser, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N rules", "Creates a user or changes its ACL rules.")
        .traits(Trait.ADMINISTERS_SERVER)
        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
        .syntax("username [rule ...]").changed("6.2.0", "Supports channel patterns.")
        .changed("7.0.0", "Supports selectors and read-only or write-only key patterns.");
    acl.add("USERS",    2, NONE, this::names,   ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N users", "Lists all user names.");
    // formatter:on
  }

  private void setUser(Call call, RespWriter reply) {
    List<String> rules = Arguments.from(call, 3).map(Slice::toString).toList();
    Slice name = call.word(2);
    User draft = users.draft(name, rules);
    User known = users.find(name);
    if (known != null) {
      logins.closeListeners(known, draft, call.session());
    }
    users.put(draft);
    reply.ok();
  }

  private void delUser(Call call, RespWriter reply) {
    if (Arguments.from(call, 2).anyMatch(Slice.of(User.DEFAULT)::equals)) {
      throw new RespError("ERR The 'default' user cannot be removed");
    }
    List<User> gone = new ArrayList<>();
    for (int i = 2; i < call.count(); i++) {
      User removed = users.remove(call.word(i));
      if (removed != null) {
        gone.add(removed);
      }
    }
    logins.closeThoseOf(gone, call.session());
    reply.integer(gone.size());
  }

  private void getUser(Call call, RespWriter reply) {
    User user = users.find(call.word(2));
    if (user == null) {
      reply.nil();
      return;
    }
    reply.map(6);
    reply.bulk("flags");
    reply.set(user.flags().size());
    user.flags().forEach(text -> reply.bulk(text));
    reply.bulk("passwords");
    reply.array(user.passwords().size());
    user.passwords().forEach(text -> reply.bulk(text));
    show(user.selectors().getFirst(), reply);
    reply.bulk("selectors");
    List<Selector> more = user.selectors().subList(1, user.selectors().size());
    reply.array(more.size());
    for (Selector selector : more) {
      reply.map(3);
      show(selector, reply);
    }
  }

  private static void show(Selector selector, RespWriter reply) {
    field(reply, "commands", selector.commandRules());
    field(reply, "keys", selector.keyRules());
    field(reply, "channels", selector.channelRules());
  }

  private void list(Call call, RespWriter reply) {
    reply.array(users.all().size());
    users.all().forEach(user -> reply.bulk("user " + user));
  }

  private void names(Call call, RespWriter reply) {
    reply.array(users.all().size());
    users.all().forEach(user -> reply.bulk(user.name()));
  }

  private void load(Call call, RespWriter reply) {
    checkFile();
    List<User> loaded = file.read();
    for (User next : loaded) {
      User known = users.find(Slice.of(next.name()));
      if (known != null) {
        logins.closeListeners(known, next, call.session());
      }
    }
    logins.closeThoseOf(users.replace(loaded), call.session());
    reply.ok();
  }

  private void save(Call call, RespWriter reply) {
    checkFile();
    try {
      file.write();
    } catch (IOException cannot) {
      LOG.warn("ACL SAVE failed", cannot);
      throw new RespError(
          "ERR There was an error trying to save the ACLs. Please check the server logs for more"
              + " information");
    }
    reply.ok();
  }

  private void checkFile() {
    if (!file.isWanted()) {
      throw new RespError(
          "ERR This Redis instance is not configured to use an ACL file. You may want to specify"
              + " users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you"
              + " have a Redis configuration file set) in order to store users in the Redis"
              + " configuration.");
    }
  }
}
