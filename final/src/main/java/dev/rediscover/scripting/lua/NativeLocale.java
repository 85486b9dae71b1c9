package dev.rediscover.scripting.lua;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.NullMarked;

/// Selects the C library's `C` locale for a thread that runs Lua.
///
/// On Unix, the JVM applies the user's locale to the whole process. Lua would then print 1.5 as
/// `1,5`, fail to read `"1.5"`, and order strings by the rules of a language. A per-thread locale
/// leaves an application that embeds the server alone.
///
/// Thread: any.
@NullMarked
@SuppressWarnings("restricted") // The server runs with native access enabled.
final class NativeLocale {
  private static final Linker LINKER = Linker.nativeLinker();
  private static final boolean IS_SUPPORTED = LINKER.defaultLookup().find("uselocale").isPresent();

  private NativeLocale() {}

  /// Does nothing on Windows, which lacks these functions and starts a process in the `C` locale.
  static void selectForThisThread() {
    if (!IS_SUPPORTED) {
      return;
    }
    try {
      var _ = (MemorySegment) Posix.USE_LOCALE.invokeExact(Posix.C_LOCALE);
    } catch (Throwable failure) {
      throw new IllegalStateException("cannot select the C locale", failure);
    }
  }

  private static final class Posix {
    static final MethodHandle USE_LOCALE =
        link("uselocale", FunctionDescriptor.of(ADDRESS, ADDRESS));

    static final MemorySegment C_LOCALE = newLocale();

    private static MethodHandle link(String name, FunctionDescriptor type) {
      return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), type);
    }

    /// Without a category mask or a base, every category comes from the `C` locale.
    private static MemorySegment newLocale() {
      var create = link("newlocale", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS, ADDRESS));
      try (Arena arena = Arena.ofConfined()) {
        return (MemorySegment) create.invokeExact(0, arena.allocateFrom("C"), MemorySegment.NULL);
      } catch (Throwable failure) {
        throw new IllegalStateException("cannot create the C locale", failure);
      }
    }
  }
}
