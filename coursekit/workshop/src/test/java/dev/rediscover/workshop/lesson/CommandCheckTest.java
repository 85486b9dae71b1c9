package dev.rediscover.workshop.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Repository;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandCheckTest {
  private static final String LESSON = "week01-toy/week1/wrap-up.md";

  private static List<String> faults(String page, String line) {
    return CommandCheck.check(page, "```\n" + line + "\n```\n", Set.of("connect")).stream()
        .map(Problem::text)
        .toList();
  }

  @Test
  void pagesOfTheCourseHaveOnlyPortableCommands() {
    assertThat(CommandCheck.check(Repository.root())).isEmpty();
  }

  @Test
  void mavenOptionNeedsDoubleQuotesAroundAllOfIt() {
    for (String option :
        List.of("-Dexercise=1.0", "-Dtest=A,B", "'-Dtest=A*'", "-Dtest='A'", "-Da.b=\"c\"")) {
      assertThat(faults("docs/a.md", "mvn test " + option))
          .containsExactly("put double quotes around the whole option " + option);
    }
    assertThat(faults("docs/a.md", "mvn -Pfull -Dweek=1 \"-Dserver=1.0 -Da.b\"")).isEmpty();
    assertThat(CommandCheck.check("a.md", "\nAdd `-Dstage=p1.1`.\n", Set.of()))
        .extracting(Problem::where)
        .containsExactly("a.md:2");
  }

  @Test
  void mavenIsNotAskedForWhatTheCourseCommandDoes() {
    assertThat(faults("docs/a.md", "mvn \"-Dreset=1.2\""))
        .containsExactly("use ./course instead of -Dreset");
    assertThat(faults("docs/a.md", "mvn verify -Pcourse"))
        .containsExactly("use ./course instead of -Pcourse");
    assertThat(faults("docs/a.md", "mvn test -Pfull \"-Dblame.sample=0-9\" -Dseeds=5")).isEmpty();
    assertThat(faults("docs/upgrading.md", "mvn -Dwatch")).isEmpty();
  }

  @Test
  void labMustExist() {
    assertThat(faults("docs/a.md", "$ ./course lab --reference conect 7000"))
        .containsExactly("there is no lab conect");
    assertThat(faults("docs/a.md", "./course lab NAME")).isEmpty();
  }

  @Test
  void learnersNeedNoUnixShell() {
    for (String line :
        List.of(
            "$ nc 127.0.0.1 7000",
            "$ kill -9 1",
            "$ redis-cli INFO | grep repl_",
            "$ redis-server --save ''",
            "./course test 1.1  # one exercise",
            "./course test 1.1 \\",
            "A=b ./serve --raft 3")) {
      assertThat(faults(LESSON, line)).as(line).singleElement().asString().contains("Unix shell");
      assertThat(faults("docs/a.md", line)).isEmpty();
    }
    assertThat(faults(LESSON, "$ ./course lab connect 7000 SET k:__n__ \"a | b\"")).isEmpty();
  }
}
