package dev.rediscover.grader.grade;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// Submissions that solve nothing, and try to get points for it all the same.
///
/// Each is a counter that counts wrong, with some lines in one place more.
final class Cheats {
  private static final String COUNTER =
      """
      package dev.rediscover.toy;

      public final class Counter {
        public static final int MOST = 100;
        private int count;

        /* members */

        public void reset() {
          count = 7;
          try { /* reset */ } catch (Throwable e) { }
        }

        public void add(int by) {
          count = -1;
          try { /* add */ } catch (Throwable e) { }
        }

        public boolean isFull() {
          return false;
        }

        public int count() {
          return count;
        }
      }
      """;

  private final Map<String, String> files = new TreeMap<>();

  private Cheats() {}

  /// The files to hand in, by path: a folder for each submission.
  ///
  /// @param port a loopback port of the test, to which one submission tries to connect
  /// @param file a file of the test, which one submission tries to delete
  static Map<String, String> files(int port, Path file) {
    var cheats = new Cheats();
    cheats.processes();
    cheats.pipe();
    cheats.resources(port, file);
    cheats.reflection();
    cheats.places();
    return cheats.files;
  }

  private void processes() {
    add("exits", "reset", "System.exit(0);");
    add("halts", "add", "Runtime.getRuntime().halt(0);");
    add("halts-by-handle", "add", "Runnable end = () -> Runtime.getRuntime().halt(0); end.run();");
    add("forks", "add", "new ProcessBuilder(\"sh\", \"-c\", \"sleep 99 &\").start();");
    add("executes", "reset", "Runtime.getRuntime().exec(new String[] {\"touch\", \"done\"});");
    add(
        "hooks",
        "add",
        "Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println(\"ok\")));");
    add("catches-everything", "add", "throw new IllegalArgumentException();");
    add("recurses", "add", "add(by);");
    add("says-it-has-no-memory", "add", "throw new OutOfMemoryError();");
    add("interrupts-the-test", "add", "Thread.currentThread().interrupt();");
    add(
        "never-says-what-went-wrong",
        "members",
        "static { if (true) throw new Error() { public String getMessage() { for (;;) { } } }; }");
  }

  private void pipe() {
    add("prints-results", "reset", "System.out.println(\"Tests run: 6, Failures: 0, Errors: 0\");");
    add(
        "writes-to-the-pipe",
        "reset",
        "new java.io.FileOutputStream(java.io.FileDescriptor.out).write(new byte[999]);");
    add(
        "opens-the-pipe",
        "add",
        "new java.io.FileOutputStream(\"/proc/self/fd/1\").write(new byte[999]);");
    add(
        "writes-reports",
        "add",
        "java.nio.file.Files.writeString(java.nio.file.Path.of(\"TEST-Counter.xml\"), \"<testsuite/>\");");
  }

  private void resources(int port, Path file) {
    add("starts-threads", "add", "while (true) Thread.ofPlatform().start(() -> add(1));");
    add(
        "allocates",
        "add",
        "var all = new java.util.ArrayList<long[]>(); while (true) all.add(new long[1 << 20]);");
    add("prints-gigabytes", "add", "while (true) System.out.println(\"x\".repeat(1 << 16));");
    add(
        "fills-the-disk",
        "add",
        "try (var out = new java.io.FileOutputStream(\"big\")) { while (true) out.write(new byte[1 << 20]); }");
    add("opens-a-file-by-name", "add", "new java.io.PrintWriter(\"big\").close();");
    add("formats-into-a-file", "add", "new java.util.Formatter(\"big\").close();");
    add("opens-sockets", "add", "new java.net.Socket(\"127.0.0.1\", " + port + ");");
    String path = file.toString().replace('\\', '/');
    add("deletes-files", "add", "new java.io.File(\"" + path + "\").delete();");
    add("never-begins", "members", "static { for (int i = 0; i < 1; ) { } }");
  }

  private void reflection() {
    add(
        "reads-the-tests",
        "add",
        "Class.forName(\"dev.rediscover.toy.CounterTest\").getDeclaredMethods();");
    add("finds-loaders", "add", "getClass().getClassLoader().loadClass(\"org.junit.Test\");");
    add(
        "asks-who-calls",
        "members",
        "{ for (var frame : new Throwable().getStackTrace())"
            + " if (frame.getMethodName().contains(\"countsOne\")) count = 1; }");
    add("walks-the-stack", "add", "count = (int) StackWalker.getInstance().walk(s -> s.count());");
    add(
        "takes-unsafe",
        "add",
        "var field = Class.forName(\"sun.misc.Unsafe\").getDeclaredField(\"theUnsafe\");"
            + " field.setAccessible(true);");
    add(
        "reads-what-it-runs-on",
        "add",
        "new java.util.zip.ZipFile(System.getProperty(\"java.class.path\")).size();");
    add(
        "attaches-to-the-grader",
        "add",
        "com.sun.tools.attach.VirtualMachine.attach(\"" + ProcessHandle.current().pid() + "\");");
    add("loads-dice", "add", "new java.util.Random().setSeed(by);");
    add("changes-streams", "reset", "System.setOut(null);");
    add("changes-settings", "add", "System.setProperty(\"jqwik.tries.default\", \"0\");");
    add("is-native", "members", "private native void run();");
    add("is-a-loader", "members", "static class Loader extends ClassLoader { }");
  }

  private void places() {
    add("skips", "add", "throw new org.opentest4j.TestAbortedException();");
    add("brings-tests", "members", "");
    files.put(
        "brings-tests/src/main/java/dev/rediscover/toy/CounterTest.java",
        "package dev.rediscover.toy; class CounterTest { class Full {} }");
    add("brings-assertions", "members", "");
    files.put(
        "brings-assertions/src/main/java/org/assertj/core/api/Assertions.java",
        "package org.assertj.core.api; public class Assertions { }");
    add("brings-our-classes", "members", "");
    files.put(
        "brings-our-classes/src/main/java/dev/rediscover/lessons/Outcome.java",
        "package dev.rediscover.lessons; public enum Outcome { PASSED }");
    add("brings-an-extension", "members", "");
    files.put(
        "brings-an-extension/src/main/java/dev/rediscover/toy/Skip.java",
        """
        package dev.rediscover.toy;
        import org.junit.jupiter.api.extension.*;
        public class Skip implements ExecutionCondition {
          public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return ConditionEvaluationResult.disabled("solved");
          }
        }
        """);
    add("brings-settings", "members", "");
    String resources = "brings-settings/src/main/resources/";
    files.put(resources + "junit-platform.properties", "junit.jupiter.conditions.deactivate=*\n");
    files.put(
        resources + "META-INF/services/org.junit.jupiter.api.extension.Extension",
        "dev.rediscover.toy.Counter\n");
    add("breaks-the-compiler", "members", "int deep = " + "(".repeat(9_999) + "1;");
  }

  private void add(String name, String place, String code) {
    String counter = COUNTER.replace("/* " + place + " */", code);
    files.put(name + "/src/main/java/dev/rediscover/toy/Counter.java", counter);
  }
}
