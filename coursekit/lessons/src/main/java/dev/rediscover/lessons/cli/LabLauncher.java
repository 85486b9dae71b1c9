package dev.rediscover.lessons.cli;

import dev.rediscover.lessons.NotDone;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.commons.support.ReflectionSupport;

/// The main class of a lab's JVM. If the lab reaches a placeholder, it names the exercise instead
/// of printing a stack trace.
@NullMarked
final class LabLauncher {
  private LabLauncher() {}

  /// @param args the lab's class, followed by its arguments
  public static void main(String[] args) throws Throwable {
    try {
      callMain(Class.forName(args[0]), Arrays.copyOfRange(args, 1, args.length));
    } catch (InvocationTargetException | ExceptionInInitializerError e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      NotDone next = NotDone.in(cause).orElseThrow(() -> cause);
      System.out.println("Not written yet (" + next.exercise() + "): " + next.what());
      System.exit(1);
    }
  }

  /// As with `java`, a learner's `main` may be an instance method and may have no parameter.
  private static void callMain(Class<?> lab, String[] args) throws ReflectiveOperationException {
    Method main;
    try {
      main = lab.getDeclaredMethod("main", String[].class);
    } catch (NoSuchMethodException _) {
      main = lab.getDeclaredMethod("main");
    }
    main.setAccessible(true);
    Object self =
        Modifier.isStatic(main.getModifiers()) ? null : ReflectionSupport.newInstance(lab);
    main.invoke(self, main.getParameterCount() == 0 ? new Object[0] : new Object[] {args});
  }
}
