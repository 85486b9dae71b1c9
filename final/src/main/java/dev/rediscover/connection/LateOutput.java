package dev.rediscover.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// What one client is to be sent once the disk has what it tells of: a part for each turn of the event loop
/// in which the client has changed something.
///
/// Thread: engine.
/// Invariant: the oldest part comes first, and nothing that is to come later is sent before it.
final class LateOutput {
  private static final int SMALL_BYTES = 64;

  private final Deque<List<ByteBuf>> parts = new ArrayDeque<>();
  private boolean isOpen;
  private long bytes;

  /// What comes from now on waits for this turn's changes.
  ///
  /// @return whether a part begins; one that began in this turn goes on
  boolean begin() {
    boolean begins = !isOpen;
    if (begins) {
      isOpen = true;
      parts.add(new ArrayList<>(1));
    }
    return begins;
  }

  /// The turn is over.
  void endTurn() {
    isOpen = false;
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  /// How many bytes wait.
  long bytes() {
    return bytes;
  }

  /// Adds a copy of bytes to the last part.
  void add(byte[] from, int offset, int length) {
    List<ByteBuf> last = parts.getLast();
    ByteBuf end = last.isEmpty() ? null : last.getLast();
    if (end == null || !isCopy(end)) {
      end = Unpooled.buffer(Math.max(SMALL_BYTES, length));
      last.add(end);
    }
    end.writeBytes(from, offset, length);
    bytes += length;
  }

  /// Whether a buffer holds bytes that were copied, rather than a chunk of a large reply.
  static boolean isCopy(ByteBuf buffer) {
    return buffer.hasArray() && !(buffer instanceof HeapChunk);
  }

  /// Adds a chunk of a large reply to the last part.
  void add(ByteBuf chunk) {
    parts.getLast().add(chunk);
    bytes += chunk.readableBytes();
  }

  /// Takes the oldest part, if there is one.
  List<ByteBuf> take() {
    if (parts.isEmpty()) {
      return List.of();
    }
    List<ByteBuf> oldest = parts.removeFirst();
    for (ByteBuf each : oldest) {
      bytes -= each.readableBytes();
    }
    return oldest;
  }

  /// Forgets all: nobody will read it.
  void drop() {
    parts.forEach(part -> part.forEach(ByteBuf::release));
    parts.clear();
    isOpen = false;
    bytes = 0;
  }
}
