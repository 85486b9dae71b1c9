package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Ties each question of design mode to a wrong solution of its stage. `WrongSolutionsTest` and
/// `RaftStagesProofTest` show that the stage rejects that solution.
class DesignQuestionsTest {
  private static final Pattern QUESTION =
      Pattern.compile("- \\*\\*((\\d)[a-z])\\*\\* \\((p\\2\\.\\d)(, free choice)?\\) (.*\\?.*)");

  private record Question(String id, int week, String stage, boolean isFree, String text) {}

  private record Rejection(String stage, String mistake) {}

  @Test
  void everyWeek_hasFourToSevenQuestionsOfWhichTheTestsJudgeMost() throws IOException {
    List<Question> questions = questions();
    assertThat(questions).extracting(Question::id).doesNotHaveDuplicates();
    var weeks = questions.stream().collect(Collectors.groupingBy(Question::week));
    assertThat(weeks).containsOnlyKeys(1, 2, 3, 4, 5, 6, 7, 8);
    for (List<Question> week : weeks.values()) {
      assertThat(week).hasSizeBetween(4, 7);
      assertThat(week).filteredOn(each -> !each.isFree()).hasSizeGreaterThan(week.size() / 2);
    }
  }

  @Test
  void judgedQuestion_hasAWrongSolutionThatItsStageRejects() throws Exception {
    Map<String, String> mistakes = mistakesByQuestion();
    List<Question> judged = questions().stream().filter(each -> !each.isFree()).toList();
    assertThat(mistakes).containsOnlyKeys(judged.stream().map(Question::id).toList());
    assertThat(judged.stream().map(each -> new Rejection(each.stage(), mistakes.get(each.id()))))
        .isSubsetOf(rejections());
  }

  @Test
  void freeChoice_saysWhatToMeasure() throws IOException {
    assertThat(questions()).allMatch(each -> each.isFree() == each.text().contains("? Measure: "));
  }

  private static List<Question> questions() throws IOException {
    Path page = ServerCommand.repository().resolve("vibing-history/design-mode.md");
    var questions = new ArrayList<Question>();
    for (String line : Files.readAllLines(page)) {
      if (line.startsWith("- ")) {
        Matcher parts = QUESTION.matcher(line);
        assertThat(parts.matches()).as("a question: %s", line).isTrue();
        int week = Integer.parseInt(parts.group(2));
        boolean isFree = parts.group(4) != null;
        questions.add(new Question(parts.group(1), week, parts.group(3), isFree, parts.group(5)));
      }
    }
    return questions;
  }

  private static Map<String, String> mistakesByQuestion() throws IOException {
    return Files.readAllLines(SourceTree.module().resolve("proof/design-questions.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(": ", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  private static Set<Rejection> rejections() throws IOException, ClassNotFoundException {
    var rejections = new HashSet<Rejection>();
    WrongSolution.all()
        .forEach(each -> rejections.add(new Rejection(each.stage(), each.mistake())));
    for (var entry : SourceTree.readEntries("raft/edits.txt", "mistake")) {
      String test = "dev.rediscover.project.raft." + value(entry, "killed by").split("#", 2)[0];
      String stage = Class.forName(test).getAnnotation(Exercise.class).value();
      rejections.add(new Rejection(stage, value(entry, "mistake")));
    }
    return rejections;
  }

  private static String value(List<SourceTree.Instruction> entry, String name) {
    return entry.stream().filter(each -> each.name().equals(name)).toList().getFirst().value();
  }
}
