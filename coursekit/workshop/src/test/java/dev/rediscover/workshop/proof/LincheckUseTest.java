package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.LincheckUse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LincheckUseTest {
  @TempDir Path folder;

  @Test
  void by_findsItInAClassAndInWhatItUses() throws Exception {
    Map<String, String> sources =
        Map.of(
            "toy/Direct.java",
            "package toy; class Direct {"
                + " @org.jetbrains.lincheck.datastructures.Operation void x() {}"
                + " Class<?> c ="
                + " org.jetbrains.lincheck.datastructures.ModelCheckingOptions.class; }",
            "toy/Indirect.java",
            "package toy; class Indirect { Object x() { return new Direct(); } }",
            "toy/Other.java",
            "package toy; class Other { String x = \"lincheck\"; }");
    MemoryCompiler.write(ToyCourse.compile(sources, List.of()), folder);
    assertThat(LincheckUse.by("toy.Direct", folder)).isTrue();
    assertThat(LincheckUse.by("toy.Indirect", folder)).isTrue();
    assertThat(LincheckUse.by("toy.Other", folder)).isFalse();
  }
}
