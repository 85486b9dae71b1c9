package dev.rediscover.storage;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rewrites of the append log: whether one may begin, the one that is under way, and how they went.
///
/// Each one that fails leaves an increment more. So after three failures in a row the next one waits for a
/// minute, then for two, four, and so on, up to an hour. While writes are refused until one succeeds, none
/// waits for more than some seconds.
///
/// Thread: engine.
final class Rewrites {
  private static final Logger LOG = LoggerFactory.getLogger(Rewrites.class);
  private static final int FAILURES_MAX = 3;
  private static final int MINUTES_MAX = 60;
  private static final long URGENT_MILLIS = 5_000;
  private static final long NEVER = -1;

  private RewriteRun run;
  private boolean isScheduled;

  private long count;
  private long failures;
  private boolean lastFailed;
  private long beganMillis = NEVER;
  private long endedMillis = NEVER;
  private long lastSeconds = -1;
  private long lastBytes;

  private int delayMinutes;
  private long notBeforeMillis = NEVER;

  /// One is to begin as soon as it may, or need not any longer.
  void schedule(boolean yes) {
    isScheduled = yes;
  }

  /// Somebody asks for one: whatever has failed before, it may begin at once.
  void forgive() {
    failures = 0;
  }

  boolean isScheduled() {
    return isScheduled;
  }

  boolean isRunning() {
    return run != null;
  }

  /// Whether one is to begin now.
  ///
  /// @param needed whether it should, even if nobody has asked for it
  /// @param urgent whether writes are refused until one has succeeded
  boolean isDue(boolean needed, boolean urgent, long nowMillis) {
    if (run != null) {
      return false;
    }
    if (urgent && (!lastFailed || nowMillis - endedMillis >= URGENT_MILLIS)) {
      return true;
    }
    return (isScheduled || needed) && !isLimited(nowMillis);
  }

  private boolean isLimited(long nowMillis) {
    if (failures < FAILURES_MAX) {
      delayMinutes = 0;
      notBeforeMillis = NEVER;
      return false;
    }
    if (notBeforeMillis == NEVER) {
      delayMinutes = delayMinutes == 0 ? 1 : Math.min(2 * delayMinutes, MINUTES_MAX);
      notBeforeMillis = nowMillis + delayMinutes * 60_000L;
      LOG.warn(
          "Background AOF rewrite has repeatedly failed and triggered the limit, will retry in {}"
              + " minutes",
          delayMinutes);
    }
    if (nowMillis < notBeforeMillis) {
      return true;
    }
    notBeforeMillis = NEVER;
    return false;
  }

  void begins(RewriteRun begun, long nowMillis) {
    run = begun;
    isScheduled = false;
    count++;
    beganMillis = nowMillis;
    LOG.info("Background append only file rewriting started");
  }

  void ended(long nowMillis, boolean well) {
    lastBytes = run == null ? 0 : run.bytesMax();
    run = null;
    lastSeconds = (nowMillis - beganMillis) / 1000;
    endedMillis = nowMillis;
    beganMillis = NEVER;
    lastFailed = !well;
    failures = well ? 0 : failures + 1;
  }

  /// Gives up the one that is under way, if there is one. That is nobody's fault.
  void cancel() {
    if (run != null) {
      // Redis' words, though there's no child process.
      LOG.info("Killing running AOF rewrite child: the rewrite was cancelled");
      run.cancel();
      run = null;
      beganMillis = NEVER;
    }
  }

  /// Returns what INFO reports about the rewrites and about the AOF that they rewrite.
  LogFigures figures(boolean isKept, LogOutput output, LogSizes sizes, long nowMillis) {
    return new LogFigures(
        isKept,
        isRunning(),
        isScheduled,
        lastSeconds,
        lastBytes,
        beganMillis == NEVER ? -1 : (nowMillis - beganMillis) / 1000,
        lastFailed,
        count,
        failures,
        run == null ? 0 : run.keys(),
        run == null ? 0 : run.keysInAll(),
        output.refusal() != null,
        sizes.bytes(),
        sizes.rewrittenBytes(),
        output.unwritten(),
        output.isUnderWay(),
        output.delays());
  }

  /// Sets back to 0 what INFO counts.
  void reset() {
    count = 0;
    failures = 0;
  }
}
