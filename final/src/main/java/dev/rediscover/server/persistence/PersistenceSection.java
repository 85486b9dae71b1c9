package dev.rediscover.server.persistence;

import dev.rediscover.engine.SnapshotCosts;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.replication.Following;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.Loading;
import dev.rediscover.storage.LogFigures;
import dev.rediscover.storage.RdbSaver;
import dev.rediscover.storage.SaveHistory;

/// INFO persistence: what is saved, and how it went.
///
/// Thread: engine.
///
/// @param costs of the snapshot that is under way
record PersistenceSection(
    Loading loading, RdbSaver snapshots, AppendOnlyFile log, SnapshotCosts costs, Replication node)
    implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    LogFigures figures = log.figures();
    SaveHistory saved = snapshots.history();
    long keys = snapshots.currentKeys() + figures.rewrittenKeys();
    long keysInAll = snapshots.currentKeysTotal() + figures.rewrittenKeysInAll();
    String error = loading.error();
    lines
        .line(
            "loading",
            flag(error == null && loading.isOn() || node.follows() && node.followed().loads()))
        .line("async_loading", flag(node.follows() && node.followed().loadsBesides()))
        .line("current_cow_peak", snapshots.lock().isHeld() ? costs.bytesMax() : 0)
        .line("current_cow_size", costs.bytes())
        .line("current_cow_size_age", 0)
        .real("current_fork_perc", 100.0 * keys / Math.max(1, keysInAll))
        .line("current_save_keys_processed", keys)
        .line("current_save_keys_total", keysInAll)
        .line("rdb_changes_since_last_save", saved.changes())
        .line("rdb_bgsave_in_progress", flag(snapshots.lock().isHeld() && !log.isRewriting()))
        .line("rdb_last_save_time", saved.lastSaveMillis() / 1000)
        .line("rdb_last_bgsave_status", status(saved.lastFailed()))
        .line("rdb_last_bgsave_time_sec", saved.lastSeconds())
        .line("rdb_current_bgsave_time_sec", snapshots.currentSeconds())
        .line("rdb_saves", saved.count())
        .line("rdb_last_cow_size", saved.lastBytes())
        .line("rdb_last_load_keys_expired", loading.expiredKeys())
        .line("rdb_last_load_keys_loaded", loading.loadedKeys());
    writeLog(lines, figures);
    lines.lines(0, "module_fork_in_progress", "module_fork_last_cow_size");
    if (figures.isKept()) {
      writeSizes(lines, figures);
    }
    if (error != null) {
      lines.line("loading_error", error.substring(error.indexOf(' ') + 1));
    } else if (loading.isOn()) {
      writeLoading(lines);
    } else if (node.follows() && (node.followed().loads() || node.followed().loadsBesides())) {
      writeLoading(node.followed(), lines);
    }
  }

  private static void writeLoading(Following primary, InfoLines lines) {
    long all = Math.max(0, primary.receivedBytes());
    lines
        .line("loading_total_bytes", all)
        .line("loading_loaded_bytes", primary.loadedBytes())
        .real("loading_loaded_perc", 100.0 * primary.loadedBytes() / Math.max(1, all));
  }

  private static void writeLog(InfoLines lines, LogFigures figures) {
    lines
        .line("aof_enabled", flag(figures.isKept()))
        .line("aof_rewrite_in_progress", flag(figures.isRewriting()))
        .line("aof_rewrite_scheduled", flag(figures.isScheduled()))
        .line("aof_last_rewrite_time_sec", figures.lastRewriteSeconds())
        .line("aof_current_rewrite_time_sec", figures.rewriteSeconds())
        .line("aof_last_bgrewrite_status", status(figures.rewriteFailed()))
        .line("aof_rewrites", figures.rewrites())
        .line("aof_rewrites_consecutive_failures", figures.failures())
        .line("aof_last_write_status", status(figures.refusesWrites()))
        .line("aof_last_cow_size", figures.lastRewriteBytes());
  }

  private static void writeSizes(InfoLines lines, LogFigures figures) {
    lines
        .line("aof_current_size", figures.bytes())
        .line("aof_base_size", figures.rewrittenBytes())
        .line("aof_pending_rewrite", flag(figures.isScheduled()))
        .line("aof_buffer_length", figures.bufferedBytes())
        .line("aof_pending_bio_fsync", flag(figures.isSyncing()))
        .line("aof_delayed_fsync", figures.delays());
  }

  private void writeLoading(InfoLines lines) {
    long loaded = loading.loadedBytes();
    lines
        .line("loading_start_time", loading.startSeconds())
        .line("loading_total_bytes", loading.totalBytes())
        .line("loading_rdb_used_mem", loading.usedBytes())
        .line("loading_loaded_bytes", loaded)
        .real("loading_loaded_perc", 100.0 * loaded / Math.max(1, loading.totalBytes()))
        .line("loading_eta_seconds", loading.etaSeconds());
  }

  private static int flag(boolean yes) {
    return yes ? 1 : 0;
  }

  private static String status(boolean failed) {
    return failed ? "err" : "ok";
  }
}
