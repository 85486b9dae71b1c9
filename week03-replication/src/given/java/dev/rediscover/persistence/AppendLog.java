package dev.rediscover.persistence;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import java.io.IOException;

/// The append log as the engine sees it: it gathers what changed, says what the disk is to do next,
/// and knows how far the disk has come. It never waits: it touches no file.
///
/// ```
///   entries   ......................................................
///                        ^ durable     ^ written            ^ appended
///             safe from a power cut | safe from kill -9 | in memory only
/// ```
///
/// The three are counted in bytes of entries since the log was opened. There is one [DiskWork] at a
/// time. While it is under way the next batch gathers by itself, so that a slow disk makes large
/// batches and one fsync serves all clients of a turn.
///
/// A write that fails is tried again; until it succeeds [#refusesWrites()]. A *sync* that fails can't
/// be made good by a second one (see [DataFile#sync()]): then the log [#needsRewrite()]. With
/// [FsyncPolicy#ALWAYS] either failure ends the node, [#mustStop()]: it has promised that what it
/// acknowledges is safe.
///
/// [AofBuffer] and [GroupCommitter] implement this. The class itself adds the schedule of checksum
/// lines, file switches and backpressure.
///
/// Thread: engine.
/// Invariant: `durable <= written <= appended`.
public final class AppendLog implements WriteLog {
  /// For how long entries may stay unsafe with [FsyncPolicy#EVERYSEC] before clients must wait.
  static final long UNSAFE_MILLIS_MAX = 2000;

  /// How long after a failure the disk is asked again.
  static final long RETRY_MILLIS = GroupCommitter.RETRY_DELAY_MILLIS;

  /// So long ago that a difference to it is large and does not overflow.
  static final long NEVER = Long.MIN_VALUE / 2;

  private static final long UNWRITTEN_BYTES_MAX = 64L << 20;
  private static final long SUM_BYTES = 64 << 10;
  private static final long SUM_MILLIS = 1000;

  private LogFile file;
  private LogFile next;
  private long switchAt;

  /// What was written while no fsync was overdue. Acknowledging more would let a power loss take
  /// more than [#UNSAFE_MILLIS_MAX] of writes.
  private long writtenInTime;

  private long takenMillis = NEVER;
  private long unsummed;
  private long unsummedSinceMillis = NEVER;

  final DiskWork work = new DiskWork();
  final AofBuffer buffer = new AofBuffer(work.bytes());
  final GroupCommitter committer;

  /// When the oldest entry that is not durable was appended, or [#NEVER].
  long unsafeSinceMillis = NEVER;

  /// A log that goes on at the end of a file.
  public AppendLog(LogFile file, FsyncPolicy policy) {
    committer = new GroupCommitter(buffer, policy);
    this.file = file;
  }

  /// Changes when it waits for the disk.
  public void policy(FsyncPolicy newPolicy) {
    committer.policy = newPolicy;
  }

  public FsyncPolicy policy() {
    return committer.policy;
  }

