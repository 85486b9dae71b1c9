package dev.rediscover.server.clients;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.acl.Denial;
import dev.rediscover.acl.DenialLog;
import dev.rediscover.acl.User;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.connection.Client;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.AccessControl;
import dev.rediscover.types.Arguments;
import dev.rediscover.types.DoubleReply;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/// ACL: the users and what they may do. Those subcommands that change users are [UserCommands].
///
/// Thread: engine.
record AclCommands(CommandTable table, AccessControl access) {
  private static final int PASSWORD_BITS = 256;
  private static final int PASSWORD_BITS_MAX = 4096;
  private static final int LOG_SHOWN = 10;
  private static final SecureRandom RANDOM = new SecureRandom();

  void addRows() {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("ACL", "6.0.0", "Manages users and their permissions.");
    // formatter:off
    rows.add("CAT",     -2, NONE, this::cat,     NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N commands", "Lists the ACL categories, or the commands in one category.")
        .syntax("[category]");
    rows.add("DRYRUN",  -4, NONE, this::dryRun,  ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(1)", "Checks whether a user may run a command, without running it.")
        .syntax("username command [arg ...]");
    rows.add("GENPASS", -2, NONE, this::genPass, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Generates a random password.").syntax("[bits=integer]");
    rows.add("HELP",     2, NONE, AclCommands::help, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Describes the subcommands.");
    rows.add("LOG",     -2, NONE, this::log,     ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(N) for N entries returned", "Returns or clears the log of ACL denials.")
        .syntax("[operation=(count=integer | RESET)]")
        .changed("7.2.0", "Reports the ID of each entry and when it was created and last updated.");
    rows.add("WHOAMI",   2, NONE, AclCommands::whoAmI, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Returns the connection's user name.");
    // formatter:on
    new UserCommands(access.users(), access.logins(), access.file()).addTo(rows);
  }

  private static void checkCount(Call call, int most) {
    if (call.count() > most) {
      throw RespError.wrongSubcommand("ACL", call.word(1));
    }
  }

  private static void whoAmI(Call call, RespWriter reply) {
    User user = Client.of(call.session()).user();
    if (user == null) {
      reply.nil();
    } else {
      reply.bulk(user.name());
    }
  }

  private void cat(Call call, RespWriter reply) {
    checkCount(call, 3);
    List<String> names =
        call.count() == 2
            ? access.users().categories()
            : access.users().commandsIn(call.word(2).toString());
    if (names == null) {
      throw new RespError("ERR Unknown category '" + call.word(2) + "'");
    }
    reply.array(names.size());
    names.forEach(text -> reply.bulk(text));
  }

  /// `ACL GENPASS [bits]`: a digit for each four of them.
  private void genPass(Call call, RespWriter reply) {
    checkCount(call, 3);
    long bits = call.count() == 3 ? call.integer(2) : PASSWORD_BITS;
    if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
      throw new RespError(
          "ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
              + " number up to "
              + PASSWORD_BITS_MAX);
    }
    byte[] bytes = new byte[PASSWORD_BITS_MAX / Byte.SIZE];
    RANDOM.nextBytes(bytes);
    reply.bulk(HexFormat.of().formatHex(bytes).substring(0, (int) (bits + 3) / 4));
  }

  /// ACL DRYRUN user command [argument ...].
  private void dryRun(Call call, RespWriter reply) {
    User user = access.users().find(call.word(2));
    if (user == null) {
      throw new RespError("ERR User '" + call.word(2) + "' not found");
    }
    Words words = Words.of(Arguments.from(call, 3).toArray(Slice[]::new));
    Command command = command(words);
    if (!command.accepts(words.count())) {
      throw RespError.wrongArity(command.name());
    }
    Denial denial = user.denial(command, words);
    if (denial == null) {
      reply.ok();
      return;
    }
    Slice object = words.word(denial.position());
    reply.bulk(
        "User "
            + user.name()
            + " has no permissions to "
            + switch (denial.reason()) {
              case KEY -> "access the '" + object + "' key";
              case CHANNEL -> "access the '" + object + "' channel";
              default -> "run the '" + command.name() + "' command";
            });
  }

  private Command command(Words words) {
    try {
      return table.resolve(words).command();
    } catch (RespError unknown) {
      throw new RespError("ERR Command '" + words.word(0).untilNul() + "' not found");
    }
  }

  /// ACL LOG [count | RESET].
  private void log(Call call, RespWriter reply) {
    checkCount(call, 3);
    if (call.count() == 3 && call.is(2, "RESET")) {
      access.denials().clear();
      reply.ok();
      return;
    }
    long count = call.count() == 3 ? Math.max(0, call.integer(2)) : LOG_SHOWN;
    List<DenialLog.Entry> entries = access.denials().newest(count);
    reply.array(entries.size());
    for (DenialLog.Entry entry : entries) {
      reply.map(10);
      field(reply, "count", entry.count());
      field(reply, "reason", entry.reason().redisName());
      field(reply, "context", entry.context().redisName());
      field(reply, "object", entry.object());
      field(reply, "username", entry.username());
      reply.bulk("age-seconds");
      DoubleReply.write((call.nowMillis() - entry.millis()) / 1000.0, reply);
      field(reply, "client-info", entry.client());
      field(reply, "entry-id", entry.id());
      field(reply, "timestamp-created", entry.createdMillis());
      field(reply, "timestamp-last-updated", entry.millis());
    }
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "ACL",
        "CAT [<category>]",
        "List the command categories, or the commands in <category>.",
        "DELUSER <username> [<username> ...]",
        "Delete users and close their connections.",
        "DRYRUN <username> <command> [<arg> ...]",
        "Check whether the user may run the command, without running it.",
        "GENPASS [<bits>]",
        "Generate a secure random password of <bits> bits (default: 256).",
        "GETUSER <username>",
        "Return the user's ACL rules.",
        "LIST",
        "List all users and their rules in ACL file format.",
        "LOAD",
        "Reload the users from the file named by 'aclfile'.",
        "LOG [<count> | RESET]",
        "Return or clear the log of recent ACL denials.",
        "SAVE",
        "Save the users to the ACL file.",
        "SETUSER <username> <attribute> [<attribute> ...]",
        "Create or modify a user. Example rules: on >secret ~shop:* +@read",
        "USERS",
        "List all user names.",
        "WHOAMI",
        "Return the connection's user name.");
  }
}
