package dev.rediscover.persistence;

import java.io.IOException;

/// Looks through a log before any of it is repeated: where does the part end that counts?
///
/// A process that dies, or a power cut, leaves a torn end: the entry that was being written. That is
/// no fault: nobody was told that it is safe. It is cut off, and all before it counts. Damage elsewhere
/// is another thing: entries that *were* safe are not what they were. Then a node must not start.
///
/// Which of the two is it? What a line with a sum stands behind was safe when the line was written, so
/// it is damaged. What no such line follows may never have been promised, so it is torn.
///
/// Thread: any one at a time.
public final class LogScan {
  private static final String HALF_ENTRY = "the file ends in the middle of an entry";
  private static final String HALF_TRANSACTION = "the file ends in the middle of a transaction";

  private final String name;
  private final DataFile file;

  private final long from;

  /// Whether the log has sums, even if this file has none yet.
  private final boolean hasSums;

  private long end;
  private long summedTo;

  /// Whether the walk came to the file's end, and met no damage. Then what is behind [#end] is torn.
  private boolean isWalked;

  private LogScan(String name, DataFile file, long from, boolean hasSums) {
    this.name = name;
    this.file = file;
    this.from = from;
    this.hasSums = hasSums;
    this.end = from;
    this.summedTo = from;
  }

  /// Finds the end of a file that stands alone.
  ///
  /// @param from where the first entry begins
  /// @throws DamagedLogException if an entry before the end is damaged
  public static LogEnd run(String name, DataFile file, long from) throws IOException {
    return run(name, file, from, false, null);
  }

  /// Finds the end.
  ///
  /// @param from where the first entry begins
  /// @param hasSums whether a file before this one has a line with a sum
  /// @param keys counts the keys on the way, or null
  /// @throws DamagedLogException if an entry before the end is damaged
  static LogEnd run(String name, DataFile file, long from, boolean hasSums, KeyTally keys)
      throws IOException {
    LogScan scan = new LogScan(name, file, from, hasSums);
    LogReader reader = new LogReader(name, file, from);
    reader.countKeys(keys);
    String why = null;
    try {
      why = scan.walk(reader);
      scan.isWalked = true;
    } catch (DamagedLogException damage) {
      scan.end = Math.min(scan.end, damage.offset());
      why = damage.what();
    }
    if (why != null && scan.wasSafe()) {
      throw new DamagedLogException(name, scan.end, why);
    }
    return new LogEnd(name, scan.end, Math.min(scan.summedTo, scan.end), file.size(), why);
  }

  /// Exercise 3.2: scans the file and sets [#end] to the end of its valid prefix: the last complete
  /// entry or annotation that is not inside an unfinished transaction. Every annotation is verified
  /// with [#check(LogReader)].
  ///
  /// @return [#HALF_ENTRY] after a torn write, otherwise [#HALF_TRANSACTION] if an EXEC is missing,
  ///     otherwise null
  private String walk(LogReader reader) throws IOException {
    throw new UnsupportedOperationException(
        "exercise 3.2: find the end of the valid prefix, and report what follows it");
  }

  private void check(LogReader reader) throws IOException {
    Sums.Sum sum = Sums.parse(reader.note());
    if (sum == null) {
      return;
    }
    if (!Sums.holds(sum, file, reader.entryStart())) {
      throw new DamagedLogException(
          name, Math.max(0, reader.entryStart() - sum.length()), "a byte has changed");
    }
    summedTo = reader.entryEnd();
  }

  /// Whether the bytes behind the end were safe once: then they are damaged, and not torn. A log that
  /// has sums says so itself: a line with a sum is written when all before it is safe. Of another log we
  /// believe it, unless the bytes are not there at all.
  private boolean wasSafe() throws IOException {
    return Sums.isAfter(file, end) || !hasSums && summedTo == from && !isMissing();
  }

  /// Whether what is behind the end is the rest of nothing: a part of an entry and no more, or zeros,
  /// which is what a file holds that had grown when the power failed, but whose bytes had not come.
  private boolean isMissing() throws IOException {
    return isWalked || Sums.isZeros(file, end);
  }
}
