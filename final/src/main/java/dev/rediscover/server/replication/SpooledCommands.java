package dev.rediscover.server.replication;

import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import dev.rediscover.storage.CommandSpool;
import dev.rediscover.storage.ReplayLimits;
import java.util.AbstractList;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The commands in a spool, without MULTI and EXEC. Only one segment is in memory at a time, so
/// a command is valid until the next one is requested, and access should be sequential.
///
/// Thread: engine.
@NullMarked
final class SpooledCommands extends AbstractList<Words> {
  private final CommandSpool spool;
  private final int count;
  private Words words = new Words();
  private RespReader reader = new RespReader(ReplayLimits.RESP);
  private int nextSegment;

  /// The index of the command in `words`.
  private int current = -1;

  SpooledCommands(CommandSpool spool, int count) {
    this.spool = spool;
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
    byte[] segment = spool.segment(nextSegment++, 0);
    reader.feed(segment, 0, segment.length);
  }
}
