package dev.rediscover.server.info;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Memory of this process that is really there, as the system counts it.
final class ResidentSize {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String SIZE = "VmRSS:";
  private static final Sampled<Long> BYTES = new Sampled<>(ResidentSize::read);

  private ResidentSize() {}

  /// In bytes. Where the system does not say (no `/proc`), what the heap has taken.
  static long bytes() {
    return BYTES.get();
  }

  private static long read() {
    try {
      String status = Files.readString(STATUS);
      int from = status.indexOf(SIZE);
      if (from >= 0) {
        from += SIZE.length();
        return Long.parseLong(status.substring(from, status.indexOf("kB", from)).strip()) << 10;
      }
    } catch (IOException | IndexOutOfBoundsException | NumberFormatException notLinux) {
      // The answer below is the best there is then.
    }
    return Runtime.getRuntime().totalMemory();
  }
}
