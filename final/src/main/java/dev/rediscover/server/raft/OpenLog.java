package dev.rediscover.server.raft;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.RedisEngine;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.rpc.LoopbackRule;
import dev.rediscover.server.raft.rpc.RaftSecret;
import dev.rediscover.server.raft.rpc.RaftTls;
import dev.rediscover.server.raft.rpc.RaftTransport;
import dev.rediscover.server.raft.storage.RaftFolder;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.storage.EngineLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This server's part in the agreed log, while it's open. Opening and closing take a while and need the engine meanwhile,
/// so a thread of their own waits for them.
///
/// Thread: engine.
final class OpenLog {
  private static final Logger LOG = LoggerFactory.getLogger(OpenLog.class);

  private final Config config;
  private final Encryption encryption;
  private final EngineLoop loop;
  private final int shard;
  private final LoopbackRule loopback;

  /// Null outside Raft mode, where Ratis need not be on the class path.
  private final Cuts cuts;

  private final Queue<Thread> workers = new ConcurrentLinkedQueue<>();
  private AgreedLogs logs;
  private AgreedLog log;
  private RaftTransport openTransport;
  private OwnAddressWatch ownAddress;
  private boolean hasWarned;

  OpenLog(Config config, Encryption encryption, EngineLoop loop, int shard) {
    this.config = config;
    this.encryption = encryption;
    this.loop = loop;
    this.shard = shard;
    this.loopback = new LoopbackRule(config);
    this.cuts = config.raft.raftMembers.get().isEmpty() ? null : new Cuts();
  }

  /// The log, or null while it isn't open.
  AgreedLog log() {
    return log;
  }

  /// The transport of the open log.
  RaftTransport transport() {
    return openTransport;
  }

  /// Hears all members but these.
  void cut(List<Member> members) {
    if (cuts != null) {
      cuts.set(members);
    }
  }

  /// Whether the Raft port listens on an address that this member's name no longer has.
  boolean hasMoved() {
    return log != null && ownAddress.hasMoved();
  }

  /// @param customizer the caller's own changes to Ratis' configuration and state machine
  /// @param opened hears of the last entry that it has
  /// @param failed hears why it can't be opened
  /// @param conflict receives instructions if this member's data contradicts the leader's log
  void open(
      Member self,
      RedisEngine engine,
      AgreedLogs.Customizer customizer,
      Consumer<Long> opened,
      Consumer<String> failed,
      Consumer<String> conflict) {
    Path folder = config.general.dir.get().resolve("raft");
    var settings =
        new LogSettings(
            config.raft.raftEntriesKept.get(),
            config.raft.raftReadLease.get(),
            config.raft.raftElectionTimeout.get().intValue());
    List<Member> members = config.raft.raftJoin.get() ? List.of() : config.raft.raftMembers.get();
    var secret =
        new RaftSecret(config.raftAuth.raftSecret.get(), config.raftAuth.raftSecretRequired.get());
    boolean warns = !hasWarned;
    hasWarned = true;
    var address = new OwnAddressWatch();
    ownAddress = address;
    AgreedLogs.Customizer tls =
        config.tls.tlsCluster.get()
            ? new RaftTls(encryption.keys(), encryption.trusted(), encryption.policy())
            : new AgreedLogs.Customizer() {};
    inBackground(() -> {
      RaftFolder locked = null;
      AgreedLogs started = null;
      try {
        if (warns) {
          RaftAddresses.warnings(self, config).forEach(LOG::warn);
        }
        locked = RaftFolder.lock(folder);
        InetAddress listening = RaftAddresses.checkRaftPort(self, loopback);
        locked.recover(members.size());
        SlowLookups.resolveLocalHostForRatis();
        var transport = new RaftTransport(settings, secret, loopback, locked, cuts);
        AgreedLogs all =
            AgreedLogs.open(
                self,
                folder,
                settings,
                cuts,
                _ -> engine,
                List.of(tls, transport, address, customizer));
        started = all;
        address.start(self.host(), listening);
        AgreedLog joined = all.join(0, members);
        long last = joined.last();
        transport.joined(joined.division());
        transport.acceptCalls();
        if (joined.members().equals(List.of(self))) {
          // The only member has no leader to catch up with.
          locked.caughtUp();
        }
        if (warns) {
          RaftAddresses.membershipWarning(self, joined.members()).ifPresent(LOG::warn);
        }
        transport.electIfNew(joined.division(), shard);
        loop.execute(() -> {
          logs = all;
          log = joined;
          openTransport = transport;
          opened.accept(last);
          var _ = all.conflict().thenAcceptAsync(conflict, loop::execute);
        });
      } catch (IOException | RuntimeException | OutOfMemoryError cannot) {
        close(started);
        if (locked != null) {
          locked.close();
        }
        loop.execute(() -> failed.accept(reason(cannot)));
      }
    });
  }

  /// Ratis wraps the useful message in several exceptions.
  private static String reason(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean needsType = failure instanceof FileSystemException || failure instanceof Error;
    String own = needsType ? failure.toString() : failure.getMessage();
    if (cause == null) {
      return own == null ? failure.toString() : own;
    }
    boolean onlyWraps = own == null || own.equals(cause.toString());
    return onlyWraps ? reason(cause) : own + ": " + reason(cause);
  }

  /// @param closed runs when it is
  void close(Runnable closed) {
    AgreedLogs old = logs;
    logs = null;
    log = null;
    inBackground(() -> {
      close(old);
      loop.execute(closed);
    });
  }

  /// The same, and waits for it.
  ///
  /// Thread: any but the engine's.
  static void close(AgreedLogs logs) {
    try {
      if (logs != null) {
        logs.close();
      }
    } catch (IOException closed) {
      LOG.debug("Error closing the Raft log", closed);
    }
  }

  /// Gives it to somebody who closes it.
  AgreedLogs take() {
    return logs;
  }

  private void inBackground(Runnable work) {
    workers.removeIf(worker -> !worker.isAlive());
    workers.add(Thread.ofPlatform().daemon().name("raft").start(work));
  }

  /// Waits until the log is no longer being opened or closed, and the engine has handled the result.
  ///
  /// Thread: any but the engine's, which must be running.
  void awaitIdle() {
    do {
      for (Thread worker = workers.poll(); worker != null; worker = workers.poll()) {
        try {
          worker.join();
        } catch (InterruptedException _) {
          Thread.currentThread().interrupt();
          return;
        }
      }
      CompletableFuture.runAsync(() -> {}, loop::execute).join();
    } while (!workers.isEmpty());
  }
}
