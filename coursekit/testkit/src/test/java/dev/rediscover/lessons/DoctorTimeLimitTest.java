package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Calls the doctor's methods with a limit of zero, because its real limits take minutes.
@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs sleep")
class DoctorTimeLimitTest {
  @Test
  void ownTimeLimit_isNotBlamedOnTheProxy(@TempDir Path classes) throws Exception {
    var javac = ToolProvider.getSystemJavaCompiler();
    assertThat(javac.run(null, null, null, "-d", classes.toString(), "../Doctor.java")).isZero();
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      Class<?> type = loader.loadClass("Doctor");
      var constructor = type.getDeclaredConstructor(Path.class);
      constructor.setAccessible(true);
      Object doctor = constructor.newInstance(classes);
      var execute = type.getDeclaredMethod("execute", ProcessBuilder.class, int.class);
      var explainRun = type.getDeclaredMethod("explain", execute.getReturnType());
      var explain = type.getDeclaredMethod("explain", String.class);

      Object run = invokeMethod(execute, null, new ProcessBuilder("sleep", "600"), 0);

      assertThat((String) invokeMethod(explainRun, doctor, run))
          .contains("the doctor's time limit")
          .doesNotContain("proxy");
      assertThat((String) invokeMethod(explain, doctor, "Read timed out")).contains("proxy");
    }
  }
}
