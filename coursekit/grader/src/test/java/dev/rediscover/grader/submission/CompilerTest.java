package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.GraderFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the class path property")
@Timeout(600)
class CompilerTest {
  private static final Duration LONG = Duration.ofHours(1);

  /// Type inference takes exponential time on these nested lambdas.
  private static final Map<String, String> ENDLESS =
      Map.of(
          "A.java",
          "import java.util.function.*; abstract class A { abstract <T> T f(Supplier<T> s);"
              + " abstract int f(IntSupplier s); abstract <T> T g(Function<T, T> s); Object o = "
              + IntStream.range(0, 40)
                  .mapToObj(i -> "f(() -> g(x" + i + " -> ")
                  .collect(Collectors.joining())
              + "1"
              + "))".repeat(40)
              + "; }");

  @Test
  void sourcesThatUseUpTheCpuTime_doNotCompile() {
    try (var compiler = new Compiler(List.of(), Duration.ZERO, LONG)) {
      assertThat(compiler.compile(ENDLESS).error()).contains("too much CPU time");
    }
  }

  @Test
  void compilerThatCannotStart_isQuoted() {
    String classPath = System.setProperty("java.class.path", "missing");
    try (var compiler = new Compiler(List.of())) {
      assertThatThrownBy(() -> compiler.compile(Map.of()))
          .isInstanceOf(GraderFailure.class)
          .hasMessageContaining("ClassNotFoundException");
    } finally {
      System.setProperty("java.class.path", classPath);
    }
  }

  @Test
  void compilerThatGetsNoCpuTime_isAFailureOfTheGrader() {
    try (var compiler = new Compiler(List.of(), LONG, Duration.ZERO)) {
      assertThatThrownBy(() -> compiler.compile(ENDLESS)).isInstanceOf(GraderFailure.class);
    }
  }
}
