package dev.rediscover.lessons.question;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.CheckFailed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PredictionTest {
  private static final String HASH = Prediction.hash("1.21", "8 16 4");

  private static void judge(String answer) {
    Prediction.of("1.21", answer)
        .inTheForm("three numbers, such as 1 2 3", "\\d+ \\d+ \\d+")
        .lookAgainAt("a table grows by doubling")
        .is(HASH);
  }

  @Test
  void is_theSameWithOtherMarks_holds() {
    judge("8 16 4");
    judge(" [8, 16,\n4]\n");
    assertThat(Prediction.plain("\"+OK\\r\\n$3\r\nRed\"")).isEqualTo("+ok $3 red");
    assertThat(Prediction.plain("+OK\u240D\u240A:1\u240D\u240A.")).isEqualTo("+ok :1");
  }

  @Test
  void is_numbersWithACommaInThem_holds() {
    String hash = Prediction.hash("1.21", "1024 1024 256");
    for (String answer : new String[] {"1,024 1,024 256", "1,024, 1,024, 256", "1024,1024,256"}) {
      Prediction.of("1.21", answer).inTheForm("three numbers", "\\d+ \\d+ \\d+").is(hash);
    }
    Prediction.of("1.21", "128,256,512")
        .inTheForm("three numbers", "\\d+ \\d+ \\d+")
        .is(Prediction.hash("1.21", "128 256 512"));
  }

  @Test
  void is_aSetInAnotherOrder_holds() {
    String hash = Prediction.hash("1.21", "1 2 8");
    Prediction.of("1.21", "8, 1, 2").inAnyOrder().is(hash);
    assertThatThrownBy(() -> Prediction.of("1.21", "8 1 2").is(hash))
        .isInstanceOf(CheckFailed.class);
  }

  @Test
  void plain_anErrorWithItsText_isAnError() {
    assertThat(Prediction.plain("+OK -ERR value is not an integer or out of range $3 10x -ERR no"))
        .isEqualTo("+ok -err $3 10x -err");
    assertThat(Prediction.plain("-ERR Protocol error: expected '$', got '+'\r\n+OK"))
        .isEqualTo("-err +ok");
  }

  @Test
  void is_anotherAnswer_revealsNeitherTheExplanationNorTheAnswer() {
    assertThatThrownBy(() -> judge("8 8 4"))
        .hasMessageContaining("8 8 4")
        .hasMessageNotContaining("a table grows by doubling")
        .hasMessageNotContaining("16");
  }

  @Test
  void is_anAnswerOfAnotherForm_saysTheForm() {
    assertThatThrownBy(() -> judge("8 16")).hasMessageContaining("three numbers, such as 1 2 3");
    assertThatThrownBy(() -> judge("")).hasMessageContaining("three numbers, such as 1 2 3");
    assertThatThrownBy(() -> judge(null)).hasMessageContaining("three numbers, such as 1 2 3");
  }

  @Test
  void hash_ofTheSameAnswerToAnotherQuestion_isAnother() {
    assertThat(Prediction.hash("1.22", "8 16 4")).isNotEqualTo(HASH);
  }

  @Test
  void firstMistake_namesTheFirstWrongPart() {
    List<String> line = List.of(AnswerPrefixes.line(HASH, "8 16 4").split(" "));
    List<String> stored = line.subList(1, line.size());

    assertThat(Stream.of("8 8 9", "8 16", "8 16 4 2"))
        .map(answer -> AnswerPrefixes.firstMistake(HASH, stored, answer))
        .containsExactly(
            "part 2 (8) is the first wrong one",
            "correct so far, but incomplete",
            "the answer should end before part 4 (2)");
  }
}
