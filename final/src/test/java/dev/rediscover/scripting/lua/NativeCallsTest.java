package dev.rediscover.scripting.lua;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The processors on which C functions may share one signature.
final class NativeCallsTest {
  @ParameterizedTest
  @CsvSource({
    "amd64, true",
    "x86_64, true",
    "aarch64, true",
    "arm, false",
    "ppc64le, false",
    "riscv64, false"
  })
  void isSupported_onlyOnX64AndAarch64(String processor, boolean expected) {
    assertThat(NativeCalls.isSupported(processor)).isEqualTo(expected);
  }
}
