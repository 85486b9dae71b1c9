package dev.rediscover.tools.update;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The learner has a file in `src/main/java` with the path of a given file.
class GivenCopiesTest {
  private static final String GIVEN = "week01-toy/src/given/java/toy/Words.java";
  private static final String COPY = "week01-toy/src/main/java/toy/Words.java";
  private static final String WORDS =
      """
      package toy;

      class Words {
        int first() {
          return 1;
        }

        int second() {
          return 2;
        }

        int third() {
          return 3;
        }
      }
      """;

  @TempDir private Path root;
  private ToyUpdate toy;

  @BeforeEach
  void createTheCourse() {
    toy = new ToyUpdate(root, Map.of(GIVEN, WORDS, ".gitignore", "kept/\ntarget/\n"));
  }

  private static String withMember(String member) {
    return WORDS.replace("  }\n}", "  }\n\n  " + member + "\n}");
  }

  /// Finishes the update, which must leave no copy, no uncommitted source and nothing to repeat.
  private List<String> finish() {
    List<String> report = Update.finish(root);
    assertThat(root.resolve(COPY)).doesNotExist();
    assertThat(toy.git("status", "--porcelain", "--", GIVEN, COPY)).isEmpty();
    assertThat(Update.finish(root)).isEmpty();
    return report;
  }

  private Path kept(String path) {
    return FileBytes.list(root.resolve("kept")).getFirst().resolve(path);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void copy_givenFileAndCourse_allKeepTheirChanges(String lineEnd) {
    String copy = WORDS.replace("class Words", "// Mine\nfinal class Words");
    toy.commit("Copy", Map.of(COPY, copy));
    toy.merge(Map.of(GIVEN, WORDS.replace("2", "20")));
    toy.merge(Map.of("README.md", "A later release"));
    toy.write(COPY, copy.replace("1", "10").replace("\n", lineEnd));
    toy.write(GIVEN, WORDS.replace("2", "20").replace("3", "30"));

    assertThat(finish()).contains("  " + GIVEN).noneMatch(line -> line.contains("!"));

    assertThat(root.resolve(GIVEN))
        .hasContent(copy.replace("1", "10").replace("2", "20").replace("3", "30"));
  }

  @Test
  void copyOfALaterVersion_getsOnlyTheChangesSince() {
    toy.commit("Copy", Map.of(COPY, WORDS));
    toy.merge(Map.of(GIVEN, WORDS.replace("2", "20")));
    toy.commit("Copy again", Map.of(COPY, withMember("int mine;").replace("2", "20")));
    toy.merge(Map.of(GIVEN, WORDS.replace("2", "200")));

    assertThat(finish()).noneMatch(line -> line.contains("!"));

    assertThat(root.resolve(GIVEN)).hasContent(withMember("int mine;").replace("2", "200"));
  }

  @Test
  void editThatTheLearnerMovedToTheCopy_isKept() {
    toy.commit("Edit", Map.of(GIVEN, withMember("int mine;")));
    toy.commit("Move the edit", Map.of(GIVEN, WORDS, COPY, withMember("int mine;")));
    toy.merge(Map.of("README.md", "A release"));

    finish();

    assertThat(root.resolve(GIVEN)).hasContent(withMember("int mine;"));
  }

  @Test
  void conflict_keepsTheCopysMember_andSavesBothFiles() {
    String copy = withMember("int mine;").replace("1", "10");
    String given = withMember("int theirs;").replace("1", "-1");
    toy.commit("Copy", Map.of(COPY, copy));
    toy.merge(Map.of(GIVEN, given));

    assertThat(finish()).contains("    ! Words.first is your copy's version.");

    assertThat(root.resolve(GIVEN)).content().contains("return 10;", "int mine;", "int theirs;");
    assertThat(kept(COPY)).hasContent(copy);
    assertThat(kept(GIVEN)).hasContent(given);
  }

  @ParameterizedTest
  @ValueSource(strings = {"return (;", "return 'é';"})
  void copyThatCannotBeMerged_isSavedByteForByte(String statement) {
    toy.merge(Map.of(GIVEN, WORDS.replace("1", "10")));
    byte[] copy = WORDS.replace("return 1;", statement).getBytes(ISO_8859_1);
    FileBytes.write(root.resolve(COPY), copy);

    assertThat(finish()).anyMatch(line -> line.contains("take your changes from kept/"));

    assertThat(root.resolve(GIVEN)).hasContent(WORDS.replace("1", "10"));
    assertThat(kept(COPY)).hasBinaryContent(copy);
  }

  @Test
  void untrackedCopy_inACloneThatNeverUpdated_isCommittedWithoutOtherFiles() {
    toy.write(COPY, withMember("int mine;"));
    toy.write(GIVEN, WORDS.replace("1", "10"));
    toy.write("notes.md", "Private");
    toy.git("add", "notes.md");

    finish();

    assertThat(root.resolve(GIVEN)).hasContent(withMember("int mine;").replace("1", "10"));
    assertThat(toy.git("show", "HEAD^:" + COPY)).isEqualTo(withMember("int mine;"));
    assertThat(toy.status()).isEqualTo("A  notes.md\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void passThatUsesTheCopy_stillCounts(boolean isHandout) throws IOException {
    var course = new ToyRepository(root);
    toy.write("solutions/week01-toy/src/main/java/toy/Words.java", WORDS);
    if (isHandout) {
      toy.write(HandoutLayout.PROPERTIES, "week=1\n");
      toy.write("solutions/week01-toy/outlines/java/toy/Counter.java.txt", ToyRepository.SOLUTION);
    }
    toy.write(COPY, withMember("int mine;"));
    FileBytes.write(course.counter, ToyRepository.SOLVED.replace("1 +", "new Words().mine +"));
    String code = ExerciseSources.of(course.module).fingerprint("1.1", "");
    new Progress(Map.of("1.1", new Progress.Result(true, 3, code))).write(course.module);
    Path results = Progress.file(course.module, Map.of());
    FileTime recorded = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(results, recorded);

    finish();

    assertThat(Files.getLastModifiedTime(results)).isEqualTo(recorded);
    assertThat(Progress.read(course.module).points()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"target", "target/ide"})
  void editOfAFileThatTheBuildGenerated_isSaved(String target) {
    String edited = "week01-toy/" + target + "/given-sources/toy/Edited.java";
    String unedited = edited.replace("Edited", "Words");
    toy.write(edited, "class Edited {}");
    toy.write(unedited, WORDS);

    assertThat(finish()).contains("  " + edited).doesNotContain("  " + unedited);

    assertThat(kept(edited)).hasContent("class Edited {}");
    assertThat(root.resolve(unedited)).doesNotExist();
  }
}
