package dev.rediscover.tools.serve;

import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.io.TerminalText;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Runs a lab, and names a placeholder that it reaches instead of printing a stack trace.
@NullMarked
public final class LabMain {
  private static final Set<NotDone> REPORTED = ConcurrentHashMap.newKeySet();

  private LabMain() {}

  /// @param args the lab's class, followed by its arguments
  public static void main(String[] args) throws Throwable {
    TerminalText.adaptStandardStreams();
    Thread main = Thread.currentThread();
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
      Optional<NotDone> placeholder = NotDone.in(thrown);
      if (placeholder.isEmpty()) {
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        thrown.printStackTrace();
        return;
      }
      report(placeholder.get());
      if (thread.equals(main)) {
        // The servers that the lab has started would keep it running.
        System.exit(1);
      }
    });
    entryPoint(Class.forName(args[0]), Arrays.copyOfRange(args, 1, args.length)).invoke();
  }

  private static void report(NotDone placeholder) {
    if (REPORTED.add(placeholder)) {
      System.err.println(
          "Not written yet: exercise " + placeholder.exercise() + ": " + placeholder.what());
      System.err.println("The lab waits for your code of that exercise.");
    }
  }

  /// As with the `java` launcher, `main` need not be public or static, or have a parameter.
  private static MethodHandle entryPoint(Class<?> lab, String[] arguments) throws Throwable {
    Method method;
    try {
      method = lab.getDeclaredMethod("main", String[].class);
    } catch (NoSuchMethodException _) {
      method = lab.getDeclaredMethod("main");
    }
    var lookup = MethodHandles.privateLookupIn(lab, MethodHandles.lookup());
    MethodHandle handle = lookup.unreflect(method);
    if (!Modifier.isStatic(method.getModifiers())) {
      handle = handle.bindTo(lookup.unreflectConstructor(lab.getDeclaredConstructor()).invoke());
    }
    return method.getParameterCount() == 0 ? handle : handle.bindTo(arguments);
  }
}
