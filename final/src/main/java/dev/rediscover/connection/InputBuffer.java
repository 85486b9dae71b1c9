package dev.rediscover.connection;

import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The bytes that a client has sent but that have not run yet: Redis' query buffer.
///
/// Thread: engine.
@NullMarked
public final class InputBuffer {
  /// The parser's index has an offset and a length for each argument.
  private static final int INDEX_BYTES_PER_ARGUMENT = 2 * Integer.BYTES;

  /// An empty argument with its framing.
  private static final int ARGUMENT_BYTES_MIN = 6;

  private RespReader reader;
  private @Nullable PartialRequest partial;
  private boolean isRefused;

  InputBuffer(RespLimits limits) {
    reader = new RespReader(limits);
  }

  public RespReader reader() {
    return reader;
  }

  /// The request that is being received outside the reader, which is empty meanwhile.
  public @Nullable PartialRequest partialRequest() {
    return partial;
  }

  /// Replaces the reader's unfinished request with `request`; null discards both.
  public void setAside(@Nullable PartialRequest request) {
    partial = request;
    reader = new RespReader(reader.limits());
  }

  /// Discards all further input, because a request did not fit in memory.
  public void refuse() {
    isRefused = true;
  }

  public boolean isRefused() {
    return isRefused;
  }

  /// The received bytes of an incomplete request.
  public int pendingBytes() {
    return partial == null ? reader.pendingBytes() : partial.length();
  }

  /// Estimates what the reader allocates for this many more bytes, or returns 0 while it holds too
  /// little to be checked. Its buffer and the index of its arguments double when they are full.
  public long growthFor(int more) {
    long pending = reader.pendingBytes();
    if (pending <= RequestAdmission.UNCHECKED_BYTES) {
      return 0;
    }
    long buffer = Math.max(2 * (pending + reader.freeBytes()), pending + more);
    long index = reader.heldBytes() - pending;
    long longerIndex = index + (long) more / ARGUMENT_BYTES_MIN * INDEX_BYTES_PER_ARGUMENT;
    boolean indexGrows =
        index > RequestAdmission.UNCHECKED_BYTES
            && Long.highestOneBit(longerIndex) > Long.highestOneBit(index);
    return (more > reader.freeBytes() ? buffer : 0)
        + (indexGrows ? 2 * Long.highestOneBit(longerIndex) : 0);
  }

  int freeBytes() {
    return partial == null ? reader.freeBytes() : partial.freeBytes();
  }

  long argumentBytes() {
    return partial == null ? reader.cutBytes() : partial.argumentBytes();
  }

  long heldBytes() {
    return partial == null ? reader.heldBytes() : partial.length();
  }
}
