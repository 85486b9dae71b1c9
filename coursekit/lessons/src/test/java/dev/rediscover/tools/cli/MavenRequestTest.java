package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.course.HandoutLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Maven command lines, written without `-D` and with `pl=` for `-pl`.
class MavenRequestTest {
  private static String answer(Path root, String line) {
    var options = new HashMap<String, String>();
    for (String word : line.split(" ", -1)) {
      String[] option = word.split("=", 2);
      if (word.equals("test")) {
        options.put("course.goals", word);
      } else if (!word.isEmpty()) {
        String name = option[0].equals("pl") ? "course.modules" : option[0];
        options.put(name, option.length == 1 ? "true" : option[1]);
      }
    }
    var request = new MavenRequest(root, options);
    return String.join(" ", request.command().orElseGet(request::modules));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                               | --help
          watch                                            | watch
          watch pl=week07-raft                             | watch week07-raft
          blame=week02                                     | blame -- week02
          mock=week05,easy                                 | mock -- week05,easy
          test week=4                                      | week03-replication
          test week=week01 pl=week01-cache                 | week01-cache
          test exercise=skip-list                          | exercises
          test stage=p2.3                                  | exercises/project
          test week=2 pl=solutions/project                 | solutions/project
          test exercise=2.1 pl=week01-cache,week02-ttl-lru | week02-ttl-lru
          test week=4 pl=solutions/week03-replication      | solutions/week03-replication
          test week=week09 course.profiles=full,course     | ''
          test layers=mine pl=final                        | ''
          """)
  void options_nameACommandOrModules(String line, String expected) {
    assertThat(answer(CoursePages.REAL, line)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test week=6 pl=week01-cache     | week6 is in week05-sharding, not in week01-cache
          test stage=p1.1 pl=week01-cache | p1.1 is in exercises/project
          test week=week04                | course test week4
          test week=4.2                   | course test 4.2
          test week=9                     | weeks 1 to 8
          test exercise=4                 | course test week4
          test exercise=,                 | -Dexercise needs a value
          test exercise                   | -Dexercise needs a value
          exercise=1.2                    | Add the goal
          reset                           | Specify an exercise
          test layers=mien                | -Dlayers=mien: invalid value
          test week1=mine                 | Did you mean -Dweek01=mine?
          test week04=mine                | Did you mean -Dweek03=mine?
          test layer=mine                 | Did you mean -Dlayers=mine?
          """)
  void invalidOptions_areExplained(String line, String message) {
    assertThatThrownBy(() -> answer(CoursePages.REAL, line))
        .isInstanceOf(UsageError.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"week01-cache, ''", "'week01-cache,week02-ttl-lru', week01-cache"})
  void answer_restartsTheBuild_onlyForOtherModules(
      String named, String modules, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("request");
    Files.writeString(file, "course.goals=test\nexercise=1.0\ncourse.modules=" + named);
    assertThat(MavenRequest.answer(CoursePages.REAL, file)).isZero();
    assertThat(Files.readString(file).strip()).isEqualTo(modules);
  }

  @Test
  void handout_testsTheStudentsModules_andRefusesLaterWeeks(@TempDir Path root) throws IOException {
    CoursePages.copyTo(root);
    Files.createDirectories(root.resolve("coursekit"));
    Files.writeString(root.resolve(HandoutLayout.PROPERTIES), "week=3\r\n");

    assertThat(answer(root, "test")).startsWith("week01-cache ").endsWith(" exercises/project");
    assertThat(answer(root, "test week=3")).isEqualTo("week03-replication");
    for (String later : new String[] {"week=4", "exercise=4.1", "week05=mine"}) {
      assertThatThrownBy(() -> answer(root, "test " + later))
          .hasMessageContaining("is not in this repository yet, which ends with week 3");
    }
  }
}
