package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.workshop.starter.WriteStarters;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The proofs of the system design labs, on a toy lab.
class DesignLabsTest {
  private static final String FEED =
      "system-design/src/main/java/dev/rediscover/design/toy/Feed.java";
  private static final String TEST =
      """
      package dev.rediscover.design.toy;

      @dev.rediscover.lessons.Exercise("feed")
      class FeedTest {
        @org.junit.jupiter.api.Test
        void writesOnce() {
          org.junit.jupiter.api.Assertions.assertEquals(1, Feed.writes());
        }
      }
      """;
  private static final String LAB =
      """
      package dev.rediscover.design.toy;

      public class FeedLab {
        public static void main(String[] args) {
          System.out.println("|-->|  \\"writes\\" " + Feed.writes());
        }
      }
      """;

  @TempDir private Path root;

  @BeforeEach
  void writeLab() {
    Path module = root.resolve("exercises/system-design");
    Texts.write(module.resolve("pom.xml"), "<project/>");
    writePage("|-->|  \"writes\" 1000");
    Texts.write(module.resolve("src/test/java/dev/rediscover/design/toy/FeedLab.java"), LAB);
    Texts.write(module.resolve("src/test/java/dev/rediscover/design/toy/FeedTest.java"), TEST);
    writeFeed("exercises/", "public static int writes() { return 1000; }");
    writeFeed("solutions/", "public static int writes() { return 1; } private record Post() {}");
    Path reference = root.resolve("solutions/system-design");
    ToyCourse.compile(
        reference.resolve("src/main/java"), reference.resolve("target/classes"), List.of());
    WriteStarters.write(Course.at(root).withDesignLabs(), false, _ -> {});
  }

  private void writePage(String output) {
    Texts.write(
        root.resolve("exercises/system-design/feed.md"),
        "Edit: [Feed](" + FEED.split("/", 2)[1] + ")\n\n## Lab\n\n```text\n" + output + "\n```\n");
  }

  private void writeFeed(String side, String members) {
    Texts.write(
        root.resolve(side + FEED),
        "package dev.rediscover.design.toy; class Feed {" + members + "}");
  }

  private String prove(String proof) {
    return ToyCourse.prove(Course.at(root).withDesignLabs(), proof, Set.of(), 30);
  }

  @Test
  void labs_areUnknownToTheGraderAndTheHandout() {
    assertThat(Course.at(root).modules()).isEmpty();
  }

  @Test
  void sync_needsTheSameMembers_andCurrentCopies() {
    assertThat(prove("sync")).endsWith("1 passed, 0 failed\n");

    writeFeed("exercises/", "");
    assertThat(prove("sync"))
        .contains("toy/Feed.java.txt: does not match the starter")
        .contains("Feed.writes()I is visible in the solution and not in the starter");
  }

  @Test
  void red_needsAFailedAssertion() {
    assertThat(prove("red")).contains("fails 1 of 1 test").endsWith("1 passed, 0 failed\n");

    writeFeed("exercises/", "public static int writes() { throw new IllegalStateException(); }");
    assertThat(prove("red")).contains("fails none of its assertions", "for another reason");
  }

  @Test
  void red_needsTheStartersDiagramOnThePage() {
    writePage("|-->|  \"writes\" 1");
    assertThat(prove("red")).contains("does not show the starter's output", "\"writes\" 1000");

    writePage("no diagram");
    assertThat(prove("red")).contains("must show its diagram");
  }
}
