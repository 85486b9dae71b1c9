package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The requests that are refused before anything is built. `HandoutTest` runs a whole quiz.
class QuizCommandTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "2, quiz, Missing required parameter: 'WEEK'",
    "1, quiz week9, There is no week 9",
    "1, quiz week1 0, There is no week 0",
    "1, quiz 7.1, 7.1 is not a week",
    "2, quiz week1 --seed lucky, Invalid value for option '--seed'",
    "1, quiz week1 --students 30, Give both --sheets and --students",
    "1, quiz week1 --sheets a.html, Give both --sheets and --students",
    "1, quiz week1 --sheets a.html --students 0, expected 1 to 1000",
    "1, quiz week1 --sheets a.html --students -3, expected 1 to 1000",
    "1, quiz week1 --sheets a.html --students 1001, expected 1 to 1000",
    "1, quiz week1 --sheets a.pdf --students 3, ends in .html",
    "1, quiz week1 --sheets missing/a.html --students 3, The folder missing does not exist"
  })
  void invalidRequest_isExplained(int status, String line, String message) {
    assertThat(CoursePages.run(CoursePages.REAL, status, line)).contains(message);
  }

  @Test
  void existingSheetsOrKey_areNotOverwritten() throws IOException {
    String sheets = folder.resolve("quiz.html").toString();
    for (String name : List.of("quiz-key.html", "quiz.html")) {
      Path file = Files.writeString(folder.resolve(name), "earlier");
      var errors = new StringWriter();

      int status =
          Course.parser(Context.of(CoursePages.REAL), "quiz")
              .setErr(new PrintWriter(errors))
              .execute("quiz", "week1", "--students", "3", "--sheets", sheets);

      assertThat(status).isOne();
      assertThat(errors.toString()).startsWith(file + " already exists.");
      assertThat(Files.readString(file)).isEqualTo("earlier");
    }
  }
}
