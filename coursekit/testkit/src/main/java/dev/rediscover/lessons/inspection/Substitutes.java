package dev.rediscover.lessons.inspection;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What graded code calls instead of the JDK methods of the same names, which debugging code uses
/// but which would expose the test process. See [CallSubstitution].
@NullMarked
public final class Substitutes {
  /// The submission's own properties. The real ones include the secret of the hidden test values.
  private static final Properties PROPERTIES = standardProperties();

  private Substitutes() {}

  private static Properties standardProperties() {
    var properties = new Properties();
    List.of(
            "file.encoding",
            "file.separator",
            "java.io.tmpdir",
            "java.version",
            "line.separator",
            "os.arch",
            "os.name",
            "path.separator",
            "user.dir",
            "user.name")
        .forEach(name -> properties.setProperty(name, System.getProperty(name, "")));
    properties.setProperty("user.home", properties.getProperty("java.io.tmpdir"));
    return properties;
  }

  public static @Nullable String getenv(String name) {
    return null;
  }

  public static Map<String, String> getenv() {
    return Map.of();
  }

  public static Properties getProperties() {
    return PROPERTIES;
  }

  public static @Nullable String getProperty(String name) {
    return PROPERTIES.getProperty(name);
  }

  public static @Nullable String getProperty(String name, @Nullable String otherwise) {
    return PROPERTIES.getProperty(name, otherwise);
  }

  public static @Nullable String setProperty(String name, String value) {
    return (String) PROPERTIES.setProperty(name, value);
  }

  public static @Nullable String clearProperty(String name) {
    return (String) PROPERTIES.remove(name);
  }

  public static boolean getBoolean(String name) {
    return Boolean.parseBoolean(getProperty(name));
  }

  public static @Nullable Integer getInteger(String name) {
    return getInteger(name, null);
  }

  public static @Nullable Integer getInteger(String name, int otherwise) {
    return getInteger(name, Integer.valueOf(otherwise));
  }

  public static @Nullable Integer getInteger(String name, @Nullable Integer otherwise) {
    String value = getProperty(name);
    try {
      return value == null ? otherwise : Integer.decode(value);
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }

  public static @Nullable Long getLong(String name) {
    return getLong(name, null);
  }

  public static @Nullable Long getLong(String name, long otherwise) {
    return getLong(name, Long.valueOf(otherwise));
  }

  public static @Nullable Long getLong(String name, @Nullable Long otherwise) {
    String value = getProperty(name);
    try {
      return value == null ? otherwise : Long.decode(value);
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }

  /// Omits the frames, which name the running test.
  public static void printStackTrace(Object thrown, PrintStream out) {
    out.println(thrown);
  }

  public static void printStackTrace(Object thrown, PrintWriter out) {
    out.println(thrown);
  }

  /// Does nothing, because a log record can be formatted with its stack trace.
  public static void addHandler(Object logger, Handler handler) {}

  /// One handler, as the root logger has, but it receives no records.
  public static Handler[] getHandlers(Object logger) {
    return new Handler[] {new ConsoleHandler()};
  }

  /// Does nothing, because the test process halts without running hooks.
  public static void addShutdownHook(Object runtime, Thread hook) {}
}
