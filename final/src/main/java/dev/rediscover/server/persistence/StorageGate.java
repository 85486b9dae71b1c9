package dev.rediscover.server.persistence;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.gate.FeatureGate;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.storage.Loading;
import dev.rediscover.storage.LogOutput;
import dev.rediscover.storage.RdbSaver;

/// Refuses what can't be done while the data are loaded, and writes while they can't be saved.
///
/// Thread: engine.
public record StorageGate(Loading loading, RdbSaver snapshots, LogOutput log, Config config)
    implements FeatureGate.Checks {
  /// What those hear who have to wait for the data.
  public static final String LOADING = "LOADING Redis is loading the dataset in memory";

  static final String CANNOT_SAVE =
      "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk."
          + " Commands that may modify the data set are disabled, because this instance is configured"
          + " to report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error"
          + " option). Please check the Redis logs for details about the RDB error.";

  static final String CANNOT_LOG = "MISCONF Errors writing to the AOF file: ";

  @Override
  public boolean pass(Call call, RespWriter reply) {
    checkLoaded(call);
    if ((snapshots.history().lastFailed() || log.refusal() != null) && isWrite(call)) {
      refuseIfUnsafe();
    }
    return true;
  }

  void checkLoaded(Call call) {
    if (loading.isOn() && !call.command().is(CommandFlag.LOADING)) {
      throw new RespError(loading.error() == null ? LOADING : loading.error());
    }
  }

  /// Refuses a command of a script that would change something which can't be saved.
  @Override
  public void checkWriteOfScript() {
    refuseIfUnsafe();
  }

  /// PING is refused with them, so that whoever watches the server hears of it.
  private static boolean isWrite(Call call) {
    return call.command().is(CommandFlag.WRITE)
        || CommandTraits.has(call, Trait.REPORTS_DISK_ERRORS)
        || CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)
            && Client.of(call.session()).writesInTransaction();
  }

  private void refuseIfUnsafe() {
    if (snapshots.history().lastFailed() && refusesWrites()) {
      throw new RespError(CANNOT_SAVE);
    }
    if (log.refusal() != null) {
      throw new RespError(CANNOT_LOG + log.refusal());
    }
  }

  private boolean refusesWrites() {
    return config.snapshots.stopWritesOnBgsaveError.get()
        && !config.snapshots.save.get().points().isEmpty();
  }
}
