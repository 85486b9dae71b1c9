package dev.rediscover.server.persistence;

import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.LeadingNumber;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.Reload;
import dev.rediscover.storage.SnapshotSettings;
import java.io.IOException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// DEBUG RELOAD, LOADAOF and AOF-FLUSH-SLEEP: is in the files what the node holds?
///
/// Thread: engine.
///
/// @param snapshot where the node's snapshot is now
public record DebugStorage(Reload reload, AppendOnlyFile log, Supplier<SnapshotSettings> snapshot) {
  private static final Logger LOG = LoggerFactory.getLogger(DebugStorage.class);

  public void reload(Call call, RespWriter reply) {
    boolean save = true;
    boolean flush = true;
    for (int i = 2; i < call.count(); i++) {
      if (!call.is(i, "MERGE") && !call.is(i, "NOFLUSH") && !call.is(i, "NOSAVE")) {
        throw new RespError(
            "ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
      }
      save &= !call.is(i, "NOSAVE");
      flush &= !call.is(i, "NOFLUSH");
    }
    try {
      reload.snapshot(snapshot.get(), save, flush);
      reply.ok();
    } catch (IOException failed) {
      LOG.warn("DEBUG RELOAD: {}", failed.getMessage());
      throw new RespError("ERR Error trying to load the RDB dump, check server logs.");
    }
  }

  public void loadLog(RespWriter reply) {
    try {
      reload.log();
      LOG.warn("Append Only File loaded by DEBUG LOADAOF");
      reply.ok();
    } catch (IOException failed) {
      LOG.warn("DEBUG LOADAOF: {}", failed.getMessage());
      throw new RespError("ERR Error trying to load the append only file: " + failed.getMessage());
    }
  }

  public void flushSleep(Call call, RespWriter reply) {
    log.output().delayMicros(LeadingNumber.integer(call.word(2)));
    reply.ok();
  }
}
