package dev.rediscover.tools.serve;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes an exception that leaves one of the learner's methods. This class is copied into the
/// server's JVM, so it must use no other class of the course's tools.
///
/// Thread: any.
@NullMarked
public final class FaultReport {
  /// Names the file that `./course serve` prints. The nodes of a playground have no terminal.
  static final String FILE_PROPERTY = "course.faults";

  /// Created lazily, because a stack overflow in a static initializer would disable the class.
  private static @Nullable Set<String> reported;

  private FaultReport() {}

  /// Reports a fault once, for the innermost exercise. Checked exceptions and the course's own,
  /// such as a protocol error, are results that the server expects.
  ///
  /// @return the fault
  public static Throwable report(Throwable fault, String method, String exercise) {
    if ((fault instanceof RuntimeException || fault instanceof Error)
        && !(fault instanceof OutOfMemoryError)
        && !fault.getClass().getName().startsWith("dev.rediscover.")) {
      write(fault, method, exercise);
    }
    return fault;
  }

  private static synchronized void write(Throwable fault, String method, String exercise) {
    if (reported == null) {
      reported = new HashSet<>();
    }
    String origin = frame(fault, "");
    String key = fault.getClass().getName().concat(origin);
    if (reported.contains(key)) {
      return;
    }
    var text = new StringBuilder("\nYour ").append(method).append(" (exercise ").append(exercise);
    text.append(") threw ").append(fault).append('\n').append(origin);
    String own = frame(fault, method.substring(0, method.indexOf('.')).concat(".java"));
    text.append(own.equals(origin) ? "" : own).append('\n');
    try (var file = new FileOutputStream(System.getProperty(FILE_PROPERTY, ""), true)) {
      file.write(text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException noFile) {
      System.err.print(text);
    }
    reported.add(key);
  }

  /// A line for the innermost frame in a source file, or in any of the course's for an empty name.
  private static String frame(Throwable fault, String file) {
    for (StackTraceElement frame : fault.getStackTrace()) {
      if (frame.getClassName().startsWith("dev.rediscover.")
          && (file.isEmpty() || file.equals(frame.getFileName()))) {
        return "  at ".concat(frame.toString()).concat("\n");
      }
    }
    return "";
  }
}
