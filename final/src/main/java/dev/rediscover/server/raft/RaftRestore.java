package dev.rediscover.server.raft;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.command.Outcome;
import dev.rediscover.persistence.RdbLoad;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.storage.Disk;
import dev.rediscover.storage.RdbDryRun;
import dev.rediscover.storage.SnapshotLoad;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// RAFT RESTORE: replaces the group's data with the contents of an RDB file on the leader.
///
/// The file is read twice, a few keys at a time. The first pass only validates it, so a damaged
/// file changes nothing. The second pass executes a RESTORE for each key, and these go through the
/// Raft log like any other write, so only the leader needs the file. [Completeness] keeps clients
/// away from the partial data on every member.
///
/// Thread: engine.
@NullMarked
final class RaftRestore {
  /// How much data is read before the engine serves clients and waits for the commit.
  private static final long STEP_BYTES = 2 << 20;

  private static final int STEP_KEYS = 5_000;

  private final NodeContext context;
  private final CollectionFormats formats;
  private final RaftSession session;
  private final Completeness completeness;
  private final @Nullable Object leadership;
  private final String fileName;
  private final Predicate<Slice> ownsKey;
  private final Databases staged;
  private final DumpPayload payloads;
  private final ReplaySession client = new ReplaySession();
  private final RespWriter reply = new RespWriter();
  private final CompletableFuture<Long> result = new CompletableFuture<>();

  private @Nullable SnapshotLoad file;
  private boolean isValidated;
  private long restoredKeys;

  /// The memory that the file's keys take, as measured by the first pass.
  private long fileBytes;

  /// @param fileName of a file in `dir`
  /// @param ownsKey selects the keys of this group's slots
  RaftRestore(
      NodeContext context,
      CollectionFormats formats,
      RaftSession session,
      Completeness completeness,
      String fileName,
      Predicate<Slice> ownsKey) {
    this.context = context;
    this.formats = formats;
    this.session = session;
    this.completeness = completeness;
    this.leadership = session.leadership();
    this.fileName = fileName;
    this.ownsKey = ownsKey;
    this.payloads = new DumpPayload(formats);
    this.staged = new Databases(context.engine().databases().count(), _ -> RdbDryRun.newKeyspace());
  }

  /// @return completes with the number of keys once all of them are committed
  CompletableFuture<Long> start() {
    result.whenComplete((_, _) -> closeFile());
    context.loop().nextTurn(this::step);
    return result;
  }

  private void step() {
    try {
      if (!Objects.equals(session.leadership(), leadership)) {
        throw new IOException("this member is no longer the leader");
      }
      long emptyBytes = staged.usedBytes();
      boolean hasMore = readSome();
      if (isValidated) {
        restoreStaged(hasMore);
      } else {
        fileBytes += staged.usedBytes() - emptyBytes;
        if (!hasMore) {
          requireMemory();
          replaceLibrariesAndFlush();
        }
        context.loop().nextTurn(this::step);
      }
      staged.flush();
    } catch (IOException | RuntimeException failure) {
      fail(failure);
    }
  }

  private boolean readSome() throws IOException {
    if (file == null) {
      file =
          new SnapshotLoad(
              fileName,
              Disk.REAL.folder(context.config().general.dir.get()).open(fileName),
              staged,
              formats,
              RdbLoad.KEEP_ALL);
    }
    long limit = staged.usedBytes() + STEP_BYTES;
    for (int keys = 0; keys < STEP_KEYS && staged.usedBytes() < limit; keys++) {
      if (!file.step(1)) {
        closeFile();
        return false;
      }
    }
    return true;
  }

  private void closeFile() {
    if (file != null) {
      file.close();
      file = null;
    }
  }

  /// Checked before the old data is deleted. A file for several groups is counted in full.
  private void requireMemory() throws IOException {
    long limit = context.engine().budget().ceiling().bytes();
    if (fileBytes > limit) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%s needs %d bytes of memory, but the ceiling is %d",
              fileName,
              fileBytes,
              limit));
    }
  }

  /// FUNCTION RESTORE comes first because it changes nothing if a library does not compile.
  private void replaceLibrariesAndFlush() throws IOException {
    Slice libraries = Slice.of(DumpPayload.ofLibraries(staged.libraries()));
    execute(Words.of(Slice.of("FUNCTION"), Slice.of("RESTORE"), libraries, Slice.of("FLUSH")));
    isValidated = true;
    completeness.mark(session, false);
    // FLUSHALL would also overwrite the RDB file, which may be the one being restored.
    for (int i = 0; i < staged.count(); i++) {
      client.select(i);
      execute(Words.of("FLUSHDB"));
    }
  }

  private void restoreStaged(boolean hasMore) throws IOException {
    for (int i = 0; i < staged.count(); i++) {
      client.select(i);
      Keyspace keyspace = staged.get(i);
      IntStream.Builder handles = IntStream.builder();
      keyspace.forEach(handles);
      for (int handle : handles.build().toArray()) {
        restoreKey(keyspace, handle);
      }
    }
    if (!hasMore) {
      completeness.mark(session, true);
    }
    session
        .position()
        .whenComplete((_, failure) -> {
          if (failure != null) {
            fail(new IOException("this member is no longer the leader", failure));
          } else if (hasMore) {
            context.loop().nextTurn(this::step);
          } else {
            result.complete(restoredKeys);
          }
        });
  }

  private void restoreKey(Keyspace keyspace, int handle) throws IOException {
    Slice key = keyspace.key(handle, new Slice());
    long deadline = keyspace.expiry().deadlineMillis(handle);
    boolean expires = deadline != Expiry.NO_DEADLINE;
    if (!ownsKey.test(key) || (expires && deadline < context.engine().currentMillis())) {
      return;
    }
    execute(
        Words.of(
            Slice.of("RESTORE"),
            key,
            Slice.of(Long.toString(expires ? deadline : 0)),
            Slice.of(payloads.of(keyspace, handle, false)),
            Slice.of("REPLACE"),
            Slice.of("ABSTTL")));
    restoredKeys++;
  }

  private void execute(Words command) throws IOException {
    reply.clear();
    context.engine().beginBatch();
    Outcome outcome = context.engine().executeInside(command, client, reply, List.of());
    if (outcome == Outcome.FAILED || outcome == Outcome.REJECTED) {
      throw new IOException(Slice.of(reply.array(), 1, reply.size() - 1).toString().strip());
    }
  }

  private void fail(Exception why) {
    String effect =
        isValidated ? "The data is incomplete: run it again with REPLACE" : "Nothing was changed";
    result.completeExceptionally(new IOException(why.getMessage() + ". " + effect, why));
  }
}
