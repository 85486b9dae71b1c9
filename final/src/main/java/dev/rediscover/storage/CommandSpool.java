package dev.rediscover.storage;

import dev.rediscover.bytes.Slice;
import dev.rediscover.storage.CommandScanner.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Commands in a [Spool], divided into **segments** of whole commands. A segment is read into an
/// array of exactly its size, so even a large command is on the heap only once.
///
/// Thread: engine.
@NullMarked
public final class CommandSpool {
  private static final int SEGMENT_BYTES = 64 << 10;

  private final Spool spool;
  private final List<Long> segmentStarts = new ArrayList<>();
  private CommandScanner scanner = new CommandScanner();
  private boolean startsSegment = true;

  public CommandSpool(Spool spool) {
    this.spool = spool;
  }

  /// Consumes `input` up to the end of the next command, or all of it if none ends there.
  ///
  /// @throws IllegalArgumentException if the input is malformed
  public Found append(Slice input) {
    if (startsSegment) {
      segmentStarts.add(spool.size());
    }
    int from = input.offset();
    Found found = scanner.scan(input);
    spool.append(Slice.of(input.array(), from, input.offset() - from));
    startsSegment = found != Found.NOTHING && size() - segmentStarts.getLast() >= SEGMENT_BYTES;
    return found;
  }

  /// The number of bytes.
  public long size() {
    return spool.size();
  }

  public int segmentCount() {
    return segmentStarts.size();
  }

  /// Returns a new array with the segment's bytes from index `offset` to its end.
  public byte[] segment(int index, int offset) {
    long from = segmentStarts.get(index);
    long to = index + 1 < segmentCount() ? segmentStarts.get(index + 1) : size();
    byte[] segment = new byte[Math.toIntExact(offset + to - from)];
    spool.read(from, segment, offset, segment.length - offset);
    return segment;
  }

  /// Passes all bytes to a consumer, in small pieces that are valid only during the call.
  public void copyTo(Consumer<Slice> consumer) {
    byte[] piece = new byte[SEGMENT_BYTES];
    for (long at = 0; at < size(); at += piece.length) {
      int length = (int) Math.min(piece.length, size() - at);
      spool.read(at, piece, 0, length);
      consumer.accept(Slice.of(piece, 0, length));
    }
  }

  public void clear() {
    if (!segmentStarts.isEmpty()) {
      spool.clear();
      segmentStarts.clear();
      scanner = new CommandScanner();
      startsSegment = true;
    }
  }
}
