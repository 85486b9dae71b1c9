package dev.rediscover.lessons;

import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.NullMarked;

/// Finds out whether Lincheck can read the classes of the running JDK.
///
/// Lincheck rewrites them with ASM, which rejects the class files of a JDK that is newer than
/// itself. Lincheck then continues without them, and reports false races and deadlocks.
@NullMarked
public final class JdkSupport {
  private JdkSupport() {}

  /// Call it before Lincheck starts.
  ///
  /// @throws NotJudged if the ASM on the class path cannot read this JDK
  public static void requireReadable() {
    byte[] sample = FileBytes.resource(Object.class, "Object.class").orElseThrow();
    try {
      // Only week 1 has ASM, so the test kit does not depend on it.
      Class.forName("org.objectweb.asm.ClassReader")
          .getConstructor(byte[].class)
          .newInstance((Object) sample);
    } catch (InvocationTargetException rejected) {
      throw new NotJudged(
          "Lincheck cannot read the classes of JDK " + Runtime.version().feature(),
          "Install JDK 25 and set JAVA_HOME to its folder. START-HERE.md,\n"
              + "\"What you need\", has the commands for your system.");
    } catch (ReflectiveOperationException missing) {
      throw new LinkageError("Lincheck's ASM is not on the class path", missing);
    }
  }

  /// Prints the problem and exits with status 1, if there is one. The doctor runs this.
  public static void main(String[] args) {
    try {
      requireReadable();
    } catch (NotJudged unreadable) {
      System.out.println(unreadable.getMessage());
      System.exit(1);
    }
  }
}
