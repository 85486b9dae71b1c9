package dev.rediscover.lessons.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LabLauncherTest {
  static final class Unsolved {
    public static void main(String[] args) {
      System.out.println(String.join(",", args));
      throw new UnsupportedOperationException("exercise 4.2: parse the header");
    }
  }

  static final class Broken {
    void main() {
      System.out.println("started");
      throw new UnsupportedOperationException("read-only list");
    }
  }

  @Test
  void placeholder_endsTheLabWithOneLine() throws Exception {
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();
    List<String> main = List.of(LabLauncher.class.getName(), Unsolved.class.getName(), "a", "b c");
    Process lab = Programs.java(classPath, Map.of(), main).redirectErrorStream(true).start();
    assertThat(lab.inputReader(StandardCharsets.UTF_8).lines())
        .endsWith("a,b c", "Not written yet (4.2): parse the header");
    assertThat(lab.waitFor()).isEqualTo(1);
  }

  @Test
  void otherException_ofAnInstanceMain_isThrownUnwrapped() {
    assertThatThrownBy(() -> LabLauncher.main(new String[] {Broken.class.getName()}))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessage("read-only list");
  }
}
