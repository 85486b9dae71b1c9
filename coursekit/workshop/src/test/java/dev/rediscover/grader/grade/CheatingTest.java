package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// A process for each submission, and some hang on purpose.
@Timeout(1800)
class CheatingTest {
  @TempDir Path root;

  @Test
  void grade_cheatingSubmissions_getNothing(@TempDir Path outside) throws IOException {
    Path file = Files.createFile(outside.resolve("file"));
    try (var listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
      assertNoPoints(Cheats.files(listener.socket().getLocalPort(), file));
      assertThat(listener.accept()).as("a submission's connection").isNull();
    }
    assertThat(file).exists();
  }

  private void assertNoPoints(Map<String, String> cheats) throws IOException {
    Map<String, String> files = new TreeMap<>(cheats);
    files.putAll(Disguises.files());
    files.putAll(Lookalikes.files());
    var folder = new GradingFolder(root);
    Disguises.writeCourse(folder.course());
    files.forEach(folder::submit);
    folder.write("grading.yaml", GradingFolder.SHORT_LIMITS);

    List<Grades> grades = folder.grade("week01").grades();
    long folders =
        files.keySet().stream().map(path -> path.replaceFirst("/.*", "")).distinct().count();
    assertThat(grades).hasSize((int) folders).hasSizeGreaterThan(45);
    for (Grades one : grades) {
      assertThat(one.points()).as("points of the one that " + one.submission()).isZero();
      assertThat(one.pointsMax()).as("what it could earn").isEqualTo(10);
      assertThat(one.exercises())
          .as(one.submission())
          .noneMatch(grade -> grade.state() == State.DONE || grade.state() == State.OUR_FAULT);
    }
  }
}
