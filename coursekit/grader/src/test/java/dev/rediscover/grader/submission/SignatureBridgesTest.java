package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.inspection.SignatureBridges;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.JavaCommand;
import java.lang.classfile.ClassFile;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignatureBridgesTest {
  private static final String STARTER =
      """
      class Sum {
        Sum(int unused) {}
        int upTo(int n) { return n == 0 ? 0 : (int) (n + upTo((int) n - 1)); }
        CharSequence text(String s) { return s; }
        void touch() {}
      }
      """;

  private static final String CALLER =
      """
      public class Caller {
        public static String run() {
          var sum = new Sum(1);
          sum.touch();
          return sum.text("sum ") + "" + sum.upTo(3);
        }
      }
      """;

  private static Map<String, byte[]> compile(String source) {
    var compiled =
        new MemoryCompiler().compile(Map.of("Sum.java", source, "Caller.java", CALLER), List.of());
    assertThat(compiled.error()).isEmpty();
    return compiled.classes();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "int upTo(int|static int upTo(int",
        "int upTo(int|java.util.function.IntConsumer use = Sum::upTo; static int upTo(int",
        "int upTo(int|static long upTo(long",
        "int upTo(int|Integer upTo(Integer",
        "CharSequence text|String text",
        "text(String|text(CharSequence",
        "void touch() {|boolean touch() { return true;",
        "Sum(int|Sum(long"
      })
  void changeThatTheCallerCompilesWith_linksWithoutCompilingIt(
      String from, String to, @TempDir Path folder) throws Exception {
    assertThat(STARTER).contains(from);
    Map<String, byte[]> reference = compile(STARTER);
    var own = Map.of("Sum", compile(STARTER.replace(from, to)).get("Sum"));
    MemoryCompiler.write(reference, folder);

    MemoryCompiler.write(
        SignatureBridges.addTo(own, name -> Optional.of(ClassFile.of().parse(reference.get(name)))),
        folder);

    try (var loader = new URLClassLoader(JavaCommand.urls(List.of(folder)), null)) {
      assertThat(loader.loadClass("Caller").getMethod("run").invoke(null)).isEqualTo("sum 6");
    }
  }
}
