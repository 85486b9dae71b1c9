package dev.rediscover.net;

import dev.rediscover.persistence.AppendLog;
import dev.rediscover.persistence.CommandBase;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.LogFolder;
import dev.rediscover.persistence.LogRewrite;
import dev.rediscover.persistence.RdbBase;
import dev.rediscover.resp.RespError;
import java.io.IOException;
import java.io.UncheckedIOException;

/// BGREWRITEAOF: takes a [LogRewrite] through its steps, those of the disk in a thread of their own
/// (exercise 3.3). The new base is a snapshot that is written while clients go on (3.4 and 3.5), or all
/// keys as commands, written while they wait.
///
/// Thread: engine, but for what is marked as the disk's.
final class LogRewriter {
  private static final long PAUSE_MILLIS = 1;

  private final SingleNode node;
  private final NodeSnapshots snapshots;
  private final LogFolder folder;
  private final AppendLog log;
  private final String format;
  private Thread thread;
  private boolean running;
  private volatile boolean closing;

  /// @param format of the base: [RdbBase#FORMAT] or [CommandBase#FORMAT]
  LogRewriter(
      SingleNode node, NodeSnapshots snapshots, LogFolder folder, AppendLog log, String format) {
    this.node = node;
    this.snapshots = snapshots;
    this.folder = folder;
    this.log = log;
    this.format = format;
  }

  /// Begins.
  void start() {
    if (running) {
      throw new RespError("ERR Background append only file rewriting already in progress");
    }
    running = true;
    LogRewrite rewrite = new LogRewrite(folder, log, format);
    thread = Terminal.inBackground("log-rewrite", () -> run(rewrite));
  }

  /// Thread: disk.
  private void run(LogRewrite rewrite) {
    try {
      rewrite.open();
      writeBase(rewrite);
      while (!node.ask(() -> rewrite.mayPublish())) {
        if (closing && node.ask(log::refusesWrites)) {
          throw new IOException("the server is shutting down");
        }
        Thread.sleep(PAUSE_MILLIS);
      }
      rewrite.publish();
      node.inside(() -> rewrite.published());
      rewrite.deleteHistory();
    } catch (IOException | UncheckedIOException e) {
      System.err.println("AOF rewrite failed: " + e.getMessage());
      rewrite.abandon();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      node.inside(() -> running = false);
    }
  }

  private void writeBase(LogRewrite rewrite) throws IOException, InterruptedException {
    if (format.equals(CommandBase.FORMAT)) {
      node.inside(() -> writeCommands(rewrite.begin()));
      return;
    }
    while (!node.ask(() -> beginSnapshot(rewrite))) {
      Thread.sleep(PAUSE_MILLIS);
    }
    System.out.println("AOF rewrite finished: " + snapshots.finish());
  }

  /// @return whether it could begin: not while a replica gets one
  private boolean beginSnapshot(LogRewrite rewrite) {
    if (snapshots.isRunning()) {
      return false;
    }
    snapshots.begin(new FileOutlet(rewrite.begin()), true, null);
    return true;
  }

  private void writeCommands(DataFile base) {
    try {
      CommandBase.write(node.databases(), base);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Waits until the one that is under way has ended.
  ///
  /// Thread: any, outside of the node.
  void close() {
    closing = true;
    Thread last = node.ask(() -> thread);
    try {
      if (last != null) {
        last.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
