package dev.rediscover.grader.referee;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;

/// Keeps this process from reading its own memory through `/proc/self/mem`, where Linux has it as a file.
///
/// A process that must not be dumped has files in `/proc` that belong to root. So this holds for everybody
/// else.
final class OwnMemory {
  private static final int PR_SET_DUMPABLE = 4;

  private OwnMemory() {}

  /// @return whether it is hidden now; false on other systems
  @SuppressWarnings("restricted")
  static boolean hide() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return false;
    }
    Linker linker = Linker.nativeLinker();
    var prctl =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("prctl"),
            FunctionDescriptor.of(
                ValueLayout.JAVA_INT,
                ValueLayout.JAVA_INT,
                ValueLayout.JAVA_LONG,
                ValueLayout.JAVA_LONG,
                ValueLayout.JAVA_LONG,
                ValueLayout.JAVA_LONG),
            Linker.Option.firstVariadicArg(1));
    try {
      return (int) prctl.invokeExact(PR_SET_DUMPABLE, 0L, 0L, 0L, 0L) == 0;
    } catch (Throwable e) {
      throw new IllegalStateException("prctl can't be called", e);
    }
  }
}
