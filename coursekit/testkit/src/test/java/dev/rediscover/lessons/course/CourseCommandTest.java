package dev.rediscover.lessons.course;

import static dev.rediscover.lessons.course.CourseCommand.PROGRAM;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CourseCommandTest {
  @Test
  void program_onWindows_hasABackslash() {
    assertThat(CourseCommand.programOn("Windows 11")).isEqualTo(".\\course");
    assertThat(CourseCommand.programOn("Mac OS X")).isEqualTo("./course");
  }

  @Test
  void of_quotesOnlyWhatAShellWouldChange() {
    assertThat(CourseCommand.of("test", "1.2", "DictTest#put", "A*,B", "-Dx=1", "-Dx=1.0", ""))
        .isEqualTo(PROGRAM + " test 1.2 DictTest#put \"A*,B\" -Dx=1 \"-Dx=1.0\" \"\"");
    assertThat(CourseCommand.quoted("C:\\my server")).isEqualTo("\"C:\\my server\"");
    assertThat(CourseCommand.quoted("run \"$HOME\"")).isEqualTo("'run \"$HOME\"'");
  }

  @Test
  void options_translatesMavensForm() {
    assertThat(CourseCommand.options("")).isEmpty();
    assertThat(CourseCommand.options(" -Dlayers=mine -Dweek01=mine -Dseed=-7 -Da.b=c"))
        .isEqualTo(" --layers mine --layers week01 --seed -7 \"-Da.b=c\"");
    assertThat(CourseCommand.options(" \"-Dserver=go run -Dx=y .\" \"-Dserver.dir=my/dir\""))
        .isEqualTo(" --server \"go run -Dx=y .\" --server-dir my/dir");
    assertThat(CourseCommand.options(" \"-Dserver=\\\"my server\\\" -v\""))
        .isEqualTo(" --server '\"my server\" -v'");
  }

  @Test
  void replay_inTheCourse_namesTheExerciseOrElseTheModule() {
    assertThat(CourseCommand.replay("week01-cache", "1.2", "A#b", " -Dseed=7"))
        .isEqualTo(PROGRAM + " test 1.2 A#b --seed 7");
    assertThat(CourseCommand.replay("exercises/project", "", "A$B#c", ""))
        .isEqualTo(PROGRAM + " test project \"A*B#c\"");
    assertThat(CourseCommand.replay("solutions/week07-raft", "", "A#b", ""))
        .isEqualTo(PROGRAM + " test week07-raft A#b --reference");
  }

  @Test
  void replay_outsideTheCourse_isAMavenCommand() {
    assertThat(CourseCommand.replay("coursekit/simulator", "", "A#b", " -Dseed=7"))
        .isEqualTo("mvn test -pl coursekit/simulator \"-Dtest=A#b\" -Dseed=7");
  }
}
