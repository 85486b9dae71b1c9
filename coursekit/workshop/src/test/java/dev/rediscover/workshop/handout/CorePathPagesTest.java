package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.PointLists;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.board.CoursePath;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.course.ExercisePages;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The links of week 7 in a handout that ends with that week.
class CorePathPagesTest {
  private static final Path ROOT = Path.of("../..");
  private static final String WEEK = "week07-raft/week7/";

  private final Map<String, String> pages = new TreeMap<>();
  private final Map<String, ClassPoints.Entry> list =
      new TreeMap<>(PointLists.current(ROOT).entries());

  @BeforeEach
  void readPages() {
    for (Path page : ExercisePages.markdownIn(ROOT.resolve(WEEK))) {
      pages.put(WEEK + page.getFileName(), Texts.read(page));
    }
  }

  /// The last line of a page, with each link shortened to the first word of its file's name.
  private String links(String prefix) {
    Map<String, String> edited = HandoutPagesTest.edit(pages, 7, References.NEEDED);
    String text = new TreeMap<>(edited).ceilingEntry(WEEK + prefix).getValue();
    return text.lines().toList().getLast().replaceAll("\\[[^]]*]\\(([^-)]+)[^)]*\\)", "$1");
  }

  @Test
  void corePathOfTheCourse_passesOverTheOptionalPages() {
    CorePathPages.edit(pages, new ClassPoints(list));

    assertThat(links("7.5-")).endsWith("Next: wrap · Optional: 7.6, 7.7, 7.8, 7.9, 7.21, 7.31");
    assertThat(links("7.22-"))
        .isEqualTo("Previous: 7.5 · README.md · Next: wrap · Optional: 7.23, 7.31");
    assertThat(links("wrap-up")).startsWith("Previous: 7.5 · ");
  }

  @Test
  void corePathOfAClass_isLinkedInstead() {
    list.put("7.0", new ClassPoints.Entry(1, true));
    list.put("7.7", new ClassPoints.Entry(3, false));

    CorePathPages.edit(pages, new ClassPoints(list));

    assertThat(links("README"))
        .isEqualTo("Previous: Week 6 wrap-up · Weeks 7 and 8 · Next: 7.1 · Optional: 7.0");
    assertThat(links("7.1-")).isEqualTo("Previous: README.md · README.md · Next: 7.2");
    assertThat(links("7.5-")).isEqualTo("Previous: 7.4 · README.md · Next: 7.7 · Optional: 7.6");
    assertThat(links("7.8-"))
        .isEqualTo("Previous: 7.7 · README.md · Next: wrap · Optional: 7.9, 7.21, 7.31");
    assertThat(links("wrap-up"))
        .startsWith("Previous: 7.7 · README.md · Next: Week 8")
        .doesNotContain("week8/");
  }

  @Test
  void toolsAndPages_leadToTheSamePlace_fromEveryExerciseOfAClass(@TempDir Path root) {
    Path points = root.resolve(ClassPoints.FILE);
    Texts.write(points, "7.0 1 optional\n7.1 1 core\n7.3 1 core\n7.7 1 core\n7.21 1 core\n");
    CorePathPages.edit(pages, ClassPoints.read(points));
    pages.forEach((path, text) -> Texts.write(root.resolve(path), text));

    Path module = root.resolve("week07-raft");
    List<String> ids = List.copyOf(ExercisePages.byId(module).keySet());
    assertThat(ids).contains("7.0", "7.21");
    for (String id : ids) {
      var path = new CoursePath(module, id, ids.subList(ids.indexOf(id) + 1, ids.size()));
      String next = path.next().map(CoursePath.Stop::exercise).orElse("wrap");
      assertThat(links(id + "-") + " ").as(id).contains("Next: " + next + " ");
    }
  }
}
