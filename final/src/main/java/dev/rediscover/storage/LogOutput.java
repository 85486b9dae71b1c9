package dev.rediscover.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.AppendLog;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.LogFile;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The way of each change to the disk, while the node keeps an append only file: what is written, what may be
/// acknowledged, and what follows if the disk is slow or fails.
///
/// Thread: engine.
/// Invariant: [#appended()] never goes back, whichever writers come and go.
public final class LogOutput implements Durability, WriteLog {
  private static final int SMALL_BUFFER_BYTES = 1 << 20;

  private final Engine engine;
  private final EngineLoop loop;
  private final LongSupplier uptimeMillis;
  private final BooleanSupplier isBusy;
  private final LogHealth health = new LogHealth();

  private LogSettings settings;
  private Listener listener;

  /// Null while nothing is logged.
  private LogWriter writer;

  /// Whether the writer is to end with the turn. The command that wants it may stand in a transaction,
  /// whose end belongs into the log.
  private boolean isEnding;

  private boolean isClosed;

  /// What was appended by writers that have ended.
  private long appendedBefore;

  private long stampedSecond;

  /// What hears of the disk.
  public interface Listener {
    /// Clients have to wait with their writes, or no longer: the disk does not follow.
    void isBehind(boolean yes);

    /// The disk did not keep what was promised: the node must end, and acknowledge nothing more.
    void broken(String why);

    /// The disk has taken more.
    ///
    /// @param writeNanos how long it took to write
    /// @param syncNanos how long it took until that was safe; 0 if that is for later
    /// @param isAwaited whether clients wait for the fsync
    void worked(long writeNanos, long syncNanos, boolean isAwaited);
  }

  /// @param uptimeMillis a clock that never goes back
  /// @param isBusy whether a snapshot is written meanwhile
  LogOutput(Engine engine, EngineLoop loop, LongSupplier uptimeMillis, BooleanSupplier isBusy) {
    this.engine = engine;
    this.loop = loop;
    this.uptimeMillis = uptimeMillis;
    this.isBusy = isBusy;
  }

  /// Says who hears of it. This comes first.
  public void tell(Listener newListener) {
    listener = newListener;
  }

  void settings(LogSettings now) {
    settings = now;
    followPolicy();
  }

  /// While writes are refused the policy stays: under `always` a failure breaks a promise, and what is still
  /// on its way was never promised. So the node goes on when the disk does, and promises from there on.
  private void followPolicy() {
    if (writer != null && !writer.log().refusesWrites()) {
      writer.log().policy(settings.policy());
    }
  }

  /// Goes on at the end of a file. The writer before this one may still wait for the end of its turn.
  void begin(LogFile file) {
    if (isEnding) {
      end();
    }
    AppendLog log = new AppendLog(file, settings.policy());
    writer = new LogWriter(log, loop, uptimeMillis, this::workDone);
  }

  /// Ends with this turn.
  void endWithTurn() {
    isEnding = true;
  }

  /// Ends: what was logged is written, and safe.
  void end() {
    isEnding = false;
    if (writer == null) {
      return;
    }
    writer.close();
    if (!stopIfBroken()) {
      appendedBefore += writer.log().appended();
      writer = null;
      look();
    }
  }

  /// Returns the memory to set aside for unwritten entries. Their buffer doubles when it is full,
  /// so it can briefly take three times their size.
  public long bufferedBytes() {
    return 3 * unwritten();
  }

  /// The log that is written, or null.
  AppendLog log() {
    return writer == null ? null : writer.log();
  }

  @Override
  public boolean isOn() {
    return writer != null;
  }

  @Override
  public void append(int database, Slice resp) {
    if (settings.stampsTime()) {
      stamp(engine.nowMillis() / 1000);
    }
    writer.append(database, resp);
  }

  /// Limits the buffer for a writer that can be neither refused nor paused: if an entry of this
  /// size would make it too large, the earlier entries are written first if the disk works.
  public void makeRoom(long entryBytes) {
    long unwritten = unwritten();
    if (unwritten > SMALL_BUFFER_BYTES
        && unwritten + entryBytes > engine.budget().ceiling().diskQueueBytesMax()
        && !isClosed
        && !writer.log().refusesWrites()) {
      writer.drain();
    }
  }

  private void stamp(long second) {
    if (second != stampedSecond) {
      stampedSecond = second;
      writer.log().note(Slice.of(timeNote(second)));
    }
  }

  /// The comment that says when the entries behind it were written.
  static String timeNote(long second) {
    return "#TS:" + second + "\r\n";
  }

  /// All who had sent something have been served: what they have changed goes to the disk.
  public void endTurn() {
    if (isClosed) {
      return;
    }
    if (isEnding) {
      end();
    }
    if (writer != null) {
      writer.log().skipSyncs(settings.skipsSyncs() && isBusy.getAsBoolean());
      writer.step();
      look();
      // Writes that were paused may just have run.
      flush();
    }
  }

  private void workDone() {
    if (!stopIfBroken()) {
      followPolicy();
      listener.worked(writer.writeNanos(), writer.syncNanos(), !isBrief());
      look();
    }
  }

  private boolean stopIfBroken() {
    if (!writer.log().mustStop()) {
      return false;
    }
    listener.broken(
        "Can't recover from AOF write error when the AOF fsync policy is 'always': "
            + LogHealth.reason(writer));
    return true;
  }

  private void look() {
    if (health.look(writer, engine.budget().ceiling())) {
      listener.isBehind(health.isBehind());
    }
  }

  /// Why writes are refused, in the system's words, or null.
  public String refusal() {
    return health.refusal();
  }

  /// Who only reads does not wait, and so may see what is not safe yet.
  @Override
  public boolean coversReads() {
    return false;
  }

  /// Whether what is told of a change has to wait until [#acknowledged()] covers it.
  @Override
  public boolean isAwaited() {
    return writer != null;
  }

  @Override
  public boolean isBrief() {
    return writer != null && writer.log().policy() != FsyncPolicy.ALWAYS;
  }

  @Override
  public void flush() {
    if (isBrief() && !isClosed && unwritten() > 0) {
      writer.step();
    }
  }

  /// Bytes of changes so far.
  @Override
  public long appended() {
    return appendedBefore + (writer == null ? 0 : writer.log().appended());
  }

  /// How many of them may be acknowledged.
  @Override
  public long acknowledged() {
    return appendedBefore + (writer == null ? 0 : writer.log().acknowledged());
  }

  /// How many of them are in memory only.
  long unwritten() {
    return writer == null ? 0 : writer.log().appended() - writer.log().written();
  }

  /// Whether the disk is at work.
  boolean isUnderWay() {
    return writer != null && writer.isUnderWay();
  }

  /// How often clients had to wait because the disk did not follow.
  long delays() {
    return health.delays();
  }

  /// Sets back to 0 what INFO counts.
  void resetStatistics() {
    health.reset();
  }

  /// Writes all that there is, and waits until it is safe.
  void settle() {
    if (writer != null) {
      writer.settle();
      workDone();
    }
  }

  /// The node ends. What is changed from here on is written nowhere, and never acknowledged.
  void close() {
    isClosed = true;
    if (writer != null) {
      writer.close();
    }
  }

  /// Lets each work of the disk take longer, as if it were slow: for tests.
  public void delayMicros(long micros) {
    if (writer != null) {
      writer.delayMicros(micros);
    }
  }
}
