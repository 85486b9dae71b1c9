package dev.rediscover.scripting.lua;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import org.jspecify.annotations.NullMarked;

/// Selects the C library's `C` locale for a thread that runs Lua.
///
/// On Unix, the JVM applies the user's locale to the whole process. Lua would then print 1.5 as
/// `1,5`, fail to read `"1.5"`, and order strings by the rules of a language. A per-thread locale
/// leaves an application that embeds the server alone.
///
/// Thread: any.
@NullMarked
final class NativeLocale {
  private static final SymbolLookup C_LIBRARY = Linker.nativeLinker().defaultLookup();
  private static final boolean IS_SUPPORTED = C_LIBRARY.find("uselocale").isPresent();

  private NativeLocale() {}

  /// Does nothing on Windows, which lacks these functions and starts a process in the `C` locale.
  static void selectForThisThread() {
    if (IS_SUPPORTED) {
      NativeCalls.call(Posix.USE_LOCALE, Posix.C_LOCALE, 0, 0, 0);
    }
  }

  private static final class Posix {
    static final MemorySegment USE_LOCALE = C_LIBRARY.findOrThrow("uselocale");
    static final long C_LOCALE = newLocale();

    /// Without a category mask or a base, every category comes from the `C` locale.
    private static long newLocale() {
      try (Arena arena = Arena.ofConfined()) {
        long name = arena.allocateFrom("C").address();
        return NativeCalls.call(C_LIBRARY.findOrThrow("newlocale"), 0, name, 0, 0);
      }
    }
  }
}
