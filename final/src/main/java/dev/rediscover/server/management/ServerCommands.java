package dev.rediscover.server.management;

import static dev.rediscover.command.AclCategory.DANGEROUS;
import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.ALLOW_BUSY;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_MULTI;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Session;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.ShutdownMode;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Monitors;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.scripting.ScriptSession;
import dev.rediscover.server.core.Ids;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.info.Version;
import dev.rediscover.server.transport.Transport;
import dev.rediscover.types.Arguments;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/// INFO, TIME, LOLWUT, MONITOR, SHUTDOWN: the server as a whole.
///
/// Thread: engine.
public record ServerCommands(NodeContext context, Info info, Monitors monitors, Shutdown end)
    implements Subsystem {
  /// Of SHUTDOWN, in the order of [ShutdownMode].
  private static final List<String> OPTIONS = List.of("SAVE", "NOSAVE", "NOW", "FORCE");

  public ServerCommands(ServerCore core, Shutdown end) {
    this(core.context(), core.info(), core.subscribers().monitors(), end);
  }

  @Override
  public void addCommands(CommandTable table) {
    CommandRows rows = new CommandRows(table, CommandGroup.SERVER);
    // formatter:off
    rows.add("INFO", -1, NONE, this::info, LOADING, STALE)
        .doc("1.0.0", "O(1)", "Returns server information and statistics.")
        .tips("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
        .also(DANGEROUS).syntax("[section ...]").changed("7.0.0", "Accepts multiple sections.")
        .traits(Trait.REPORTS_SECTIONS);
    rows.add("LOLWUT", -1, NONE, this::lolwut, READONLY, FAST)
        .doc("5.0.0", "", "Returns the server's name and version.").syntax("[VERSION integer]")
        .traits(Trait.ACCESSES_NO_DATA);
    rows.add("MONITOR", 1, NONE, this::monitor, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("1.0.0", "", "Streams every command that the server executes.");
    rows.add("SHUTDOWN", -1, NONE, this::shutdown, ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI,
             ALLOW_BUSY)
        .doc("1.0.0", "O(N) for N keys to save", "Stops the server, saving first if configured.")
        .syntax("[save-selector=(NOSAVE | SAVE)] [NOW @7.0.0] [FORCE @7.0.0] [ABORT @7.0.0]")
        .changed("7.0.0", "Accepts `NOW`, `FORCE` and `ABORT`.")
        .traits(Trait.ADMINISTERS_SERVER);
    rows.add("TIME", 1, NONE, this::time, LOADING, STALE, FAST)
        .doc("2.6.0", "O(1)", "Returns the server's clock time.").tips("nondeterministic_output");
    // formatter:on
  }

  @Override
  public void addInfo(Info sections) {
    LongSupplier clock = context.engine()::currentMillis;
    String transport = Transport.best().name();
    sections.add(
        "Server",
        new ServerSection(context.config(), Ids.next(), transport, clock, clock.getAsLong(), end));
  }

  private void info(Call call, RespWriter reply) {
    List<String> sections =
        Arguments.from(call, 1).map(name -> name.toString().toLowerCase(Locale.ROOT)).toList();
    reply.verbatim("txt", Slice.of(info.text(sections)));
  }

  private void monitor(Call call, RespWriter reply) {
    if (call.isNested()) {
      throw new RespError("ERR MONITOR isn't allowed for DENY BLOCKING client");
    }
    monitors.add(Client.of(call.session()));
    reply.ok();
  }

  private void time(Call call, RespWriter reply) {
    // The batch's clock has milliseconds only: the rest comes from a finer one.
    Instant now = context.engine().currentInstant();
    if (call.isNested()) {
      Session caller =
          call.session() instanceof ScriptSession script ? script.caller() : call.session();
      now =
          caller instanceof Client client
              ? client.activity().freezeTime(now, call.nowMillis())
              : Instant.ofEpochMilli(call.nowMillis());
    }
    reply.array(2);
    reply.bulk(Long.toString(now.getEpochSecond()));
    reply.bulk(Integer.toString(now.getNano() / 1000));
  }

  private void lolwut(Call call, RespWriter reply) {
    // Clients look for the words before the version.
    reply.verbatim(
        "txt",
        Slice.of("Rediscover, a Redis-compatible server. Redis ver. " + Version.REDIS + "\n"));
  }

  /// `SHUTDOWN [NOSAVE | SAVE] [NOW] [FORCE]`, or `SHUTDOWN ABORT`.
  private void shutdown(Call call, RespWriter reply) {
    if (call.count() == 2 && call.is(1, "ABORT")) {
      if (!end.abort()) {
        throw new RespError("ERR No shutdown in progress.");
      }
      reply.ok();
      return;
    }
    boolean[] said = new boolean[OPTIONS.size()];
    for (int i = 1; i < call.count(); i++) {
      int option = OPTIONS.indexOf(call.word(i).toString().toUpperCase(Locale.ROOT));
      if (option < 0) {
        throw RespError.syntax();
      }
      said[option] = true;
    }
    if (said[0] && said[1]) {
      throw RespError.syntax();
    }
    ShutdownMode mode = new ShutdownMode(said[0], said[1], said[2], said[3]);
    end.shutDown(Client.of(call.session()), call.words(), mode);
  }
}
