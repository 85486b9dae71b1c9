package dev.rediscover.server.process;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the process sets aside to report a fatal error on a full heap: memory for the last log
/// line, and a message that needs no memory in case another thread takes that first.
///
/// Thread: any.
@NullMarked
final class ExitReserve {
  // String.format would load the JDK's locale data during start-up.
  static final String ADVICE =
      "Out of memory with a heap of "
          + (Runtime.getRuntime().maxMemory() >> 20)
          + " MiB. Restart with a larger -Xmx";

  private static final byte[] ADVICE_LINE = (ADVICE + "\n").getBytes(StandardCharsets.UTF_8);
  private static final FileOutputStream STANDARD_ERROR = new FileOutputStream(FileDescriptor.err);

  private static final int BYTES_MIN = 256 << 10;
  private static final int ARRAY_HEADER_BYTES_MAX = 64;

  @SuppressWarnings("unused") // Only its memory matters.
  private static volatile byte @Nullable [] block;

  private ExitReserve() {}

  /// G1 allocates new objects only in empty regions, so the reserve must fill whole regions there.
  static void allocate() {
    long region = JvmMemoryLimits.sizeOption("G1HeapRegionSize");
    block = new byte[(int) Math.max(BYTES_MIN, 2 * region - ARRAY_HEADER_BYTES_MAX)];
  }

  static void release() {
    block = null;
  }

  /// Writes [#ADVICE] to standard error without allocating.
  static void printAdvice() {
    try {
      STANDARD_ERROR.write(ADVICE_LINE);
    } catch (IOException closed) {
      // Only the exit status is left to report the error.
    }
  }
}
