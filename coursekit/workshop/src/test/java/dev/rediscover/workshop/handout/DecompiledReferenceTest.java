package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.similarity.ReferenceSimilarity;
import dev.rediscover.lessons.course.ExerciseId;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.benf.cfr.reader.api.CfrDriver;
import org.jetbrains.java.decompiler.api.Decompiler;
import org.jetbrains.java.decompiler.main.decompiler.DirectoryResultSaver;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The grader flags a week that was decompiled from the handout's jar, also if the submission has
/// only one of a module's two weeks.
@Timeout(600)
class DecompiledReferenceTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 7})
  void decompiledWeek_isFlagged(int week) throws IOException {
    CourseModule module = Course.at(CourseCopy.ORIGINAL).teaching(week).orElseThrow();
    StarterTree tree = StarterTree.of(module);
    List<String> files =
        tree.exercises().entrySet().stream()
            .filter(each -> ExerciseId.week(each.getKey()) == week)
            .flatMap(each -> each.getValue().stream())
            .toList();
    Path jar = jarOf(module, files);
    Decompiler.builder()
        .inputs(jar.toFile())
        .output(new DirectoryResultSaver(folder.resolve("Vineflower").toFile()))
        .build()
        .decompile();
    new CfrDriver.Builder()
        .withOptions(Map.of("outputdir", folder.resolve("CFR").toString(), "silent", "true"))
        .build()
        .analyse(List.of(jar.toString()));

    var similarity = new ReferenceSimilarity(module, tree);
    for (String decompiler : List.of("Vineflower", "CFR")) {
      var sources = new TreeMap<String, String>();
      CourseModule.files(folder.resolve(decompiler))
          .forEach((path, file) -> sources.put(path, Texts.read(file)));
      sources.keySet().removeIf(path -> !path.endsWith(".java"));
      List<String> flagged =
          similarity.flagged(sources).stream().map(ReferenceSimilarity.Match::exercise).toList();
      System.out.println("week " + week + ", " + decompiler + ": flagged " + flagged);
      assertThat(flagged).as(decompiler).anyMatch(id -> ExerciseId.week(id) == week);
    }
  }

  /// The handout's jar, reduced to the classes of the given source files.
  private Path jarOf(CourseModule module, List<String> files) throws IOException {
    Path file = Files.write(folder.resolve("reference.jar"), CompiledJar.of(module));
    try (FileSystem jar = FileSystems.newFileSystem(file)) {
      for (Path entry : Texts.walk(jar.getPath("/"))) {
        if (!files.contains("java" + entry.toString().replaceFirst("(\\$.*)?\\.class$", ".java"))) {
          Files.delete(entry);
        }
      }
    }
    return file;
  }
}
