package dev.rediscover.scripting.lua;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.invoke.MethodType.methodType;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Calls between Java and C functions that have at most four integer or pointer parameters.
///
/// The JVM generates about a dozen classes for each signature that it links, and the AOT cache
/// cannot hold them. All these functions are therefore linked with one signature, which takes four
/// machine words and returns one. That works because x86 and Arm let the caller provide the first
/// four such arguments in fixed places, and the callee ignores those that it does not declare. The
/// result of a `void` function is arbitrary, and so is the upper half of an `int`.
///
/// Thread: any.
@NullMarked
@SuppressWarnings("restricted") // The server runs with native access enabled.
final class NativeCalls {
  private static final MemoryLayout WORD = ADDRESS.byteSize() == Long.BYTES ? JAVA_LONG : JAVA_INT;
  private static final FunctionDescriptor WORDS =
      FunctionDescriptor.of(WORD, WORD, WORD, WORD, WORD);
  private static final MethodType LONGS =
      methodType(long.class, long.class, long.class, long.class, long.class);

  /// Linked on the first call, because the JVM has no linker for some processors.
  private static final class Handles {
    static final MethodHandle CALL = link();
    static final MethodHandle CRITICAL = link(Linker.Option.critical(false));
  }

  private NativeCalls() {}

  /// Whether the processor is x86-64 or AArch64. Other 64-bit calling conventions may have other
  /// rules for a narrow argument, and Lua's binding passes pointers as `long`.
  static boolean isSupported() {
    return isSupported(System.getProperty("os.arch"));
  }

  static boolean isSupported(String processor) {
    return Set.of("amd64", "x86_64", "aarch64").contains(processor);
  }

  private static MethodHandle link(Linker.Option... options) {
    return MethodHandles.explicitCastArguments(
        Linker.nativeLinker().downcallHandle(WORDS, options),
        LONGS.insertParameterTypes(0, MemorySegment.class));
  }

  /// Calls a function that may call back into Java.
  static long call(MemorySegment function, long first, long second, long third, long fourth) {
    try {
      return (long) Handles.CALL.invokeExact(function, first, second, third, fourth);
    } catch (Throwable failure) {
      throw unchecked(failure);
    }
  }

  /// Calls a function without the JVM's thread state transition, so it must never call Java.
  static long critical(MemorySegment function, long first, long second, long third, long fourth) {
    try {
      return (long) Handles.CRITICAL.invokeExact(function, first, second, third, fourth);
    } catch (Throwable failure) {
      throw unchecked(failure);
    }
  }

  /// Returns a C function pointer to a method of `receiver` that takes four `long`s and returns
  /// one, on a 64-bit system. The pointer is valid until `arena` is closed. The JVM terminates if
  /// the method throws.
  static long upcall(MethodHandles.Lookup lookup, Object receiver, String method, Arena arena) {
    try {
      MethodHandle target = lookup.bind(receiver, method, LONGS);
      return Linker.nativeLinker().upcallStub(target, WORDS, arena).address();
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError(method, missing);
    }
  }

  static RuntimeException unchecked(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof RuntimeException same ? same : new IllegalStateException(failure);
  }
}
