package dev.rediscover.tools.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.cli.Labs;
import dev.rediscover.tools.workspace.Place;
import dev.rediscover.tools.workspace.ToyRepository;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The learner's tools on a system design lab, whose files have no marked regions.
class DesignLabTest {
  private static final String MODULE = "exercises/system-design/";
  private static final String FEED = "src/main/java/toy/Feed.java";

  @TempDir private Path root;

  @BeforeEach
  void writeLab() {
    write(MODULE + "big-feed.md", "# A feed\nEdit: [Feed](" + FEED + ")\nTest: `test big-feed`\n");
    write(MODULE + FEED, "package toy;\n\nclass Feed { int mine; }\n");
    write("solutions/system-design/" + FEED, "package toy;\n\nclass Feed { int fixed; }\n");
    write("solutions/system-design/starter/toy/Feed.java.txt", "class Feed { int naive; }\n");
  }

  private void write(String path, String text) {
    FileBytes.write(root.resolve(path), text);
  }

  private List<String> reset() {
    return new Reset(Place.of(root, "big-feed"), ToyRepository.kept(root)).run();
  }

  @Test
  void reset_restoresTheNaiveDesign_andKeepsTheLearners() {
    assertThat(reset()).anyMatch(line -> line.endsWith(" " + MODULE + "big-feed.md"));

    assertThat(root.resolve(MODULE + FEED)).content().contains("naive");
    assertThat(root.resolve("kept/2026-12-23-191502/" + MODULE + FEED)).content().contains("mine");
    assertThat(reset()).singleElement().asString().endsWith("nothing to do.");
  }

  @Test
  void compare_showsBothFiles_whenAskedTwice() {
    var compare = new Compare(Place.of(root, "big-feed"));

    assertThat(compare.run()).noneMatch(line -> line.contains("fixed"));
    assertThat(compare.run())
        .containsSubsequence("class Feed { int mine; }", "class Feed { int fixed; }");
  }

  @Test
  void lab_hasTheIdOfItsTests() {
    write(MODULE + "src/test/java/toy/FeedLab.java", "class FeedLab {\n  void main() {}\n}\n");
    write(MODULE + "src/test/java/toy/FeedTest.java", "@Exercise(\"big-feed\")\nclass FeedTest {}");

    assertThat(Labs.find(root)).containsOnlyKeys("big-feed");
  }

  @Test
  void replay_usesTheCourseCommand() {
    assertThat(CourseCommand.replay("exercises/system-design", "big-feed", "FeedTest#a", ""))
        .isEqualTo(CourseCommand.of("test", "big-feed", "FeedTest#a"));
  }
}
