package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessCpuTest {
  private static <T> T fake(Class<T> type, Map<String, Object> results) {
    return type.cast(
        Proxy.newProxyInstance(
            ProcessCpuTest.class.getClassLoader(),
            new Class<?>[] {type},
            (_, method, _) -> results.get(method.getName())));
  }

  @Test
  void timeThatTheJdkLacks_comesFromPs() {
    assumeTrue(Files.isExecutable(Path.of("/bin/ps")), "ps is not installed");
    var info = fake(ProcessHandle.Info.class, Map.of("totalCpuDuration", Optional.empty()));
    long pid = ProcessHandle.current().pid();
    var process = fake(ProcessHandle.class, Map.of("info", info, "isAlive", true, "pid", pid));
    assertThat(ProcessCpu.of(process)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"0:00.03, 30", "'0:01,50', 1500", "61:02.35, 3662350", "01:01:02, 3662000"})
  void formatsOfPs_areParsed(String time, long millis) {
    assertThat(ProcessCpu.parse("  " + time + "\n")).contains(Duration.ofMillis(millis));
  }

  @Test
  void emptyOutput_isNoTime() {
    assertThat(ProcessCpu.parse("")).isEmpty();
  }
}
