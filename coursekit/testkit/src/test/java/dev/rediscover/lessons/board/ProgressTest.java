package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.progress.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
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
    assertThat(read.earlier((_, code) -> code.equals("abc"))).isEmpty();
    assertThat(read.earlier((_, _) -> false)).containsExactly("1.1");
  }

  @Test
  void retiredPasses_keepTheirPoints_butNeverPassTheCurrentExercise() throws IOException {
    FileBytes.write(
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
    assertThat(read.isDone("7.1.1")).isFalse();
    assertThat(read.isDone("7.1")).isFalse();
  }

  /// Lines as release 1.8.0 stored them.
  private void store(String file, String lines) {
    FileBytes.write(module.resolve(".progress").resolve(file), lines);
  }

  /// Records a pass of a current exercise, and reads the progress again.
  private Progress pass(String id, int points) {
    Progress before = Progress.read(module);
    var results = new HashMap<>(before.results());
    String code = ExerciseSources.of(module).fingerprint(id, "");
    results.put(id, new Progress.Result(true, points, code));
    new Progress(results, before.stale(), before.retired()).write(module);
    return Progress.read(module);
  }

  @Test
  void passOfAReusedId_isRetired_evenIfItsFingerprintFitsTheCurrentCode() throws IOException {
    String code = ExerciseSources.of(module).fingerprint("8.3", "");
    store(
        "progress.txt",
        "8.0 done 1 X\n8.3 done 3 X\n8.4 open 0 X\n8.8.1 done 0 X\n8.21 done 1 X\n"
            .replace("X", code));

    Progress read = Progress.read(module);

    assertThat(read.results().keySet()).containsExactly("8.0", "8.21");
    assertThat(read.retired().keySet()).containsExactly("8.3");
    assertThat(read.points()).isEqualTo(5);
    read.write(module);
    assertThat(Progress.read(module)).isEqualTo(read);
    // The book reads the file, and skips the lines with this prefix.
    assertThat(Progress.file(module, Map.of())).content().contains("8.3 done 3 retired:");
    assertThat(pass("8.3", 4).isDone("8.3")).isTrue();
    assertThat(Progress.read(module).points()).isEqualTo(9);
  }

  @Test
  void week4_retiresOnlyItsReplacedExercises() {
    List<String> kept = List.of("4.0", "4.1", "4.4", "4.21", "4.22", "4.23", "4.33");
    List<String> replaced =
        List.of("4.2", "4.3", "4.5", "4.6", "4.7", "4.8", "4.9", "4.31", "4.32");
    String ids = String.join("\n", kept) + "\n" + String.join("\n", replaced) + "\n4.2.2\n";
    String code = ExerciseSources.of(module).fingerprint("4.2", "");
    store("progress.txt", ids.replace("\n", " done 2 " + code + "\n"));
    store("hints.txt", ids);
    store("asked-to-compare.txt", ids);
    store("position.txt", "4.9\n");

    Progress read = Progress.read(module);

    assertThat(read.results().keySet()).containsExactlyElementsOf(kept);
    assertThat(read.retired().keySet()).containsExactlyElementsOf(replaced);
    assertThat(read.points()).isEqualTo(32);
    assertThat(StateFile.HINTS.read(module, Map.of())).isEqualTo(kept);
    assertThat(StateFile.COMPARED.read(module, Map.of())).isEqualTo(kept);
    assertThat(LearnerPosition.read(module)).contains("4.0");
    assertThat(pass("4.31", 1).isDone("4.31")).isTrue();
    assertThat(Progress.read(module).points()).isEqualTo(33);
  }

  @Test
  void workThatCarriesOver_isPaidOnce_andLosesNoPoints() throws IOException {
    store("progress.txt", "8.5 done 3 own:a:\n8.8 done 12 own:b:\n");

    assertThat(pass("8.1", 4).points()).isEqualTo(15);
    assertThat(pass("8.2", 4).points()).isEqualTo(15);
    assertThat(pass("8.8", 4).points()).isEqualTo(16);
    assertThat(ProgressNotes.retired(Progress.read(module)))
        .containsExactly(
            "retired: you passed the former 8.5, 8.8",
            Layout.row("points", "4, on top of the current exercises'"));
  }

  @Test
  void passFromBeforeTheStepsWereAdded_passesTheFirstStep_andKeepsItsPoints() {
    String code = ExerciseSources.of(module).fingerprint("8.5.1", "");
    store("progress.txt", "8.5 done 2 " + code + ":v2\n8.5 done 3 retired:own:a:\n");

    Progress read = Progress.read(module);

    assertThat(List.of("8.5", "8.5.1", "8.5.2")).filteredOn(read::isDone).containsExactly("8.5.1");
    assertThat(read.points()).isEqualTo(5);
    assertThat(ProgressNotes.retired(read)).contains("retired: you passed the former 8.5");
    read.write(module);
    assertThat(Progress.read(module)).isEqualTo(read);
    assertThat(pass("8.5.1", 0).points()).isEqualTo(5);
    assertThat(pass("8.5", 2).isDone("8.5")).isTrue();
    assertThat(Progress.read(module).points()).isEqualTo(5);
  }

  @Test
  void stepOfAnEarlierExercise_isNoRetiredPass() {
    store("progress.txt", "8.3 done 3 own:a:\n8.5.1 done 0 own:b:\n");

    assertThat(ProgressNotes.retired(Progress.read(module)))
        .contains("retired: you passed the former 8.3");
  }

  @Test
  void positionAndHintsOfAReusedId_startAgain() throws IOException {
    store("position.txt", "8.4\n");
    store("hints.txt", "8.4\n8.4\n8.31\n");

    assertThat(LearnerPosition.read(module)).contains("8.0");
    assertThat(StateFile.HINTS.add(module, "8.4")).isZero();
    assertThat(StateFile.HINTS.add(module, "8.4")).isOne();
    assertThat(StateFile.HINTS.add(module, "8.31")).isOne();
    StateFile.POSITION.write(module, Map.of(), List.of("8.4"));
    assertThat(LearnerPosition.read(module)).contains("8.4");
  }

  @Test
  void read_whatIsNoProgress_isPassedOver() throws IOException {
    FileBytes.write(module.resolve("target/progress.txt"), "1.1 done three abc\n\n1.2\n");
    assertThat(Progress.read(module).results()).isEmpty();
    assertThat(Progress.read(module.resolve("nowhere")).results()).isEmpty();
  }
}
