package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The JVM silently ignores a compile command whose method has been renamed.
final class InlinedMethodsTest {
  private static final String FLAG = "-XX:CompileCommand=inline,";
  private static final Map<String, String> EXAMPLES =
      Map.of(
          "*.Words", "dev.rediscover.resp.Words",
          "*Gate", "dev.rediscover.connection.gate.ServerGate",
          "*.Pause", "dev.rediscover.connection.gate.Pause");

  @Test
  void methodsInTheDefaultFlags_exist() throws Exception {
    List<String> flags =
        Files.readString(Path.of("jvm-flags")).lines().filter(f -> f.startsWith(FLAG)).toList();
    assertThat(flags).hasSameSizeAs(EXAMPLES.keySet());
    for (String flag : flags) {
      String[] classAndMethod = flag.substring(FLAG.length()).split("::", 2);
      assertThat(Class.forName(EXAMPLES.get(classAndMethod[0])).getDeclaredMethods())
          .extracting(Method::getName)
          .contains(classAndMethod[1]);
    }
  }
}
