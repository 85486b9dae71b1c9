package dev.rediscover.net;

import dev.rediscover.command.ConnectionCommands;
import dev.rediscover.command.Session;
import dev.rediscover.consensus.Copy;
import dev.rediscover.consensus.Place;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.FileDirectory;
import dev.rediscover.persistence.RdbBase;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The given half of [NodeCopy]: its fields, its clock, and the reading and writing of RDB files.
/// The constructor of `NodeCopy` assigns `clock` and `node`.
///
/// Between entries, expired keys are hidden but not removed, because a read must not make this
/// replica differ from the others.
///
/// Thread: Ratis' and the clients', under the node's lock.
@NullMarked
@SuppressWarnings("NullAway.Init")
abstract class NodeCopyBase implements Copy {
  /// The session that all log entries share.
  final Session log = new ReplaySession();

  LongSupplier clock;
  SingleNode node;

  /// The timestamp of the entry that is being applied, or 0.
  long entryMillis;

  /// The position of the last applied entry.
  Place last = new Place(0, 0);

  /// The node for clients. They may only read.
  SingleNode node() {
    return node;
  }

  /// Whether a command comes from the log.
  boolean isLog(Session session) {
    return log.equals(session);
  }

  /// Runs a task with the clock set to `millis`. Only such a task removes expired keys.
  void runAtTimestamp(long millis, Runnable task) {
    node.inside(() -> {
      entryMillis = millis;
      node.follow(false);
      try {
        // The node reads its clock each time that it is entered.
        node.inside(task);
      } finally {
        node.follow(true);
        entryMillis = 0;
      }
    });
  }

  void executeInLogSession(byte[] resp, RespWriter reply) {
    var reader = new RespReader(RespLimits.DEFAULT);
    var words = new Words();
    reader.feed(resp, 0, resp.length);
    while (reader.next(words)) {
      node.execute(words, log, reply);
    }
  }

  void writeRdbFile(Path path) throws IOException {
    FileDirectory folder = FileDirectory.of(path.getParent());
    try (DataFile file = folder.create(path.getFileName().toString())) {
      long seconds = clock.getAsLong() / 1000;
      long bytes = node.databases().usedBytes();
      var outlet = new FileOutlet(file);
      new RdbSave(new RdbWriter(outlet), ValueFormat.NONE, RdbSave.Uses.NONE)
          .writeAll(
              new RdbInfo(ConnectionCommands.VERSION, seconds, bytes, false, null),
              node.databases());
      outlet.sendOn();
      file.sync();
    }
  }

  void readRdbFile(Path path) throws IOException {
    String name = path.getFileName().toString();
    try (DataFile file = FileDirectory.of(path.getParent()).open(name)) {
      new RdbBase(node.databases(), ValueFormat.NONE).load(name, file);
    }
  }
}
