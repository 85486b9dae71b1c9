package dev.rediscover.server.raft;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// The messages of `ENOSPC` and `EDQUOT`, in English and in the language of this process.
///
/// An `IOException` has no error number, only the text of `strerror`, which Linux translates.
///
/// Thread: any.
@NullMarked
final class NoSpaceMessages {
  private static final int ENOSPC = 28;
  private static final int EDQUOT = 122;

  private NoSpaceMessages() {}

  /// Uses a new thread, because a thread that has run Lua has switched to the `C` locale.
  static List<String> lookUp() {
    return CompletableFuture.supplyAsync(NoSpaceMessages::ofThisThread, Thread.ofPlatform()::start)
        .join();
  }

  private static List<String> ofThisThread() {
    var messages = new ArrayList<>(List.of("No space left on device", "Disk quota exceeded"));
    if ("Linux".equals(System.getProperty("os.name"))) {
      try {
        messages.addAll(List.of(strerror(ENOSPC), strerror(EDQUOT)));
      } catch (Throwable noNativeAccess) {
        LoggerFactory.getLogger(NoSpaceMessages.class)
            .warn("Cannot recognize translated disk errors: {}", noNativeAccess.toString());
      }
    }
    return messages;
  }

  @SuppressWarnings("restricted") // The server runs with native access enabled.
  private static String strerror(int number) throws Throwable {
    Linker linker = Linker.nativeLinker();
    var function =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("strerror"),
            FunctionDescriptor.of(ADDRESS, JAVA_INT));
    var text = ((MemorySegment) function.invokeExact(number)).reinterpret(Integer.MAX_VALUE);
    long length = 0;
    while (text.get(JAVA_BYTE, length) != 0) {
      length++;
    }
    var charset = Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
    return new String(text.asSlice(0, length).toArray(JAVA_BYTE), charset);
  }
}
