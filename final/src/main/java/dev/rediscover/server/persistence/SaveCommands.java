package dev.rediscover.server.persistence;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_ASYNC_LOADING;
import static dev.rediscover.command.CommandFlag.NO_MULTI;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.command.AclCategory;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.RdbSaver;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// SAVE, BGSAVE, LASTSAVE, BGREWRITEAOF: files that are written when somebody asks for them.
///
/// Thread: engine.
record SaveCommands(RdbSaver snapshots, AppendOnlyFile log) {
  private static final Logger LOG = LoggerFactory.getLogger(SaveCommands.class);

  void addTo(CommandTable table) {
    CommandRows rows = new CommandRows(table, CommandGroup.SERVER);
    rows.add("SAVE", 1, NONE, this::save, ADMIN, NOSCRIPT, NO_ASYNC_LOADING, NO_MULTI)
        .doc("1.0.0", "O(N) for N keys", "Writes an RDB snapshot, blocking all clients.")
        .traits(Trait.SURVIVES_OUT_OF_MEMORY, Trait.ADMINISTERS_SERVER);
    rows.add("BGSAVE", -1, NONE, this::background, ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
        .doc("1.0.0", "O(1)", "Writes an RDB snapshot in the background.")
        .traits(Trait.ADMINISTERS_SERVER)
        .syntax("[SCHEDULE @3.2.2]")
        .changed("3.2.2", "Accepts `SCHEDULE`.");
    rows.add("BGREWRITEAOF", 1, NONE, this::rewrite, ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
        .doc("1.0.0", "O(1)", "Rewrites the AOF in the background.");
    rows.add("LASTSAVE", 1, NONE, this::last, LOADING, STALE, FAST)
        .doc("1.0.0", "O(1)", "Returns the Unix time of the last successful save.")
        .tips("nondeterministic_output")
        .also(AclCategory.ADMIN, AclCategory.DANGEROUS);
  }

  private void save(Call call, RespWriter reply) {
    refuseWhileSaving();
    try {
      snapshots.save();
      reply.ok();
    } catch (IOException failed) {
      LOG.warn("SAVE: {}", failed.getMessage());
      throw new RespError("ERR");
    }
  }

  private void background(Call call, RespWriter reply) {
    boolean schedules = call.count() > 1;
    if (call.count() > 2 || schedules && !call.word(1).equalsIgnoreCase("SCHEDULE")) {
      throw RespError.syntax();
    }
    refuseWhileSaving();
    if (call.isNested() || log.isRewriting() && schedules) {
      snapshots.history().schedule();
      reply.simple("Background saving scheduled");
      return;
    }
    if (log.isRewriting()) {
      throw new RespError(
          "ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE in"
              + " order to schedule a BGSAVE whenever possible.");
    }
    try {
      snapshots.saveInBackground();
      reply.simple("Background saving started");
    } catch (IOException failed) {
      LOG.warn("BGSAVE: {}", failed.getMessage());
      throw new RespError("ERR");
    }
  }

  private void refuseWhileSaving() {
    if (snapshots.lock().isHeld() && !log.isRewriting()) {
      throw new RespError("ERR Background save already in progress");
    }
  }

  private void rewrite(Call call, RespWriter reply) {
    if (log.isRewriting()) {
      throw new RespError("ERR Background append only file rewriting already in progress");
    }
    boolean begun = log.rewrite(!call.isNested());
    reply.simple("Background append only file rewriting " + (begun ? "started" : "scheduled"));
  }

  private void last(Call call, RespWriter reply) {
    reply.integer(snapshots.history().lastSaveMillis() / 1000);
  }
}
