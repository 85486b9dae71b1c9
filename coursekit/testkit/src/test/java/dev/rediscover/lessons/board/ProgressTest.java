package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is known from run to run.
class ProgressTest {
  @TempDir Path module;

  @Test
  void write_thenRead_isTheSame() throws IOException {
    Files.createDirectories(module.resolve("target"));
    var known =
        new Progress(
            Map.of(
                "1.1", new Progress.Result(true, 3, "abc"),
                "1.10", new Progress.Result(false, 0, "def")));
    known.write(module);

    Progress read = Progress.read(module);
    assertThat(read.results()).isEqualTo(known.results());
    assertThat(read.results().keySet()).containsExactly("1.1", "1.10");
    assertThat(read.points()).isEqualTo(3);
    assertThat(read.done()).isEqualTo(1);
    assertThat(read.earlier("abc")).isEmpty();
    assertThat(read.earlier("other code")).containsExactly("1.1");
  }

  @Test
  void retiredPasses_keepTheirPoints_butNeverPassTheCurrentExercise() throws IOException {
    Files.createDirectories(module.resolve("target"));
    Files.writeString(
        module.resolve("target/progress.txt"),
        """
        7.0 open 0 v1:new
        7.0 done 1 retired:5f0c
        7.1 done 4 5f0c
        7.1.1 done 0 5f0c
        7.2 open 0 retired:5f0c
        8.0 done 2 5f0c
        """);
    Progress.read(module).write(module);

    Progress read = Progress.read(module);
    assertThat(read.retired().keySet()).containsExactly("7.0", "7.1");
    assertThat(read.results().keySet()).containsExactly("7.0", "8.0");
    assertThat(read.points()).isEqualTo(7);
    assertThat(read.hasPassed("7.1")).isFalse();
    assertThat(read.isDone("7.1.1")).isFalse();
    assertThat(read.note("7.1")).isEqualTo(" (retired version)");
  }

  @Test
  void read_whatIsNoProgress_isPassedOver() throws IOException {
    Files.createDirectories(module.resolve("target"));
    Files.writeString(module.resolve("target/progress.txt"), "1.1 done three abc\n\n1.2\n");
    assertThat(Progress.read(module).results()).isEmpty();
    assertThat(Progress.read(module.resolve("nowhere")).results()).isEmpty();
  }
}