  /// Waits for the disk no more, or again: Redis' `no-appendfsync-on-rewrite`, while a snapshot is
  /// written.
  public void skipSyncs(boolean skip) {
    committer.fsyncSuspended = skip;
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public void append(int entryDatabase, Slice resp) {
    buffer.append(entryDatabase, resp);
  }

  /// Takes a comment, which whoever repeats the log passes over.
  ///
  /// @param line begins with `#` and ends with `\r\n`
  public void note(Slice line) {
    buffer.annotate(line);
  }

  /// Bytes of entries so far: what a reply has to wait for under [FsyncPolicy#ALWAYS].
  public long appended() {
    return buffer.appended;
  }

  /// How many of them are in the file: a process that is killed loses no more.
  public long written() {
    return buffer.written;
  }

  /// How many of them are safe when the power fails.
  public long durable() {
    return buffer.durable;
  }

  /// Up to where entries may be acknowledged: [#durable()] under [FsyncPolicy#ALWAYS], unless waiting
  /// for the disk is switched off; otherwise [#written()]. As in Redis, the other policies do not
  /// hold replies while the disk fails, which may last for hours: they reject further writes.
  public long acknowledged() {
    if (committer.failure != null && committer.policy != FsyncPolicy.ALWAYS) {
      return buffer.appended;
    }
    return Math.min(committer.acknowledged(), Math.max(writtenInTime, buffer.durable));
  }

  /// What the disk is to do now; null for nothing. Called at the end of each turn, and a few times a
  /// second when there is none.
  public DiskWork step(long nowMillis) {
    notice(nowMillis);
    noteWritten(nowMillis);
    boolean sum = isSumDue(nowMillis);
    Flush forChecksum = sum ? Flush.WRITE : Flush.NONE;
    Flush flush = committer.poll(nowMillis, isSwitching() ? Flush.WRITE_AND_FSYNC : forChecksum);
    return flush == Flush.NONE ? null : plan(nowMillis, sum, flush);
  }

  private DiskWork plan(long nowMillis, boolean sum, Flush flush) {
    takenMillis = nowMillis;
    work.plan(file, sum, flush == Flush.WRITE_AND_FSYNC, isSwitching());
    return work;
  }

  /// Whether the work that [#step(long)] gave has not been reported as done.
  public boolean isUnderWay() {
    return buffer.inFlight;
  }

  /// The last works before the process ends: all that is there, made safe, and its sum. Null when there
  /// is no more.
  public DiskWork finish(long nowMillis) {
    if (buffer.inFlight || mustStop()) {
      return null;
    }
    boolean sum = unsummed > 0 && buffer.durable == buffer.written;
    if (!sum && buffer.durable == buffer.appended && !isSwitching()) {
      return null;
    }
    return plan(nowMillis, sum, committer.start(nowMillis, true));
  }

  /// Whether a line with a sum is worth it: so many bytes have none yet, or for so long. All that is in
  /// the file must be safe.
  private boolean isSumDue(long nowMillis) {
    if (unsummed == 0 || buffer.durable != buffer.written || needsRewrite()) {
      return false;
    }
    return unsummed >= SUM_BYTES || nowMillis - unsummedSinceMillis >= SUM_MILLIS;
  }

  private void notice(long nowMillis) {
    if (buffer.durable == buffer.appended) {
      unsafeSinceMillis = NEVER;
    } else if (unsafeSinceMillis == NEVER) {
      unsafeSinceMillis = nowMillis;
    }
  }

  /// The disk has done the work that [#step(long)] gave, or has failed.
  public void done(long nowMillis) {
    long before = buffer.written;
    committer.finish(nowMillis, work.isWritten(), work.isSafe(), work.failure());
    countUnsummed(buffer.written - before);
    if (work.isSafe() && work.failure() == null) {
      unsafeSinceMillis = buffer.durable == buffer.appended ? NEVER : takenMillis;
    }
    noteWritten(nowMillis);
    if (work.isLast() && work.isWritten()) {
      goOnWith(next);
    }
  }

  private void countUnsummed(long more) {
    if (work.isSummed() && work.isWritten()) {
      unsummed = 0;
    }
    if (unsummed == 0) {
      unsummedSinceMillis = takenMillis;
    }
    unsummed += more;
  }

  /// Lets all entries from here on go to another file, which is empty. The old one is written to its
  /// end, made safe and closed before the new one gets its first byte.
  public void switchTo(LogFile newFile) {
    buffer.switchFile();
    next = newFile;
    switchAt = buffer.appended;
  }

  /// Whether entries before the last [#switchTo(LogFile)] are still to be written.
  public boolean isSwitching() {
    return next != null;
  }

  private void goOnWith(LogFile newFile) {
    file = newFile;
    next = null;
    buffer.fileEnd = Long.MAX_VALUE;
    unsummed = 0;
  }

  /// All entries before the last [#switchTo(LogFile)] are in a base that is safe.
  public void rewritten() {
    if (committer.failedFsyncOffset <= switchAt) {
      committer.failedFsyncOffset = -1;
    }
    buffer.durable = Math.max(buffer.durable, Math.min(switchAt, buffer.written));
  }

  /// Whether clients have to wait because the disk does not follow: their sockets must not be read
  /// for a while. Replies are not lost.
  public boolean isBehind(long nowMillis) {
    if (committer.failure != null) {
      return false;
    }
    return isFsyncOverdue(nowMillis) || buffer.appended - buffer.written > UNWRITTEN_BYTES_MAX;
  }

  private boolean isFsyncOverdue(long nowMillis) {
    return committer.policy == FsyncPolicy.EVERYSEC
        && !committer.fsyncSuspended
        && unsafeSinceMillis != NEVER
        && nowMillis - unsafeSinceMillis >= UNSAFE_MILLIS_MAX;
  }

  private void noteWritten(long nowMillis) {
    if (!isFsyncOverdue(nowMillis)) {
      writtenInTime = buffer.written;
    }
  }

  /// Why the log can't be written at the moment, or null: then clients' writes are refused.
  public IOException failure() {
    return committer.failure;
  }

  /// Whether clients' writes are to be refused: what they change might never be in the log.
  public boolean refusesWrites() {
    return committer.rejectsWrites();
  }

  /// Whether only a rewrite makes the log whole: what was written before a sync that failed may be gone.
  public boolean needsRewrite() {
    return committer.failedFsyncOffset >= 0;
  }

  /// Whether the node must end: it has promised what the disk did not keep.
  public boolean mustStop() {
    return committer.mustStop();
  }

  /// The file that is written to.
  public LogFile file() {
    return file;
  }
}
