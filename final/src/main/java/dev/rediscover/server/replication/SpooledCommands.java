package dev.rediscover.server.replication;

import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import dev.rediscover.storage.ReplayLimits;
import dev.rediscover.storage.Spool;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The commands in a [Spool], without MULTI and EXEC. Only one segment is in memory at a time, so
/// a command is valid until the next one is requested, and access should be sequential.
///
/// Thread: engine.
@NullMarked
final class SpooledCommands extends AbstractList<Words> {
  private final Spool spool;
  private final List<Long> segmentEnds;
  private final int count;
  private Words words = new Words();
  private RespReader reader = new RespReader(ReplayLimits.RESP);
  private int nextSegment;

  /// The index of the command in `words`.
  private int current = -1;

  /// @param segmentEnds positions between commands; the last one is the end of the spool
  SpooledCommands(Spool spool, List<Long> segmentEnds, int count) {
    this.spool = spool;
    this.segmentEnds = segmentEnds;
    this.count = count;
  }

  @Override
  public int size() {
    return count;
  }

  @Override
  public Words get(int index) {
    Objects.checkIndex(index, count);
    if (index < current) {
      reader = new RespReader(ReplayLimits.RESP);
      nextSegment = 0;
      current = -1;
    }
    while (current < index) {
      if (!reader.next(words)) {
        readSegment();
      } else if (!words.word(0).equalsIgnoreCase("MULTI")) {
        current++;
      }
    }
    return words;
  }

  private void readSegment() {
    // The reused slices of the old words would keep the old segment alive.
    words = new Words();
    reader.release();
    long from = nextSegment == 0 ? 0 : segmentEnds.get(nextSegment - 1);
    byte[] segment = new byte[Math.toIntExact(segmentEnds.get(nextSegment++) - from)];
    spool.read(from, segment, segment.length);
    reader.feed(segment, 0, segment.length);
  }
}
