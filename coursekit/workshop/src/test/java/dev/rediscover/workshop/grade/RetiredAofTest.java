package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How the grader treats the retired exercises of the real week 3.
class RetiredAofTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week03").orElseThrow();
  private static final String PACKAGE = "dev/rediscover/persistence/";

  @Test
  void anyMixOfRetiredStartersAndGivenFiles_isNoWork() {
    List<String> paths = List.copyOf(WEEK.retired().starters().keySet());
    assertThat(paths).isNotEmpty();
    for (int mix = 0; mix < (1 << paths.size()); mix++) {
      Map<String, String> files = texts(WEEK.retired().starters());
      for (int i = 0; i < paths.size(); i++) {
        if ((mix & (1 << i)) != 0) {
          files.put(paths.get(i), current(paths.get(i)));
        }
      }
      assertThat(retired(files)).as("mix %d", mix).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// See BatchWriter and AofParser.",
        "/* See BatchWriter\n and AofParser. */",
        "String names = \"BatchWriter, AofParser\";",
        "record BatchWriter() {} class AofParser { BatchWriter writer; }"
      })
  void oldSolutionThatOnlyMentionsANewName_counts(String addition) {
    Map<String, String> files = texts(WEEK.retiredSolutions());
    files.replaceAll((_, text) -> text.substring(0, text.lastIndexOf('}')) + addition + "\n}");
    assertThat(retired(files)).containsExactly("3.1", "3.2");
  }

  @Test
  void singleOldFile_counts_unlessTheOtherStartersWouldHideNewCode() {
    Map<String, String> files = texts(WEEK.retiredSolutions());
    files.keySet().retainAll(List.of(PACKAGE + "CommitQueue.java"));
    assertThat(retired(files)).containsExactly("3.1");

    files.put(PACKAGE + "BatchWriter.java", current(PACKAGE + "BatchWriter.java"));
    assertThat(retired(files)).isEmpty();
  }

  /// JPlag guesses the encoding, and stops if it cannot decode the base code.
  @Test
  void baseCodeForJplag_hasTheRetiredStarters_inAscii() {
    assertThat(Resemblance.baseCode(WEEK))
        .containsKeys(PACKAGE + "LogReader.java", "earlier/" + PACKAGE + "LogReader.java")
        .allSatisfy((path, text) -> assertThat(text).as(path).isASCII());
  }

  private static List<String> retired(Map<String, String> files) {
    return Stream.of("3.1", "3.2").filter(WEEK.retired().in(files)::appliesTo).toList();
  }

  private static String current(String path) {
    return Texts.read(ModuleSources.of(WEEK.home()).file(path));
  }

  private static Map<String, String> texts(Map<String, Path> files) {
    var texts = new TreeMap<String, String>();
    files.forEach((path, file) -> texts.put(path, Texts.read(file)));
    return texts;
  }
}
